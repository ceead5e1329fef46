import Vocabulary

/// What a leader knows of one follower's log, and what it sends next (Figure 2, volatile state on leaders; §5.3).
///
/// A leader begins in the hope that the follower's log is as long as its own, and *streams*: it sends entries as soon
/// as it has them, without waiting for the reply to those before, up to a window of requests. When the follower reports
/// a conflict, the leader goes back and *probes*: it sends positions without entries, one at a time, until it finds one
/// that both logs hold. From there it streams again (etcd's StateReplicate and StateProbe).
///
/// When a request is lost, the next heartbeat finds out: it too asks for the position before `nextIndex`.
///
/// Replies can be late, duplicate, and out of order; the number of the request tells which reply is current. A follower
/// can even lose its disk. Then the leader learns that an acknowledged entry is missing, and starts over.
///
/// Invariant: `matchIndex` < `nextIndex` ≤ the leader's last index + 1.
public struct Progress: Hashable, Sendable {
  private enum Mode: Hashable, Sendable {
    /// The logs conflict at the position before `nextIndex`, or before it. `isAsked`: a probe is in flight.
    case probing(isAsked: Bool)
    /// Entries are sent as they are appended.
    case streaming
  }

  /// The follower.
  public let follower: ServerID
  /// The index up to which the follower's log is known to match the leader's: the paper's `matchIndex`.
  public private(set) var matchIndex: Index
  /// The index of the next entry to send: the paper's `nextIndex`.
  public private(set) var nextIndex: Index
  private var mode = Mode.streaming
  /// The last index of each request with entries that was streamed and is not acknowledged.
  private var unacknowledged: [Index] = []
  /// The first request whose reply counts. Replies to earlier ones are about an earlier log of the follower.
  private var firstNumber: RequestNumber
  /// The number of the next request when `matchIndex` last grew. The follower had acknowledged `matchIndex` before this
  /// request was sent: if it lacks that entry when it handles this request or a later one, it has lost its disk.
  private var confirmedNumber: RequestNumber

  /// What a new leader knows of a follower: nothing. It begins after the end of its own log, and `next` is the number
  /// of its next request.
  public init(of follower: ServerID, after last: LogPosition, next: RequestNumber) {
    self.follower = follower
    matchIndex = .zero
    nextIndex = last.index.next
    firstNumber = next
    confirmedNumber = next
  }

  // MARK: Sending

  /// The next request that is due without waiting for a reply, or nil.
  public mutating func nextRequest(
    in term: Term, number: RequestNumber, of log: Log, _ settings: ReplicationSettings
  ) -> AppendEntries? {
    // A log that was compacted may not hold the follower's next entry.
    guard previousIndex >= log.base.index else { return nil }
    // hole 2.7: return nil
    switch mode {
    case .probing(isAsked: true): return nil
    case .probing(isAsked: false):
      mode = .probing(isAsked: true)
      return heartbeat(in: term, number: number, of: log)
    case .streaming:
      guard nextIndex <= log.last.index, unacknowledged.count < settings.window else { return nil }
      let entries = log.entries(after: previousIndex, limit: settings.batch)
      let request = request(in: term, number: number, of: log, carrying: entries)
      unacknowledged.append(request.lastIndex)
      nextIndex = request.lastIndex.next
      return request
    }
    // end of hole 2.7
  }

  /// A request without entries. It says who leads and what is committed, and asks for the position before `nextIndex`,
  /// or for the base of the leader's log if that is later.
  public func heartbeat(in term: Term, number: RequestNumber, of log: Log) -> AppendEntries {
    request(in: term, number: number, of: log, carrying: [])
  }

  private func request(
    in term: Term, number: RequestNumber, of log: Log, carrying entries: [Entry]
  ) -> AppendEntries {
    let previous = log.term(at: previousIndex).map { LogPosition(term: $0, index: previousIndex) } ?? log.base
    return AppendEntries(
      term: term, number: number, previous: previous, entries: entries, commitIndex: log.commitIndex)
  }

  private var previousIndex: Index { nextIndex.advanced(by: -1) }

  // MARK: Replies

  /// Handles a reply to a request of this leadership, whose next request will be `next`.
  ///
  /// A reply to a request before `firstNumber` is ignored, and so is one that cannot be true: a match beyond this log,
  /// or a conflict at the origin, which every log contains.
  public mutating func receive(_ reply: AppendEntries.Reply, _ log: Log, next: RequestNumber) {
    guard reply.number >= firstNumber, reply.number < next else { return }
    switch reply.outcome {
    case .matched(let index) where index <= log.last.index: matched(through: index, next: next)
    case .conflict(let position, let hint) where position > .origin:
      if position.index <= matchIndex, reply.number >= confirmedNumber { startOver(next: next) }
      conflicted(at: position, hint: hint, log)
    case .matched, .conflict, .refused: break
    }
  }

  /// Notes that the follower's log matches up to `index`. What was known before stays known.
  private mutating func matched(through index: Index, next: RequestNumber) {
    // hole 2.8
    if index > matchIndex {
      matchIndex = index
      confirmedNumber = next
    }
    nextIndex = max(nextIndex, matchIndex.next)
    unacknowledged.removeAll { $0 <= matchIndex }
    if nextIndex == matchIndex.next { mode = .streaming }
    // end of hole 2.8
  }

  /// Goes back: the follower holds no entry at `rejected`, and shares at most what is up to `hint`.
  ///
  /// A late reply is ignored: one about a position that is known to match by now, or that was given up before.
  private mutating func conflicted(at rejected: LogPosition, hint: LogPosition, _ log: Log) {
    // hole 2.9
    guard rejected.index > matchIndex, rejected.index < nextIndex else { return }
    let shared = log.highestShared(withLogThatHolds: hint).index
    nextIndex = max(matchIndex.next, min(shared.next, rejected.index))
    unacknowledged = []
    mode = .probing(isAsked: false)
    // end of hole 2.9
  }

  /// Starts over: the follower does not hold what it acknowledged, so it has lost its disk. Replies to all requests up
  /// to now are about the log that it lost.
  private mutating func startOver(next: RequestNumber) {
    // hole 2.10
    matchIndex = .zero
    firstNumber = next
    // end of hole 2.10
  }
}
