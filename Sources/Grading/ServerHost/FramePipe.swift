import Bytes

#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// A pair of pipes that carries requests and responses between two processes. Each frame is a four-byte little-endian
/// length followed by that many bytes. Requests and responses alternate, so only one frame is in flight at a time.
///
/// Received bytes are untrusted: the length is bounded, and the payload is left to the caller to validate. There are no
/// timeouts, except for any that the caller of `receive` implements.
package struct FramePipe {
  /// The maximum length of a frame. Longer frames are rejected as malformed.
  package static let maxFrameLength = 256 << 20

  private let input: Int32
  private let output: Int32
  private var buffer = [UInt8](repeating: 0, count: 1 << 16)

  /// Creates a connection from the file descriptors to read from and write to.
  package init(input: Int32, output: Int32) {
    self.input = input
    self.output = output
  }

  /// Sends the frame that `fill` writes, and blocks while the pipe is full. Returns false if the write fails, as it
  /// does when the other end is closed and `SIGPIPE` is ignored.
  package mutating func send(_ fill: (inout [UInt8]) -> Void) -> Bool {
    var frame: [UInt8] = [0, 0, 0, 0]
    frame.reserveCapacity(512)
    fill(&frame)
    let length = UInt32(frame.count - 4)
    for index in 0..<4 { frame[index] = UInt8(truncatingIfNeeded: length >> (8 * UInt32(index))) }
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

  /// Receives a frame. Returns nil at end-of-file, on a read error, or if `waitUntilReadable` returns false.
  ///
  /// - Parameter waitUntilReadable: called before each read, which blocks until data arrives. Return false to give up
  /// instead.
  /// - Throws: `Undecodable` if the length exceeds the limit, or if bytes beyond the end of the frame were read.
  package mutating func receive(after waitUntilReadable: () -> Bool = { true }) throws(Undecodable) -> ArraySlice<
    UInt8
  >? {
    var received = 0
    while true {
      if received >= 4 {
        let length = (0..<4).reduce(0) { $0 | Int(buffer[$1]) << (8 * $1) }
        guard length <= Self.maxFrameLength else { throw Undecodable("its length, \(length) bytes, exceeds the limit") }
        guard received <= 4 + length else { throw Undecodable("it has trailing bytes") }
        if received == 4 + length { return buffer[4..<4 + length] }
        // Grow the buffer only as data arrives, so that a false length cannot exhaust memory.
        if received == buffer.count { buffer += [UInt8](repeating: 0, count: received) }
      }
      guard waitUntilReadable() else { return nil }
      let count = buffer.withUnsafeMutableBytes { bytes in
        let freeSpace = UnsafeMutableRawBufferPointer(rebasing: bytes[received...])
        return read(input, freeSpace.baseAddress, freeSpace.count)
      }
      guard count > 0 || count < 0 && errno == EINTR else { return nil }
      received += max(0, count)
    }
  }
}
