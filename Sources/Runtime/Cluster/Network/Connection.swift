/// A connection, with the bytes that have arrived and were not read yet, and those that are still to be sent.
package final class Connection {
  package let socket: Socket
  private var arrived = ByteQueue()
  private var output = ByteQueue()
  /// Whether the connection still works, as far as is known.
  package private(set) var isOpen = true
  /// Whether the other side sends nothing more.
  private(set) var hasEnded = false

  /// What is read at a time. It grows while the other side fills it, so that an idle connection takes little memory.
  private var part = [UInt8](repeating: 0, count: 1 << 10)
  private static let maxChunkBytes = 1 << 16

  package init(_ socket: Socket) {
    self.socket = socket
  }

  /// The bytes that have arrived.
  package var input: ArraySlice<UInt8> { arrived.bytes }

  /// How many bytes are still to be sent.
  package var backlog: Int { output.count }

  /// Reads what has arrived, as long as no more than `limit` bytes wait. At its end the connection is closed.
  package func receive(limit: Int) {
    receiveRequests(limit: limit)
    if hasEnded { close() }
  }

  /// Reads what has arrived, as long as no more than `limit` bytes wait. At its end the connection stays open: the
  /// other side may have sent its last request, and wait for the reply.
  func receiveRequests(limit: Int) {
    while isOpen, arrived.count < limit {
      switch part.withUnsafeMutableBytes({ socket.read(into: $0) }) {
      case .bytes(let count):
        arrived.append { $0 += part[..<count] }
        guard count == part.count else { return }
        if count < Self.maxChunkBytes { part += part }
      case .end:
        hasEnded = true
        return
      case .failure: close()
      }
    }
  }

  /// Removes bytes that were read.
  package func remove(_ count: Int) { arrived.removeFirst(count) }

  /// Sends bytes, now or when the other side takes them.
  package func send(_ bytes: [UInt8]) { send { $0 += bytes } }

  /// Sends the bytes that a function adds to those that wait.
  func send(_ add: (inout [UInt8]) -> Void) {
    if isOpen { output.append(add) }
  }

  /// Sends as much as the system takes.
  package func flush() {
    while isOpen, backlog > 0 {
      guard let count = socket.write(output.bytes) else { return close() }
      guard count > 0 else { return }
      output.removeFirst(count)
    }
  }

  /// Gives the connection up.
  package func close() {
    isOpen = false
    output = ByteQueue()
  }
}
