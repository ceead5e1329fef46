import Bytes

#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// Two pipes between two processes, over which one asks and the other answers. What is sent is a row of bytes after its
/// length, in four bytes.
package struct FramePipe {
  /// No more bytes than this are received at a time: what claims to be longer makes no sense.
  package static let longest = 256 << 20

  private let input: Int32
  private let output: Int32
  private var buffer = [UInt8](repeating: 0, count: 1 << 16)

  /// Pipes to read from and to write to, by their file descriptors.
  package init(input: Int32, output: Int32) {
    (self.input, self.output) = (input, output)
  }

  /// Sends a row of bytes, which `fill` writes. False if the other process is gone.
  package mutating func send(_ fill: (inout [UInt8]) -> Void) -> Bool {
    var frame: [UInt8] = [0, 0, 0, 0]
    frame.reserveCapacity(512)
    fill(&frame)
    let length = UInt32(frame.count - 4)
    for place in 0..<4 { frame[place] = UInt8(truncatingIfNeeded: length >> (8 * UInt32(place))) }
    return frame.withUnsafeBytes { bytes in
      var sent = 0
      while sent < bytes.count {
        let rest = UnsafeRawBufferPointer(rebasing: bytes[sent...])
        let count = write(output, rest.baseAddress, rest.count)
        guard count > 0 || errno == EINTR else { return false }
        sent += max(0, count)
      }
      return true
    }
  }

  /// Receives a row of bytes. Nil if the other process is gone.
  ///
  /// - Parameter waits: is called before each read, and returns whether there is something to read. A read that comes
  ///   too early waits.
  /// - Throws: `Undecodable`, if the other process sends too many bytes.
  package mutating func receive(after waits: () -> Bool = { true }) throws(Undecodable) -> ArraySlice<UInt8>? {
    var received = 0
    while true {
      if received >= 4 {
        let length = (0..<4).reduce(0) { $0 | Int(buffer[$1]) << (8 * $1) }
        guard length <= Self.longest else { throw Undecodable("it claims to be \(length) bytes long") }
        guard received <= 4 + length else { throw Undecodable("more bytes follow its end") }
        if received == 4 + length { return buffer[4..<4 + length] }
        // There is room for what has come, and once more as much.
        if received == buffer.count { buffer += [UInt8](repeating: 0, count: received) }
      }
      guard waits() else { return nil }
      let count = buffer.withUnsafeMutableBytes { bytes in
        let room = UnsafeMutableRawBufferPointer(rebasing: bytes[received...])
        return read(input, room.baseAddress, room.count)
      }
      guard count > 0 || count < 0 && errno == EINTR else { return nil }
      received += max(0, count)
    }
  }
}
