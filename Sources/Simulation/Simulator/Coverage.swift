/// What has occurred in a run, counted.
///
/// A test names what it must have covered, and fails if one of its counters is zero: a scenario in which nothing was
/// lost says nothing about lost messages.
public struct Coverage: Hashable, Sendable {
  /// Something that can occur in a run.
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
    /// A server started.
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
    /// A server asked with PreVote whether it would be elected.
    case preVote
    /// A leader stepped down because no quorum replied to it.
    case quorumLoss
    /// A leader's request to succeed it arrived.
    case timeoutNow
    /// A server installed a snapshot of its leader.
    case installedSnapshot
    /// A call of a client was completed.
    case completedCall
    /// A client's retry timer ran out.
    case retry
    /// A client was redirected to another server.
    case redirect
    /// A client's session had expired.
    case expiredSession
    /// A leader asked whether it still leads.
    case readRound
    /// A client's command was answered in the event in which it arrived.
    case immediateAnswer
    /// A read returned an old value, in a test that expects it.
    case staleRead
  }

  private var counts = [Int](repeating: 0, count: Counter.allCases.count)
  /// Events that servers and clients have handled.
  public internal(set) var events = 0
  /// Bytes of all messages that were sent, as a compact encoding would have them.
  public internal(set) var bytes = 0

  /// Nothing has occurred yet.
  public init() {}

  /// How often this has occurred.
  public subscript(counter: Counter) -> Int {
    get { counts[counter.rawValue] }
    set { counts[counter.rawValue] = newValue }
  }

  /// Adds what has occurred in another run.
  public static func += (total: inout Coverage, run: Coverage) {
    for counter in Counter.allCases { total[counter] += run[counter] }
    total.events += run.events
    total.bytes += run.bytes
  }
}

extension Coverage.Counter: CustomStringConvertible {
  /// What is counted, in a few words.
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
