import Holes
import Vocabulary

/// The leader's replication state for one follower (Figure 2, volatile state on leaders; §5.3).
///
/// In the paper, this is two indexes. `nextIndex` is a guess: a new leader assumes that the follower is up to date, and
/// sends entries from there. If the follower rejects them, the leader lowers `nextIndex` and tries again, until it
/// reaches a position that both logs contain. `matchIndex` is knowledge: it rises only when the follower acknowledges
/// entries, and it alone counts toward a commit.
///
/// Invariant: `matchIndex` < `nextIndex` ≤ the leader's last index + 1.
///
/// Everything else refines that algorithm:
///
/// - *Pipelining.* The leader starts in *streaming* mode: it sends entries as soon as they are appended, without
///   waiting for replies, until the window of in-flight requests is full. It detects lost requests from heartbeat
///   replies, because a heartbeat also carries the position just before `nextIndex`.
/// - *Probing.* After a conflict, the leader sends empty requests, one at a time, until the logs match. Then it resumes
///   streaming. etcd calls these modes `StateReplicate` and `StateProbe`.
/// - *Request numbers.* Replies can be delayed, duplicated or reordered, and their numbers show which are stale. If a
///   follower no longer has an entry that it acknowledged, it has lost its disk, and the leader resets its progress.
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
  /// The last index of each request that occupies the window, because the leader is waiting to learn that the follower
  /// has its entries. Requests without entries never do.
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

  /// Returns the next request that is due, or nil if there is none. The caller sends the request, and calls again until
  /// it gets nil (§5.3; thesis §3.5 and §10.2.2).
  ///
  /// A streaming leader sends each entry once, as soon as the window has room, in batches as large as `settings`
  /// allows. It sends no empty requests from here.
  ///
  /// A probing leader sends one probe each time it backs up, and nothing else. A probe looks like a heartbeat, so if it
  /// is lost, the next regular heartbeat serves as the retry.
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

  /// Handles a reply that reports a match through `index` (Figure 2, Leaders; thesis §3.5). `next` is the number of the
  /// leader's next request.
  ///
  /// Replies may be lost, duplicated or reordered. Afterward every stored property still means what its comment says,
  /// given all the matches reported so far. `nextIndex` moves only as far as the invariant requires.
  ///
  /// Any match, even an outdated one, ends probing if the follower is now known to have the position being probed.
  /// Otherwise the mode stays as it is.
  private mutating func matched(through index: Index, next: RequestNumber) {
    hole("2.8")
  }

  /// Handles a reply that reports that the follower lacks `rejected` (end of §5.3). `hint` is the highest position in
  /// the follower's log that could still match.
  ///
  /// The reply may be delayed or duplicated. It changes nothing if it concerns an entry that the follower is known to
  /// have, or one that the leader has not sent yet or has already backed up past.
  ///
  /// After any other conflict, the leader waits for none of its earlier requests, and a new probe is always due. That
  /// probe checks the highest position that neither the hint nor the rejection rules out; a hint never rules out the
  /// base of `log`. The hint may be outdated or wrong, so it cannot overrule an acknowledgment.
  private mutating func conflicted(at rejected: LogPosition, hint: LogPosition, _ log: Log) {
    hole("2.9")
  }

  /// Handles the discovery that the follower has lost its disk. `next` is the number of the leader's next request.
  ///
  /// Backing up is left to `conflicted`, which the caller runs next.
  private mutating func startOver(next: RequestNumber) {
    // Counting replicas that no longer exist could commit an entry that only a minority stores.
    matchIndex = .zero
    // Requests can be reordered, so any request sent so far may have been answered before the loss.
    firstNumber = next
  }
}
