/// A non-blocking TCP connection with input and output buffers.
package final class Connection {
  package let socket: Socket
  private var received = ByteQueue()
  private var output = ByteQueue()
  /// False once the connection is closed or known to be broken.
  package private(set) var isOpen = true
  /// Whether the peer has closed its sending side.
  private(set) var isAtEOF = false

  /// The read buffer. It starts small and grows under load, so that an idle connection uses little memory.
  private var readBuffer = [UInt8](repeating: 0, count: 1 << 10)
  private static let maxChunkBytes = 1 << 16

  package init(_ socket: Socket) {
    self.socket = socket
  }

  /// Keeps large buffers between frames, so that they need not grow again for each. That suits the few connections
  /// between servers.
  func retainBuffers() {
    received.retainedCapacity = 1 << 23
    output.retainedCapacity = 1 << 23
  }

  /// The received bytes that have not been consumed.
  package var input: ArraySlice<UInt8> { received.bytes }

  /// The number of unsent bytes.
  package var backlog: Int { output.count }

  /// Reads from the socket until `limit` bytes are buffered. Closes the connection at the end of the stream.
  package func receive(limit: Int) {
    receiveRequests(limit: limit)
    if isAtEOF { close() }
  }

  /// Reads from the socket until `limit` bytes are buffered. The connection stays open at the end of the stream,
  /// because the peer may still be waiting for the reply to its last request.
  func receiveRequests(limit: Int) {
    while isOpen, received.count < limit {
      switch readBuffer.withUnsafeMutableBytes({ socket.read(into: $0) }) {
      case .bytes(let count):
        received.append { $0 += readBuffer[..<count] }
        guard count == readBuffer.count else { return }
        if count < Self.maxChunkBytes { readBuffer += readBuffer }
      case .end:
        isAtEOF = true
        return
      case .failure: close()
      }
    }
  }

  /// Consumes bytes from the input.
  package func consume(_ count: Int) { received.removeFirst(count) }

  /// Queues bytes for the next flush.
  package func send(_ bytes: [UInt8]) { send { $0 += bytes } }

  /// Calls `add` to append bytes to the output buffer.
  func send(_ add: (inout [UInt8]) -> Void) {
    if isOpen { output.append(add) }
  }

  /// Sends as many buffered bytes as the socket accepts.
  package func flush() {
    while isOpen, backlog > 0 {
      guard let count = socket.write(output.bytes) else { return close() }
      guard count > 0 else { return }
      output.removeFirst(count)
    }
  }

  /// Marks the connection as closed and discards unsent bytes.
  package func close() {
    isOpen = false
    output = ByteQueue()
  }
}
