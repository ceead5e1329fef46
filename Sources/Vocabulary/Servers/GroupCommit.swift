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
  package private(set) var others: [Effect] = []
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
  package var sharedWrite: DiskWrite? { write.map { .bytes($0.bytes, of: $0.file, at: $0.offset) } }

  /// The effects of all events, as the host performs them.
  public var effects: [Effect] {
    guard let sharedWrite else { return others }
    return [.write(sharedWrite), .sync] + others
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
