import Vocabulary

/// Rate-limits snapshot transfers to leave bandwidth for entries, heartbeats and clients, like braft's
/// `throughput_snapshot_throttle`.
///
/// A leader has one chunk in flight per follower and sends the next when the follower replies, so delaying that chunk
/// is enough. After a broken connection, the transfer resumes at the offset that the follower reports (lesson 4).
struct SnapshotThrottle {
  /// The delayed chunks, at most one per follower and group. A retransmission replaces the queued chunk.
  private var waiting: [(chunk: InstallSnapshot, of: GroupID, to: ServerID)] = []
  /// The size and send time of the last chunk.
  private var last = (bytes: 0, sentAt: MonotonicInstant.now)
  private var sizers: [GroupID: [ServerID: ChunkSizer]] = [:]
  /// How long a chunk should occupy its link.
  private let chunkTime: Duration

  init(heartbeatInterval: Duration) { chunkTime = max(heartbeatInterval / 2, .milliseconds(1)) }

  /// When the next chunk may be sent at this rate, or nil if none is queued.
  func deadline(bytesPerSecond: Int) -> MonotonicInstant? {
    waiting.isEmpty ? nil : last.sentAt + .seconds(1) * (Double(last.bytes) / Double(bytesPerSecond))
  }

  /// Queues a chunk.
  mutating func add(_ chunk: InstallSnapshot, of group: GroupID, to follower: ServerID, at now: MonotonicInstant) {
    if chunk.offset == 0 { sizers[group]?[follower] = nil }
    sizers[group]?[follower]?.observe(chunk, at: now, target: chunkTime)
    if let index = waiting.firstIndex(where: { $0.to == follower && $0.of == group }) {
      waiting[index].chunk = chunk
    } else {
      waiting.append((chunk, of: group, to: follower))
    }
  }

  /// Removes and returns the chunks that the rate limit allows now.
  mutating func takeDue(
    at now: MonotonicInstant, bytesPerSecond: Int
  ) -> [(chunk: InstallSnapshot, of: GroupID, to: ServerID)] {
    var due: [(chunk: InstallSnapshot, of: GroupID, to: ServerID)] = []
    while let deadline = deadline(bytesPerSecond: bytesPerSecond), deadline <= now {
      var first = waiting.removeFirst()
      let limit = Int(Double(bytesPerSecond) * (chunkTime / .seconds(1)))
      first.chunk = sizers[first.of, default: [:]][first.to, default: ChunkSizer()]
        .shorten(first.chunk, toAtMost: limit, at: now)
      due.append(first)
      last = (first.chunk.data.count, now)
    }
    return due
  }
}
