/// A server's request to its leader for a read index (thesis §6.4; lesson 8). The server must apply the log through
/// that index before it serves the client's read.
public struct ReadIndex: Hashable, Sendable {
  /// The sender's term.
  public let term: Term
  /// The read that the index is for.
  public let read: ReadID

  /// Creates a request. `term` is the sender's current term.
  public init(term: Term, read: ReadID) {
    self.term = term
    self.read = read
  }

  /// The leader's reply.
  public struct Reply: Hashable, Sendable {
    /// The leader's term.
    public let term: Term
    /// The read that the index is for.
    public let read: ReadID
    /// The read index. It covers every entry that was committed when the request arrived.
    public let index: Index

    /// Creates a reply. `term` is the leader's current term.
    public init(term: Term, read: ReadID, index: Index) {
      self.term = term
      self.read = read
      self.index = index
    }
  }
}

/// Identifies one read by one client.
///
/// A client never reuses a call number, so a late reply cannot be mistaken for the reply to another read, even if the
/// requesting server has restarted in the meantime.
public struct ReadID: Hashable, Sendable {
  /// The client that requested the read.
  public let client: ClientID
  /// The client's call number.
  public let number: UInt64

  /// Creates the identifier of a client's read.
  public init(client: ClientID, number: UInt64) {
    self.client = client
    self.number = number
  }
}

extension ReadID: CustomStringConvertible {
  /// The client and the number, as in `C1's #7`.
  public var description: String { "\(client)'s #\(number)" }
}
