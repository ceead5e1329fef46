import Vocabulary

/// Adapts the chunks of one snapshot transfer to the speed of its link.
///
/// Only one chunk is in flight, so a fast transfer needs large chunks. But a heartbeat waits behind the chunk before
/// it, so a slow link needs small ones. The host can shorten any chunk, because the leader continues at the offset that
/// the follower reports.
struct ChunkSizer {
  private var size = minSize
  /// The chunk in flight, and when it was first sent.
  private var current: (offset: Int, count: Int, sentAt: MonotonicInstant)?
  /// The shortest round trip so far, which estimates the latency of the link.
  private var latency: Duration?

  static let minSize = 1 << 14

  /// Handles the leader's next request. A later offset shows that the chunk in flight has arrived. `target` is how
  /// long a chunk should occupy the link.
  mutating func observe(_ next: InstallSnapshot, at now: MonotonicInstant, target: Duration) {
    guard let current, next.offset != current.offset else { return }
    guard next.offset > current.offset else { return self = ChunkSizer() }
    let roundTrip = now - current.sentAt
    let latency = min(latency ?? roundTrip, roundTrip)
    let growth = target / max(roundTrip - latency, target / 2)
    // The latency already includes the time for a chunk of the minimum size, so only the excess is scaled.
    let excess = max(current.count - Self.minSize, Self.minSize / 2)
    size = Self.minSize + Int(Double(excess) * growth)
    self.latency = latency
    self.current = nil
  }

  /// Returns the part of a chunk to send now, which has at most `limit` bytes unless that is below the minimum.
  mutating func shorten(_ chunk: InstallSnapshot, toAtMost limit: Int, at now: MonotonicInstant) -> InstallSnapshot {
    // A retransmission is short, because the first copy is probably still on its way.
    let count = min(chunk.data.count, max(Self.minSize, current == nil ? min(size, limit) : 0))
    current = current ?? (chunk.offset, count, now)
    guard count < chunk.data.count else { return chunk }
    return InstallSnapshot(
      term: chunk.term, number: chunk.number, snapshot: chunk.snapshot, offset: chunk.offset,
      data: Array(chunk.data.prefix(count)), isLast: false)
  }
}
