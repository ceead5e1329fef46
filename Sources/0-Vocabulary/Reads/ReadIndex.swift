/// A server asks its leader up to which index it has to apply the log before it answers a client's read (thesis §6.4,
/// from lesson 8 on).
public struct ReadIndex: Hashable, Sendable {
  /// The sender's term.
  public let term: Term
  /// The client's read.
  public let read: ReadID

  /// The question of a server that is in `term`.
  public init(term: Term, read: ReadID) {
    self.term = term
    self.read = read
  }

  /// The leader's reply.
  public struct Reply: Hashable, Sendable {
    /// The leader's term.
    public let term: Term
    /// The client's read.
    public let read: ReadID
    /// The index. Everything that was committed when the question arrived is at this index or before it.
    public let index: Index

    /// The reply of the leader of `term`.
    public init(term: Term, read: ReadID, index: Index) {
      self.term = term
      self.read = read
      self.index = index
    }
  }
}

/// One read of one client.
///
/// A client never uses a number for another call. So a late reply about a read is about this read, even if the server
/// that asked has restarted since.
public struct ReadID: Hashable, Sendable {
  /// The client.
  public let client: ClientID
  /// The number of its call.
  public let number: UInt64

  /// The read that is a client's call of this number.
  public init(client: ClientID, number: UInt64) {
    self.client = client
    self.number = number
  }
}

extension ReadID: CustomStringConvertible {
  /// The client and the number, as in `C1's #7`.
  public var description: String { "\(client)'s #\(number)" }
}
