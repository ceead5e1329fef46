import Holes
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
/// A later leader can overwrite an uncommitted entry. The result of the entry at a request's index therefore belongs to
/// that request only if the terms match as well (§8).
public struct PendingRequests: Hashable, Sendable {
  private var requests: [Index: PendingRequest] = [:]
  /// The index of each client's latest request.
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

  /// Removes the request at `index`, where an entry from `term` has been committed. Any later request from the same
  /// client stays pending.
  ///
  /// - Returns: The removed request and whether the committed entry is that request's own, or nil if no request is
  ///   pending at `index`.
  public mutating func remove(at index: Index, term: Term) -> (request: PendingRequest, isOwnEntry: Bool)? {
    return hole("6.9", nil)
  }

  /// Removes all requests and returns them in log order.
  public mutating func removeAll() -> [PendingRequest] {
    let all = requests.sorted { $0.key < $1.key }
    requests = [:]
    latest = [:]
    return all.map { $0.value }
  }
}
