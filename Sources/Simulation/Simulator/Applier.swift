import Vocabulary

/// Does the work of a server's state machine, one entry or snapshot after the other. It can be slower than the server.
///
/// A slow state machine is a matter of every lesson, because its server must not wait for it.
struct Applier: Hashable, Sendable {
  /// What a server can ask for.
  enum Work: Hashable, Sendable {
    /// Apply an entry.
    case entry(Entry, at: Index)
    /// Restore a snapshot.
    case restoration(Snapshot)
    /// Take a snapshot.
    case snapshot(through: Index)
  }

  /// Whether it only counts entries, because the state machine is part of the server.
  var onlyCounts = false
  /// How long an entry takes.
  var time: ClosedRange<Duration> = .zero ... .zero
  /// The state.
  private(set) var machine: DigestMachine
  /// Why a snapshot could not be restored, in words.
  private(set) var complaint: String?
  private var waiting: [Work] = []
  private var done = 0

  init(_ machine: DigestMachine) {
    self.machine = machine
  }

  /// The work that has waited longest.
  var next: Work? { done < waiting.count ? waiting[done] : nil }

  /// Adds work. True if none was waiting before.
  mutating func take(_ work: Work) -> Bool {
    let isIdle = next == nil
    waiting.append(work)
    return isIdle
  }

  /// Does the work that has waited longest, and returns the snapshot if one was to be taken.
  mutating func finish() -> (index: Index, data: [UInt8])? {
    guard let work = next else { return nil }
    done += 1
    if done == waiting.count {
      waiting.removeAll(keepingCapacity: true)
      done = 0
    }
    switch work {
    case .entry(_, let index) where onlyCounts: machine.skip(to: index)
    case .restoration(let snapshot) where onlyCounts: machine.skip(to: snapshot.last.index)
    case .entry(let entry, let index): machine.apply(entry, at: index)
    case .restoration(let snapshot):
      if !machine.restore(snapshot.data) {
        complaint = "the snapshot through \(snapshot.last) (\(snapshot.data.count) bytes) is malformed"
      }
    case .snapshot: return (machine.applied, machine.snapshot)
    }
    return nil
  }

  /// Sets how many bytes a snapshot has at least.
  mutating func setSnapshotSize(_ bytes: Int) {
    machine.snapshotSize = bytes
  }

  /// Begins anew, with a state machine that has applied nothing.
  mutating func restart() {
    var fresh = Applier(machine.reset)
    (fresh.time, fresh.onlyCounts) = (time, onlyCounts)
    self = fresh
  }
}
