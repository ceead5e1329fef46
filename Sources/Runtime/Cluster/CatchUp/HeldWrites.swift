import Vocabulary

/// The writes that wait while a follower catches up, in order of arrival and at most one per client.
struct HeldWrites {
  private struct Write {
    var request: Request
    let client: ClientID
    /// When the client must next be told that its request is waiting, or nil if it has not been told.
    var nextNotice: MonotonicInstant?
  }

  private var writes: [Write] = []
  private var size = 0

  /// Beyond this many bytes, requests are dropped, and their clients retry.
  private static let maxSize = 1 << 26

  var isEmpty: Bool { writes.isEmpty }

  /// Queues a request. A client makes one call at a time, so a later request takes the place of its earlier one.
  mutating func add(_ request: Request, from client: ClientID) {
    if let place = writes.firstIndex(where: { $0.client == client }) {
      guard request.number >= writes[place].request.number else { return }
      size += request.size - writes[place].request.size
      writes[place] = Write(request: request, client: client)
    } else if size < Self.maxSize {
      size += request.size
      writes.append(Write(request: request, client: client))
    }
  }

  mutating func popFirst() -> (Request, from: ClientID)? {
    guard !isEmpty else { return nil }
    let first = writes.removeFirst()
    size -= first.request.size
    return (first.request, first.client)
  }

  mutating func removeAll() -> [(Request, from: ClientID)] {
    defer { self = HeldWrites() }
    return writes.map { ($0.request, $0.client) }
  }

  /// Returns the clients that are due for a `ClientNotice.held`.
  mutating func takeClientsToNotify(at now: MonotonicInstant) -> [ClientID] {
    let due = writes.indices.filter { writes[$0].nextNotice ?? now <= now }
    for place in due { writes[place].nextNotice = now + ClientNotice.holdTime / 2 }
    return due.map { writes[$0].client }
  }
}

extension Request {
  /// An upper bound on the size of the request's log entry.
  var size: Int { if case .command(let command, _) = call { 64 + command.count } else { 64 } }
}
