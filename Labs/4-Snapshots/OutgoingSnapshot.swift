import Holes
import Vocabulary

/// The transfer of a snapshot from the leader to one follower, in chunks (Figure 13).
///
/// One chunk is in flight at a time. The leader sends the next chunk when the follower reports progress, and
/// retransmits the current chunk if no reply arrives. A transfer continues with its original snapshot even if the
/// leader takes a newer one, because a slow follower would otherwise never finish.
public struct OutgoingSnapshot: Hashable, Sendable {
  /// The follower that receives the snapshot.
  public let follower: ServerID
  /// The snapshot being sent.
  public let snapshot: Snapshot
  /// The number of bytes that the follower has acknowledged, which is also the offset of the chunk in flight.
  public private(set) var offset = 0
  /// The number of heartbeats since the current chunk was first sent.
  private var age = 0
  /// The retransmission timeout: the age at which the chunk is sent again.
  private var patience = leastPatience
  /// The most recent requests that carried the current chunk, oldest first.
  private var carriers: [Carrier] = []
  /// The number of the first request in this transfer. Replies to earlier requests are stale.
  private let firstNumber: RequestNumber

  private struct Carrier: Hashable, Sendable {
    let number: RequestNumber
    /// The chunk's age when the request was sent.
    let age: Int
  }

  /// The minimum retransmission timeout, in heartbeats. A chunk that has reached this age is *overdue*.
  private static let leastPatience = 2

  /// Starts a transfer. `next` is the number of the request that will carry the first chunk.
  public init(of snapshot: Snapshot, to follower: ServerID, next: RequestNumber) {
    self.follower = follower
    self.snapshot = snapshot
    firstNumber = next
  }

  /// Returns the request for the chunk at `offset`, with up to `size` bytes. The chunk is marked as the last if it
  /// reaches the end of the snapshot.
  ///
  /// A `size` below 1 is treated as 1, because empty chunks would never complete the transfer.
  public func chunk(in term: Term, number: RequestNumber, size: Int) -> InstallSnapshot {
    return hole("4.8", InstallSnapshot(term: term, snapshot: snapshot.metadata, offset: 0, data: [], isLast: false))
  }

  /// Returns whether the request with this number was sent during this transfer.
  public func covers(_ number: RequestNumber) -> Bool { number >= firstNumber }

  /// Records that the request with this number carries the current chunk.
  public mutating func sent(_ number: RequestNumber) {
    if age == 0 { carriers = [] }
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
  /// the leader should send a chunk now.
  ///
  /// The report is accepted in two cases:
  ///
  /// - `bytes` is greater than `offset`, so the follower has made progress.
  /// - `bytes` is less than `offset`, possibly zero, and the current chunk is overdue, which indicates that the
  ///   follower crashed and lost its chunks. A chunk is overdue once its age reaches `leastPatience`, regardless of
  ///   `patience`.
  ///
  /// Any other report is stale and changes nothing; answering it with a chunk would duplicate every later message. A
  /// report of a negative count, or of more bytes than the snapshot has, is invalid and is also ignored.
  ///
  /// After an accepted report, the next chunk starts at `bytes` with an age of zero. Its `patience` is twice this
  /// reply's `roundTrip`, but at least `leastPatience`, so that retransmissions do not flood a slow link.
  public mutating func acknowledged(_ bytes: Int, by number: RequestNumber) -> Bool {
    return hole("4.9", false)
  }

  /// Increments the current chunk's age, and returns whether the age has reached `patience`, in which case the chunk
  /// must be retransmitted.
  ///
  /// On each retransmission, `patience` doubles but grows by no more than 16 heartbeats, so that a follower that
  /// returns after an hour does not wait another hour. The age is not reset, because it counts from the first
  /// transmission. Without a reply, the first chunk is retransmitted at ages 2, 4, 8, 16, 32, 48, 64, and so on.
  public mutating func heartbeatPassed() -> Bool {
    return hole("4.10", false)
  }
}
