import Vocabulary

/// The transfer of a snapshot from the leader to one follower, in chunks (Figure 13).
///
/// One chunk, the *current chunk*, is in flight at a time. The leader sends the next chunk when the follower reports
/// progress, and retransmits the current chunk if no reply arrives.
public struct OutgoingSnapshot: Hashable, Sendable {
  /// The follower that receives the snapshot.
  public let follower: ServerID
  /// The snapshot being sent.
  public let snapshot: Snapshot
  /// The number of bytes that the follower has acknowledged, which is also the offset of the chunk in flight.
  public private(set) var offset = 0
  /// The number of heartbeats since the current chunk was first sent, however often it has been retransmitted.
  private var age = 0
  /// The retransmission timeout: the age at which the current chunk is next sent again.
  private var patience = leastPatience
  /// The most recent requests that carried the current chunk, oldest first.
  private var carriers: [Carrier] = []
  /// The number of the first request in this transfer. Replies to earlier requests are stale.
  private let firstNumber: RequestNumber
  /// The number of heartbeats since the follower last answered one, or acknowledged a chunk.
  var silence = 0
  /// The longest silence that a slow link could explain, because heartbeats queue behind a chunk. It is generous until
  /// a round trip has been measured.
  private var maxSilence = 40

  private struct Carrier: Hashable, Sendable {
    let number: RequestNumber
    /// The chunk's age when the request was sent.
    let age: Int
  }

  /// The minimum retransmission timeout, in heartbeats. A chunk that has reached this age is *overdue*, whatever its
  /// own timeout is.
  private static let leastPatience = 2

  /// Starts a transfer. `next` is the number of the request that will carry the first chunk.
  public init(of snapshot: Snapshot, to follower: ServerID, next: RequestNumber) {
    self.follower = follower
    self.snapshot = snapshot
    firstNumber = next
  }

  /// Returns the request that carries the current chunk, which is as large as `size` allows (Figure 13).
  ///
  /// A snapshot of any length must be transferable, in as few chunks as possible. A `size` below 1 counts as 1.
  public func chunk(in term: Term, number: RequestNumber, size: Int) -> InstallSnapshot {
    // hole 4.8: return InstallSnapshot(term: term, snapshot: snapshot.metadata, offset: 0, data: [], isLast: false)
    // Empty chunks would never complete the transfer. The exception is an empty snapshot, whose only chunk reaches the
    // end and is therefore the last.
    let end = offset + min(max(1, size), snapshot.data.count - offset)
    return InstallSnapshot(
      term: term, number: number, snapshot: snapshot.metadata, offset: offset,
      data: Array(snapshot.data[offset..<end]), isLast: end == snapshot.data.count)
    // end of hole 4.8
  }

  /// Returns whether the request with this number was sent during this transfer.
  public func covers(_ number: RequestNumber) -> Bool { number >= firstNumber }

  /// Whether the follower seems to have failed.
  var isSilent: Bool { silence >= maxSilence }

  /// Records that the request with this number carries the current chunk.
  public mutating func sent(_ number: RequestNumber) {
    if age == 0 { carriers = [] }
    if age == 0, offset > 0 {
      silence = 0
      maxSilence = max(8, patience)
    }
    carriers.append(Carrier(number: number, age: age))
    if carriers.count > 16 { carriers.removeFirst() }
  }

  /// Returns the round-trip time, in heartbeats, of the request with this number, which carried the current chunk.
  ///
  /// Measuring from the chunk's first transmission would overestimate the round trip, because the link may have been
  /// down for a minute before this request. Only the last 16 requests are kept. A reply to an earlier request is
  /// measured from the oldest of those, since such a long delay suggests a paused follower rather than a slow link.
  private func roundTrip(of number: RequestNumber) -> Int {
    let carrier = carriers.last { $0.number <= number } ?? carriers.first
    return age - (carrier?.age ?? 0)
  }

  /// Handles the follower's report, in reply to request `number`, that it has the first `bytes` bytes. Returns whether
  /// the report is accepted, in which case the leader sends a chunk now. The paper has no rule for this.
  ///
  /// Replies can be delayed or duplicated, and a follower that crashes loses its chunks. A report is accepted only if
  /// its count is from zero through the snapshot's size, and is news to the leader. Progress is believed at once. A
  /// setback may be merely a late reply, so it is believed only while the current chunk is overdue. The request number
  /// plays no part in this decision, and a rejected report changes nothing.
  ///
  /// After an accepted report, the current chunk is a new one, which starts where the follower's bytes end. Its timeout
  /// is twice this reply's `roundTrip`, but no less than the minimum.
  public mutating func acknowledged(_ bytes: Int, by number: RequestNumber) -> Bool {
    // hole 4.9: return false
    // A report of exactly `offset` bytes is a duplicate. Answering it would put a second chunk in flight, and every
    // later message would be sent twice (RFC 1123, §4.2.3.1).
    let isFurther = bytes > offset && bytes <= snapshot.data.count
    // A restarted follower may report more than zero, if a late copy of the first chunk has reached it.
    let isBack = bytes >= 0 && bytes < offset && age >= Self.leastPatience
    guard isFurther || isBack else { return false }
    offset = bytes
    // On a slow link, an early retransmission would only add to the queue. `roundTrip` needs the old chunk's age.
    patience = max(Self.leastPatience, 2 * roundTrip(of: number))
    age = 0
    return true
    // end of hole 4.9
  }

  /// Records that a heartbeat interval has passed, and returns whether the current chunk must be retransmitted now
  /// (§5.1).
  ///
  /// The first retransmission comes at the chunk's timeout. Each later one comes at twice the age of the one before, or
  /// 16 heartbeats after it if that is sooner. With the minimum timeout, the ages are 2, 4, 8, 16, 32, 48, 64, and so
  /// on.
  public mutating func heartbeatPassed() -> Bool {
    // hole 4.10: return false
    age += 1
    guard age >= patience else { return false }
    // Backing off spares a slow link. The cap ensures that a follower that returns after an hour does not wait another
    // hour. The age keeps growing, so the chunk stays overdue.
    patience += min(patience, 16)
    return true
    // end of hole 4.10
  }
}
