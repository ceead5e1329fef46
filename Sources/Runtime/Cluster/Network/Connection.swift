/// A non-blocking TCP connection with input and output buffers.
package final class Connection {
  package let socket: Socket
  private var received = ByteQueue()
  private var output = ByteQueue()
  /// False once the connection is closed or known to be broken.
  package private(set) var isOpen = true
  /// Whether the peer has closed its sending side.
  private(set) var isAtEOF = false
  /// Why the connection is closed, once it is.
  private(set) var closeReason = "the other end closed the connection"
  /// The unsent bytes at which further frames are dropped. It also limits the bytes that are read in one round.
  private(set) var maxBacklog = 1 << 26

  private static let readSize = 1 << 16

  package init(_ socket: Socket) {
    self.socket = socket
  }

  /// Limits the buffers of a connection between servers, and keeps them so that they need not grow for each frame.
  func retainBuffers(upTo limit: Int) {
    maxBacklog = limit
    (received.retainedCapacity, output.retainedCapacity) = (limit / 8, limit / 8)
  }

  /// The received bytes that have not been consumed.
  package var input: ArraySlice<UInt8> { received.bytes }

  /// The number of unsent bytes.
  package var backlog: Int { output.count }

  /// The bytes allocated for input and output.
  var memory: Int { received.memory + output.memory }

  /// Reads from the socket until `limit` bytes are buffered. Closes the connection at the end of the stream.
  package func receive(limit: Int) {
    receiveRequests(limit: limit)
    if isAtEOF { close() }
  }

  /// Reads from the socket until `limit` bytes are buffered. The connection stays open at the end of the stream,
  /// because the peer may still be waiting for the reply to its last request.
  func receiveRequests(limit: Int) {
    // The buffer is temporary, so that an idle connection uses little memory.
    withUnsafeTemporaryAllocation(byteCount: Self.readSize, alignment: 1) { buffer in
      while isOpen, received.count < limit {
        switch socket.read(into: buffer) {
        case .bytes(let count):
          received.append { $0 += UnsafeBufferPointer(rebasing: buffer.assumingMemoryBound(to: UInt8.self)[..<count]) }
          guard count == buffer.count else { return }
        case .end: return isAtEOF = true
        case .failure: close(because: Socket.lastError.description)
        }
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
      guard let count = socket.write(output.bytes) else { return close(because: Socket.lastError.description) }
      guard count > 0 else { return }
      output.removeFirst(count)
    }
  }

  func close(because reason: String) {
    closeReason = reason
    close()
  }

  /// Marks the connection as closed and discards unsent bytes.
  package func close() {
    isOpen = false
    output = ByteQueue()
  }
}
