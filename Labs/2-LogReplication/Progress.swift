import Holes
import Vocabulary

/// The leader's replication state for one follower (Figure 2, volatile state on leaders; §5.3).
///
/// A new leader optimistically assumes that the follower is up to date, and starts in *streaming* mode: it sends
/// entries as soon as they are appended, without waiting for replies, until the window of in-flight requests is full.
/// When the follower reports a conflict, the leader lowers `nextIndex` and switches to *probing* mode: it sends empty
/// requests, one at a time, until it finds a position that both logs contain. Then it resumes streaming. etcd calls
/// these modes `StateReplicate` and `StateProbe`.
///
/// The leader detects lost requests from heartbeat replies, because a heartbeat also carries the position just before
/// `nextIndex`.
///
/// Replies can be delayed, duplicated or reordered, so the leader uses request numbers to recognize stale replies. If a
/// follower no longer has an entry that it acknowledged, it has lost its disk, and the leader resets its progress.
///
/// Invariant: `matchIndex` < `nextIndex` ≤ the leader's last index + 1.
public struct Progress: Hashable, Sendable {
  private enum Mode: Hashable, Sendable {
    /// The leader is searching for the last position that both logs contain. `isAsked` is true once a probe is sent.
    case probing(isAsked: Bool)
    /// The leader sends entries as soon as they are appended.
    case streaming
  }

  /// The follower's ID.
  public let follower: ServerID
  /// The index up to which the follower's log is known to match the leader's: the paper's `matchIndex`.
  public private(set) var matchIndex: Index
  /// The index of the next entry to send: the paper's `nextIndex`.
  public private(set) var nextIndex: Index
  private var mode = Mode.streaming
  /// The last index of each in-flight request that carries entries. The array's length is limited by the window.
  private var unacknowledged: [Index] = []
  /// The lowest request number whose reply is accepted. Earlier replies may describe a log that no longer exists.
  private var firstNumber: RequestNumber
  /// The number of the first request sent after `matchIndex` last increased. The follower had already acknowledged the
  /// entry at `matchIndex` by then. If its reply to that request, or to a later one, reports the entry as missing, the
  /// follower has lost its disk.
  private var confirmedNumber: RequestNumber

  /// Creates the initial state for a follower whose log is unknown.
  ///
  /// `last` is the leader's last log position, and `next` is the number of the leader's next request.
  public init(of follower: ServerID, after last: LogPosition, next: RequestNumber) {
    self.follower = follower
    matchIndex = .zero
    nextIndex = last.index.next
    firstNumber = next
    confirmedNumber = next
  }

  // MARK: Sending

  /// Returns the next request to send, or nil if nothing can be sent yet. The caller repeats until it gets nil.
  ///
  /// In probing mode, the first call returns a heartbeat as the probe, and records that the probe was sent. Later calls
  /// return nil until the mode is updated in response to a reply. If the probe is lost, the next regular heartbeat
  /// serves as the retry.
  ///
  /// In streaming mode, the request carries a batch of entries that starts at `nextIndex` and is limited by
  /// `settings.batch`. The request's last index is recorded in `unacknowledged`, and `nextIndex` moves past its entries
  /// immediately. The result is nil if there are no entries to send or `settings.window` requests are already
  /// unacknowledged.
  public mutating func nextRequest(
    in term: Term, number: RequestNumber, of log: Log, _ settings: ReplicationSettings
  ) -> AppendEntries? {
    // The follower's next entry may already have been compacted.
    guard previousIndex >= log.base.index else { return nil }
    return hole("2.7", nil)
  }

  /// Returns a request with no entries, which asserts leadership and carries the commit index. Its previous position is
  /// the one just before `nextIndex`, or the base of the leader's log if that is later.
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

  /// Handles a reply from the current term. `next` is the number of the leader's next request.
  ///
  /// The method ignores replies to requests that precede `firstNumber` or were never sent. It also ignores impossible
  /// replies: a match past the end of the leader's log, or a conflict at the origin, which every log contains.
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

  /// Records that the follower's log matches the leader's through `index`.
  ///
  /// Neither `matchIndex` nor `nextIndex` decreases, and `nextIndex` stays above `matchIndex`. If `matchIndex`
  /// increases, `confirmedNumber` becomes `next`. Requests that end at or before `matchIndex` no longer count as in
  /// flight. Probing ends once `nextIndex` immediately follows `matchIndex`.
  private mutating func matched(through index: Index, next: RequestNumber) {
    hole("2.8")
  }

  /// Handles a conflict: the follower does not contain `rejected`, and its log can match at most through `hint`.
  ///
  /// The reply is stale, and is ignored, unless the rejected index is strictly between `matchIndex` and `nextIndex`.
  ///
  /// Otherwise `nextIndex` moves back to just after the highest position that `log` could share with a log containing
  /// `hint`. The new value is clamped so that it is above `matchIndex` and no higher than the rejected index. The
  /// leader then clears `unacknowledged` and enters probing mode. A new probe is due even if the leader was already
  /// probing.
  private mutating func conflicted(at rejected: LogPosition, hint: LogPosition, _ log: Log) {
    hole("2.9")
  }

  /// Resets the progress of a follower that has lost its disk.
  ///
  /// No entries are known to match anymore. Replies to requests numbered below `next` may describe the lost log, so
  /// they must be ignored from now on. The caller handles the conflict next, which sets `nextIndex` and the mode.
  private mutating func startOver(next: RequestNumber) {
    hole("2.10")
  }
}
