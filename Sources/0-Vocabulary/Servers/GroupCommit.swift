/// Combines the effects of several events so that they share one write and one sync.
///
/// While a sync is in progress, a host can queue incoming events. It then delivers them one by one and performs all
/// their effects together, so a single sync makes all their writes durable.
///
/// Effects keep their order, with one exception: the shared write moves ahead of the other effects of earlier events,
/// which have to wait for the sync anyway. Writes are merged only if they are contiguous, as journal appends are.
/// Merging them into a single write ensures that a crash cannot keep a later one and lose an earlier one.
public struct GroupCommit: Hashable, Sendable {
  private struct Write: Hashable {
    var bytes: [UInt8]
    let file: String
    let offset: Int
  }

  private var write: Write?
  /// The effects that follow the shared write and its sync.
  private var others: [Effect] = []
  /// Whether later events' writes can be merged into the shared write. False once an event has a disk effect that
  /// cannot be merged.
  private var isOpen = true

  /// Creates a `GroupCommit` with no effects.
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

  /// Whether an effect restarts or cancels a timer. The host must then not fire the timer at its old deadline.
  package func supersedes(_ timer: Timer) -> Bool {
    others.contains { effect in
      switch effect {
      case .arm(timer, _), .disarm(timer): true
      default: false
      }
    }
  }

  /// The merged write, if any.
  private var sharedWrite: DiskWrite? { write.map { .bytes($0.bytes, of: $0.file, at: $0.offset) } }

  /// The effects of all events, in the order in which the host performs them.
  public var effects: [Effect] {
    guard let sharedWrite else { return others }
    return [.write(sharedWrite), .sync] + others
  }

  /// An ordering of the effects that lets a leader send entries before its own sync.
  public struct Schedule: Hashable, Sendable {
    /// The messages to send before the write.
    public var early: [Effect] = []
    /// The shared write, which the host performs and syncs next.
    public var write: DiskWrite?
    /// The effects that follow the sync.
    public var rest: [Effect]

    /// All effects, in order.
    public var effects: [Effect] { early + (write.map { [.write($0), .sync] } ?? []) + rest }
  }

  /// Moves a leader's AppendEntries requests ahead of the shared write when that is safe (thesis §10.2.1), so that the
  /// leader and its followers sync in parallel.
  ///
  /// A follower's copy of an entry counts toward the quorum regardless of the leader's copy, and the leader handles
  /// replies only after its own sync. However, the request's term must already be durable on the leader. The entries up
  /// to the request's commit index must be durable too, because a sole voter commits entries without waiting for any
  /// reply. A request also never overtakes an `arm` effect, because a lease must start before the followers receive the
  /// heartbeat (lesson 8).
  ///
  /// - Parameter durable: the server's status when the host last finished performing its effects, or nil at startup.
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

  /// Returns the event's write if its effects start with one write and a sync, and include no other disk effects.
  private static func write(in effects: [Effect]) -> Write? {
    guard effects.count >= 2, case .write(.bytes(let bytes, let file, let offset)) = effects[0] else { return nil }
    guard case .sync = effects[1], !effects[2...].contains(where: { $0.isForDisk }) else { return nil }
    return Write(bytes: bytes, file: file, offset: offset)
  }

  /// Appends `next` to the shared write. Returns false if the two are not contiguous.
  private mutating func share(_ next: Write) -> Bool {
    guard let (file, end) = write.map({ ($0.file, $0.offset + $0.bytes.count) }) else {
      write = next
      return true
    }
    guard next.file == file, next.offset == end else { return false }
    write?.bytes += next.bytes
    return true
  }
}

extension Effect {
  /// Whether the effect is a write or a sync.
  fileprivate var isForDisk: Bool {
    switch self {
    case .write, .sync: true
    default: false
    }
  }
}
