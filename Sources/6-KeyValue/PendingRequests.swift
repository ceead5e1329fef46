import Vocabulary

/// A request that is in this server's log and has no answer yet.
public struct PendingRequest: Hashable, Sendable {
  /// The client that waits for the answer.
  public let client: ClientID
  /// The number of its call.
  public let number: UInt64
  /// The term of the request's entry.
  fileprivate let term: Term
}

/// The requests that this server has put into its log as a leader, by the index of their entries.
///
/// Another leader can overwrite such an entry. So a request is answered with the result of the entry at its index only
/// if that entry is its own: it has the same term (§8).
public struct PendingRequests: Hashable, Sendable {
  private var requests: [Index: PendingRequest] = [:]
  /// The index of each client's latest request.
  private var latest: [ClientID: Index] = [:]

  /// No requests.
  public init() {}

  /// The number of pending requests.
  public var count: Int { requests.count }

  /// Whether the latest pending request of this client has this number.
  public func contains(_ client: ClientID, number: UInt64) -> Bool {
    guard let index = latest[client], let request = requests[index] else { return false }
    return request.client == client && request.number == number
  }

  /// Adds a request whose entry is at this position.
  public mutating func add(_ client: ClientID, number: UInt64, at position: LogPosition) {
    requests[position.index] = PendingRequest(client: client, number: number, term: position.term)
    latest[client] = position.index
  }

  /// Removes the request whose entry was at this index, if there is one. Returns it, and whether the entry that is
  /// committed there, which has this term, is the request's own.
  public mutating func remove(at index: Index, term: Term) -> (request: PendingRequest, isOwnEntry: Bool)? {
    // hole 6.9: return nil
    guard let request = requests.removeValue(forKey: index) else { return nil }
    if latest[request.client] == index { latest[request.client] = nil }
    return (request, request.term == term)
    // end of hole 6.9
  }

  /// Removes all requests, and returns them in the order of their entries.
  public mutating func removeAll() -> [PendingRequest] {
    let all = requests.sorted { $0.key < $1.key }
    requests = [:]
    latest = [:]
    return all.map { $0.value }
  }
}
