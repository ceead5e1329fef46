import Bytes
import Vocabulary

/// The memory that the clients of both ports take together, by the capacity of their buffers.
final class ClientMemory {
  /// Above the soft limit, large clients that have stalled for a second are closed; above the hard limit, any are.
  let limit: (soft: Int, hard: Int)
  /// The buffers of each port's clients, and the requests that are waiting for a server.
  var redis = 0, swift = 0, requests = 0
  /// The number of connections closed to enforce the limits.
  var evictions = 0

  /// A client or request of at most this size is always served.
  static let negligible = 1 << 14

  init(limit: Int = 1 << 28) { self.limit = (limit / 4, limit) }

  var total: Int { redis + swift + requests }

  /// Counts what `action` adds to a Swift client's buffers, and closes a large client if the total is then too high.
  func track(_ connection: Connection, upTo bound: Int? = nil, _ action: () -> Void) {
    swift -= connection.memory
    defer { swift += connection.memory }
    action()
    guard connection.memory > Self.negligible, total + connection.memory > bound ?? limit.hard else { return }
    evictions += 1
    connection.consume(connection.input.count)
    connection.close()
  }

  /// Counts a request, or returns false if it must be dropped. Its client then sends it again.
  func admits(_ request: Request) -> Bool {
    guard request.size <= Self.negligible || requests < limit.hard / 2 else { return false }
    requests += request.size
    return true
  }
}

extension Request {
  var size: Int { if case .command(let command, _) = call { command.count } else { 0 } }

  /// Whether the request contains at most one `Batch` item. A longer batch could demand unbounded work.
  var hasOneCommand: Bool {
    guard case .command(let batch, _) = call else { return true }
    var reader = ByteReader(batch[...])
    return (try? reader.number() as UInt32).map { Int($0) + 4 == batch.count } ?? false
  }
}
