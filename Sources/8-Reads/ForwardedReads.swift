import Vocabulary

extension Timer {
  /// A follower asks its leader again when this timer runs out.
  public static let readRetry = Timer("read retry")
}

/// The reads that clients have sent to a follower or a learner (thesis §6.4).
///
/// The server asks its leader how far the log is committed, waits until it has applied that much, and answers from its
/// own state. So every server takes its part of the reads.
public struct ForwardedReads: Hashable, Sendable {
  private struct Item: Hashable, Sendable {
    let read: PendingRead
    /// The index that has to be applied, or nil as long as the leader has not replied.
    var index: Index?
  }

  private var items: [Item] = []

  /// No reads.
  public init() {}

  /// The number of reads.
  public var count: Int { items.count }

  /// Adds a read. A request that arrives twice is one read.
  public mutating func add(_ read: PendingRead) {
    if !items.contains(where: { $0.read == read }) { items.append(Item(read: read)) }
  }

  /// Asks a leader about all reads whose index is not known. Questions and replies can be lost.
  public func ask(_ leader: ServerID, in term: Term, into effects: inout Effects) {
    for item in items where item.index == nil {
      effects.send(.readIndex(ReadIndex(term: term, read: item.read.id)), to: leader)
    }
  }

  /// Handles a leader's reply. If there are several about one read, the first one is enough.
  public mutating func receive(_ reply: ReadIndex.Reply) {
    // hole 8.11
    for place in items.indices where items[place].read.id == reply.read && items[place].index == nil {
      items[place].index = reply.index
    }
    // end of hole 8.11
  }

  /// Removes the reads that can be answered by a state machine that has applied the log up to `applied`, and returns
  /// them.
  public mutating func takeReady(applied: Index) -> [PendingRead] {
    // hole 8.12: return []
    func isReady(_ item: Item) -> Bool { item.index.map { $0 <= applied } ?? false }
    let ready = items.filter(isReady)
    items.removeAll(where: isReady)
    return ready.map { $0.read }
    // end of hole 8.12
  }

  /// Removes all reads, and returns them.
  public mutating func removeAll() -> [PendingRead] {
    defer { items = [] }
    return items.map { $0.read }
  }
}
