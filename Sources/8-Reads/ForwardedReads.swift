import Vocabulary

extension Timer {
  /// When this timer expires, a follower resends its unanswered ReadIndex requests.
  public static let readRetry = Timer("read retry")
}

/// The reads that are waiting at a follower or learner (thesis §6.4).
///
/// For each read, the server asks the leader for a read index, which covers every write that completed before the read
/// began. The server then answers from its own state, which spreads the read load across all servers.
public struct ForwardedReads: Hashable, Sendable {
  private struct Item: Hashable, Sendable {
    let read: PendingRead
    /// The read index, or nil until the leader replies.
    var index: Index?
  }

  /// The waiting reads, in arrival order.
  private var items: [Item] = []

  /// Creates an empty collection.
  public init() {}

  /// The number of waiting reads.
  public var count: Int { items.count }

  /// Adds a read, unless the same read is already waiting.
  public mutating func add(_ read: PendingRead) {
    if !items.contains(where: { $0.read == read }) { items.append(Item(read: read)) }
  }

  /// Sends `leader` a ReadIndex request for every read that has no read index yet. Requests and replies can be lost, so
  /// the server calls this periodically.
  public func ask(_ leader: ServerID, in term: Term, into effects: inout Effects) {
    for item in items where item.index == nil {
      effects.send(.readIndex(ReadIndex(term: term, read: item.read.id)), to: leader)
    }
  }

  /// Records a leader's reply (thesis §6.4).
  ///
  /// Replies can be delayed, duplicated and reordered, and can outlive their reads. Once a read has a read index, that
  /// index never changes.
  public mutating func receive(_ reply: ReadIndex.Reply) {
    // hole 8.11
    // An index is valid only for the read that it was requested for: another read may have begun after a later write.
    // It stays valid if its leader is deposed, so the reply's term is irrelevant. Any reply's index is high enough, and
    // taking each new one could keep postponing the read.
    for i in items.indices where items[i].read.id == reply.read && items[i].index == nil {
      items[i].index = reply.index
    }
    // end of hole 8.11
  }

  /// Removes and returns, in arrival order, every read that can be answered linearizably from a state machine that has
  /// applied the log through `applied` (thesis §6.4).
  public mutating func takeReady(applied: Index) -> [PendingRead] {
    // hole 8.12: return []
    // Until the server has applied the read index, its state may lack a completed write. Being past that index is
    // harmless, because only committed entries are applied. Replies arrive in any order, so a read can overtake an
    // earlier one.
    func isReady(_ item: Item) -> Bool { item.index.map { $0 <= applied } ?? false }
    let ready = items.filter(isReady)
    items.removeAll(where: isReady)
    return ready.map { $0.read }
    // end of hole 8.12
  }

  /// Removes and returns all reads.
  public mutating func removeAll() -> [PendingRead] {
    defer { items = [] }
    return items.map { $0.read }
  }
}
