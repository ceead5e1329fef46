/// Counts the notable events in a run.
///
/// A test lists the counters that it must cover, and fails if any of them stays zero. For example, a run that lost no
/// messages proves nothing about message loss.
public struct Coverage: Hashable, Sendable {
  /// A kind of event that is counted.
  public enum Counter: Int, CaseIterable, Sendable {
    /// A server started an election.
    case election
    /// A server was elected.
    case electedLeader
    /// An election ended without a winner.
    case splitVote
    /// A server refused its vote.
    case refusedVote
    /// A message was sent, by a server or a client.
    case message
    /// A message was lost.
    case lostMessage
    /// A message arrived twice.
    case duplicateMessage
    /// A message arrived after one that was sent later over the same link.
    case reorderedMessage
    /// A server crashed.
    case crash
    /// A server started after the run's first crash.
    case restart
    /// A server was paused.
    case pause
    /// Links were cut.
    case partition
    /// A state machine took a snapshot.
    case snapshot
    /// A server compacted its log.
    case compaction
    /// A configuration was committed.
    case committedConfiguration
    /// A server ignored a RequestVote because of leader stickiness, or because it belongs to no cluster.
    case ignoredCandidate
    /// A server sent PreVote requests.
    case preVote
    /// A leader stepped down because it did not hear from a quorum.
    case quorumLoss
    /// A server received a TimeoutNow request.
    case timeoutNow
    /// A server installed a snapshot from its leader.
    case installedSnapshot
    /// A client completed a call.
    case completedCall
    /// A client's retry timer expired.
    case retry
    /// A client was redirected to another server.
    case redirect
    /// A client learned that its session had expired.
    case expiredSession
    /// A leader started a round of leadership confirmation.
    case readRound
    /// A server executed a client's command in the same event in which it arrived.
    case immediateAnswer
    /// A read returned a stale value in a test that expects stale reads.
    case staleRead
  }

  private var counts = [Int](repeating: 0, count: Counter.allCases.count)
  /// The number of events that servers and clients have handled.
  public internal(set) var events = 0
  /// The total size of all sent messages, in bytes, assuming a compact encoding.
  public internal(set) var bytes = 0

  /// Creates coverage with all counters at zero.
  public init() {}

  /// The value of a counter.
  public subscript(counter: Counter) -> Int {
    get { counts[counter.rawValue] }
    set { counts[counter.rawValue] = newValue }
  }

  /// Adds the counts from another run.
  public static func += (total: inout Coverage, run: Coverage) {
    for counter in Counter.allCases { total[counter] += run[counter] }
    total.events += run.events
    total.bytes += run.bytes
  }
}

extension Coverage.Counter: CustomStringConvertible {
  /// A short description of the counted event.
  public var description: String {
    switch self {
    case .election: "an election"
    case .electedLeader: "an elected leader"
    case .splitVote: "a split vote"
    case .refusedVote: "a refused vote"
    case .message: "a message"
    case .lostMessage: "a lost message"
    case .duplicateMessage: "a duplicate message"
    case .reorderedMessage: "a reordered message"
    case .crash: "a crash"
    case .restart: "a restart"
    case .pause: "a paused server"
    case .partition: "a partition"
    case .snapshot: "a snapshot"
    case .compaction: "a log compaction"
    case .committedConfiguration: "a committed configuration"
    case .ignoredCandidate: "an ignored RequestVote"
    case .preVote: "a PreVote"
    case .quorumLoss: "a leader that loses its quorum"
    case .timeoutNow: "a TimeoutNow"
    case .installedSnapshot: "an installed snapshot"
    case .completedCall: "a completed call"
    case .retry: "a client retry"
    case .redirect: "a redirected client"
    case .expiredSession: "an expired session"
    case .readRound: "a round of leadership confirmation"
    case .immediateAnswer: "a command that completes immediately"
    case .staleRead: "a stale read"
    }
  }
}
