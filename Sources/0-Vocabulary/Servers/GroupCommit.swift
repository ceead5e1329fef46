/// Group commit: the effects of several events, which share one write and one sync.
///
/// While a sync is under way, a host can let further events wait, then have the server handle them one after another,
/// and perform all their effects together. The next sync makes the writes of all of them durable.
///
/// The effects stay in order, but for one thing: writes come before the other effects of earlier events, which wait for
/// the sync in any case. Writes are shared only where each continues the one before it, as in a journal. They become a
/// single write, so that no crash can leave a later one without an earlier one.
public struct GroupCommit: Hashable, Sendable {
  private struct Write: Hashable {
    var bytes: [UInt8]
    let file: String
    let offset: Int
  }

  private var write: Write?
  /// The effects that follow the shared write and its sync.
  private var others: [Effect] = []
  /// Whether another event can share the write. It cannot after one that changes the disk in another way.
  private var isOpen = true

  /// The effects of no event.
  public init() {}

  /// Whether there is nothing to perform.
  public var isEmpty: Bool { if case nil = write { others.isEmpty } else { false } }

  /// Adds the effects of the next event.
  public mutating func add(_ effects: consuming [Effect]) {
    if isOpen, let next = Self.write(in: effects), share(next) {
      effects.removeFirst(2)
    } else {
      isOpen = isOpen && !effects.contains { $0.isForDisk }
    }
    if others.isEmpty { others = effects } else { others += effects }
  }

  /// The write that the events share, if there is one.
  private var sharedWrite: DiskWrite? { write.map { .bytes($0.bytes, of: $0.file, at: $0.offset) } }

  /// The effects of all events, as the host performs them.
  public var effects: [Effect] {
    guard let sharedWrite else { return others }
    return [.write(sharedWrite), .sync] + others
  }

  /// The order in which a host performs the effects if it lets a leader's entries leave before its own sync.
  public struct Schedule: Hashable, Sendable {
    /// The messages that leave first.
    public var early: [Effect] = []
    /// The shared write, which is synced next.
    public var write: DiskWrite?
    /// The effects that follow the sync.
    public var rest: [Effect]

    /// All effects, in order.
    public var effects: [Effect] { early + (write.map { [.write($0), .sync] } ?? []) + rest }
  }

  /// Moves a leader's AppendEntries ahead of the shared write where that is safe (thesis §10.2.1), so that the leader
  /// and its followers sync at the same time.
  ///
  /// A follower's copy of an entry counts without the leader's, and the leader handles the reply after its own sync.
  /// But what the request says about the leader must be durable already: its term, and the entries that it calls
  /// committed, which a leader without other voters commits alone. A request also stays behind any timer that is armed
  /// before it, because a lease must begin before the followers receive its heartbeat (lesson 8).
  ///
  /// - Parameter durable: the server's status when the host last finished performing its effects; nil after a start.
  public consuming func schedule(after durable: Status?) -> Schedule {
    guard let sharedWrite, let durable, durable.isLeader else { return Schedule(write: sharedWrite, rest: others) }
    var schedule = Schedule(write: sharedWrite, rest: [])
    var hasArmedTimer = false
    for effect in others {
      if case .arm = effect { hasArmedTimer = true }
      if !hasArmedTimer, case .send(.appendEntries(let request), _) = effect, request.term == durable.term,
        request.commitIndex <= durable.last.index
      {
        schedule.early.append(effect)
      } else {
        schedule.rest.append(effect)
      }
    }
    return schedule
  }

  /// The write of an event that begins with one, syncs it, and changes the disk in no other way.
  private static func write(in effects: [Effect]) -> Write? {
    guard effects.count >= 2, case .write(.bytes(let bytes, let file, let offset)) = effects[0] else { return nil }
    guard case .sync = effects[1], !effects[2...].contains(where: { $0.isForDisk }) else { return nil }
    return Write(bytes: bytes, file: file, offset: offset)
  }

  /// False if a write does not continue the one that is shared.
  private mutating func share(_ next: Write) -> Bool {
    guard let last = write else {
      write = next
      return true
    }
    guard next.file == last.file, next.offset == last.offset + last.bytes.count else { return false }
    write?.bytes += next.bytes
    return true
  }
}

extension Effect {
  /// Whether it is a write or a sync.
  fileprivate var isForDisk: Bool {
    switch self {
    case .write, .sync: true
    default: false
    }
  }
}
