import Vocabulary

/// A request that this server has appended to its log and has not answered yet.
public struct PendingRequest: Hashable, Sendable {
  /// The client that is waiting for the response.
  public let client: ClientID
  /// The client's request number.
  public let number: UInt64
  /// The term of the request's entry.
  fileprivate let term: Term
}

/// The requests that this server appended to its log as leader, keyed by log index.
///
/// The server may be deposed before a request's entry is committed. A client must never receive the result of an entry
/// that was not appended for its request.
public struct PendingRequests: Hashable, Sendable {
  private var requests: [Index: PendingRequest] = [:]
  /// The index of each client's most recently added request. A client has no element once that request is removed.
  private var latest: [ClientID: Index] = [:]

  /// Creates an empty collection.
  public init() {}

  /// The number of pending requests.
  public var count: Int { requests.count }

  /// Returns whether the client's latest pending request has the given number.
  public func contains(_ client: ClientID, number: UInt64) -> Bool {
    guard let index = latest[client], let request = requests[index] else { return false }
    return request.client == client && request.number == number
  }

  /// Adds a request whose entry was appended at `position`.
  public mutating func add(_ client: ClientID, number: UInt64, at position: LogPosition) {
    requests[position.index] = PendingRequest(client: client, number: number, term: position.term)
    latest[client] = position.index
  }

  /// Removes the request at `index`, where an entry from `term` has been committed (§5.3). No trace of that request
  /// remains, and every other request is unaffected.
  ///
  /// - Returns: The removed request and whether the committed entry is the one that was appended for it, or nil if no
  ///   request is pending at `index`.
  public mutating func remove(at index: Index, term: Term) -> (request: PendingRequest, isOwnEntry: Bool)? {
    // hole 6.9: return nil
    // Only one entry is ever committed at an index, so the request is settled whoever that entry belongs to.
    guard let request = requests.removeValue(forKey: index) else { return nil }
    // The client may have moved on to a later request, which stays pending.
    if latest[request.client] == index { latest[request.client] = nil }
    // Another leader may have overwritten the entry. By Log Matching, an index and a term identify an entry, so equal
    // terms rule that out. The other leader's entry can be from an older term as well as a newer one.
    return (request, request.term == term)
    // end of hole 6.9
  }

  /// Removes all requests and returns them in log order.
  public mutating func removeAll() -> [PendingRequest] {
    let inLogOrder = requests.sorted { $0.key < $1.key }
    requests = [:]
    latest = [:]
    return inLogOrder.map { $0.value }
  }
}
