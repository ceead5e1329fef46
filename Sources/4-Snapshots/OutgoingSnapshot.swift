import Vocabulary

/// A snapshot that a leader sends to one follower, chunk by chunk (Figure 13).
///
/// One chunk is in flight at a time. When the follower reports how much it holds, the leader sends the next chunk;
/// when it does not reply, the leader sends the same chunk again. The snapshot stays the one that the transfer began
/// with, also when the leader takes a newer one meanwhile: otherwise a slow follower would never complete any.
public struct OutgoingSnapshot: Hashable, Sendable {
  /// The follower.
  public let follower: ServerID
  /// The snapshot.
  public let snapshot: Snapshot
  /// How many bytes the follower is known to hold: where the chunk in flight begins.
  public private(set) var offset = 0
  /// How many heartbeats have passed since this chunk was first sent.
  private var age = 0
  /// The age at which the chunk is sent again.
  private var patience = leastPatience
  /// The latest requests that carried this chunk, in their order.
  private var carriers: [Carrier] = []
  /// The first request whose reply counts.
  private let firstNumber: RequestNumber

  private struct Carrier: Hashable, Sendable {
    let number: RequestNumber
    /// The chunk's age when the request was sent.
    let age: Int
  }

  /// No chunk is sent again before this age. A chunk of this age is overdue.
  private static let leastPatience = 2

  /// A transfer that begins. `next` is the number of the leader's next request.
  public init(of snapshot: Snapshot, to follower: ServerID, next: RequestNumber) {
    self.follower = follower
    self.snapshot = snapshot
    firstNumber = next
  }

  /// The chunk that begins at `offset`, with at most `size` bytes, but at least one if there is one left: chunks
  /// without bytes would never complete the snapshot.
  public func chunk(in term: Term, number: RequestNumber, size: Int) -> InstallSnapshot {
    // hole 4.8: return InstallSnapshot(term: term, snapshot: snapshot.metadata, offset: 0, data: [], isLast: false)
    let end = offset + min(max(1, size), snapshot.data.count - offset)
    return InstallSnapshot(
      term: term, number: number, snapshot: snapshot.metadata, offset: offset,
      data: Array(snapshot.data[offset..<end]), isLast: end == snapshot.data.count)
    // end of hole 4.8
  }

  /// Whether the reply to a request of this number is about this transfer.
  public func covers(_ number: RequestNumber) -> Bool { number >= firstNumber }

  /// Notes that the chunk in flight is sent with the request of this number.
  public mutating func sent(_ number: RequestNumber) {
    if age == 0 { carriers = [] }
    carriers.append(Carrier(number: number, age: age))
    if carriers.count > 16 { carriers.removeFirst() }
  }

  /// How many heartbeats passed between the request of this number, which carried the chunk in flight, and its reply.
  ///
  /// To count from the first request that carried the chunk would be wrong: the link may have been cut for a minute
  /// before this one. Only the latest 16 requests are kept. A reply to an earlier one counts as a reply to the oldest
  /// of these: the follower was paused, and its link is not that slow.
  private func roundTrip(of number: RequestNumber) -> Int {
    let carrier = carriers.last { $0.number <= number } ?? carriers.first
    return age - (carrier?.age ?? 0)
  }

  /// Notes that the follower holds the first `bytes` bytes, as its reply to the request of this number says, and
  /// says whether another chunk is due now.
  ///
  /// It is due if the follower holds more than was known. It also is if the follower holds less, even nothing, and the
  /// chunk in flight is overdue: then the follower has crashed and begun anew. A chunk is overdue `leastPatience`
  /// heartbeats after it was first sent, whatever its patience.
  ///
  /// Every other reply is an old one, and to send a chunk for it would duplicate every message from there on. A reply
  /// that claims more bytes than the snapshot has, or fewer than none, is false.
  ///
  /// The next chunk begins where the follower is. It gets twice the time that this reply took (`roundTrip`), so that a
  /// slow link is not filled with repetitions, but at least `leastPatience`.
  public mutating func acknowledged(_ bytes: Int, by number: RequestNumber) -> Bool {
    // hole 4.9: return false
    let isFurther = bytes > offset && bytes <= snapshot.data.count
    let isBack = bytes >= 0 && bytes < offset && age >= Self.leastPatience
    guard isFurther || isBack else { return false }
    offset = bytes
    patience = max(Self.leastPatience, 2 * roundTrip(of: number))
    age = 0
    return true
    // end of hole 4.9
  }

  /// Notes that a heartbeat has passed, and says whether the chunk is due again.
  ///
  /// If it is, its patience doubles, but grows by sixteen heartbeats at most: a follower that comes back after an hour
  /// must not wait another one. The age goes on, because it counts from the first time. So the first chunk, without a
  /// reply, is sent again at the ages 2, 4, 8, 16, 32, 48, 64 …
  public mutating func heartbeatPassed() -> Bool {
    // hole 4.10: return false
    age += 1
    guard age >= patience else { return false }
    patience += min(patience, 16)
    return true
    // end of hole 4.10
  }
}
