import Vocabulary

/// Feeds entries and snapshots to a server's state machine, one at a time.
///
/// The state machine can lag behind its server in any lesson, because a server must never wait for it.
struct Applier: Hashable, Sendable {
  /// A task for the state machine.
  enum Work: Hashable, Sendable {
    /// Apply an entry.
    case entry(Entry, at: Index)
    /// Restore a snapshot.
    case restore(Snapshot)
    /// Take a snapshot.
    case snapshot(through: Index)
  }

  /// Whether to track only the applied index, because the server contains the real state machine.
  var tracksIndexOnly = false
  /// The time that each task takes.
  var time: ClosedRange<Duration> = .zero ... .zero
  /// The state machine.
  private(set) var machine: DigestMachine
  /// The error message from a failed snapshot restore, if any.
  private(set) var restoreError: String?
  private var queue: [Work] = []
  private var head = 0

  init(_ machine: DigestMachine) {
    self.machine = machine
  }

  /// The oldest queued task.
  var next: Work? { head < queue.count ? queue[head] : nil }

  /// Queues a task. Returns true if the queue was empty.
  mutating func enqueue(_ work: Work) -> Bool {
    let isIdle = next == nil
    queue.append(work)
    return isIdle
  }

  /// Completes the oldest task. Returns the snapshot if the task was to take one.
  mutating func finish() -> (index: Index, data: [UInt8])? {
    guard let work = next else { return nil }
    head += 1
    if head == queue.count {
      queue.removeAll(keepingCapacity: true)
      head = 0
    }
    switch work {
    case .entry(_, let index) where tracksIndexOnly: machine.skip(to: index)
    case .restore(let snapshot) where tracksIndexOnly: machine.skip(to: snapshot.last.index)
    case .entry(let entry, let index): machine.apply(entry, at: index)
    case .restore(let snapshot):
      if !machine.restore(snapshot.data) {
        restoreError = "the snapshot through \(snapshot.last) (\(snapshot.data.count) bytes) is malformed"
      }
    case .snapshot: return (machine.applied, machine.snapshot)
    }
    return nil
  }

  /// Sets the minimum size of a snapshot, in bytes.
  mutating func setSnapshotSize(_ bytes: Int) {
    machine.snapshotSize = bytes
  }

  /// Discards all queued tasks and resets the state machine.
  mutating func restart() {
    var fresh = Applier(machine.reset)
    fresh.time = time
    fresh.tracksIndexOnly = tracksIndexOnly
    self = fresh
  }
}
