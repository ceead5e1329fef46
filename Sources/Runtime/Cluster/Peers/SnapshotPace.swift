import Vocabulary

/// Keeps snapshots below a rate, so that entries, heartbeats and clients have the rest of the network (braft's
/// `throughput_snapshot_throttle`).
///
/// A leader has one chunk on its way to each follower, and sends the next one when the follower has replied. So it is
/// enough to hold a chunk back for a while. After a broken connection the follower says how much it holds, and the
/// transfer goes on there (lesson 4).
struct SnapshotPace {
  /// The chunks that wait, at most one for each follower: a repetition takes the place of what it repeats.
  private var waiting: [(chunk: InstallSnapshot, of: GroupID, to: ServerID)] = []
  /// The chunk that has left last, by its size.
  private var last = (bytes: 0, departure: MonotonicInstant.now)

  /// When a chunk may leave at this rate, or nil if none waits.
  func deadline(bytesPerSecond: Int) -> MonotonicInstant? {
    waiting.isEmpty ? nil : last.departure + .seconds(1) * (Double(last.bytes) / Double(bytesPerSecond))
  }

  /// Has a chunk wait for its turn.
  mutating func add(_ chunk: InstallSnapshot, of group: GroupID, to follower: ServerID) {
    if let place = waiting.firstIndex(where: { $0.to == follower && $0.of == group }) {
      waiting[place].chunk = chunk
    } else {
      waiting.append((chunk, of: group, to: follower))
    }
  }

  /// Takes the chunks that may leave now, if so many bytes leave in a second at most.
  mutating func takeDue(
    at now: MonotonicInstant, bytesPerSecond: Int
  ) -> [(chunk: InstallSnapshot, of: GroupID, to: ServerID)] {
    var due: [(chunk: InstallSnapshot, of: GroupID, to: ServerID)] = []
    while let deadline = deadline(bytesPerSecond: bytesPerSecond), deadline <= now {
      let first = waiting.removeFirst()
      due.append(first)
      last = (first.chunk.data.count, now)
    }
    return due
  }
}
