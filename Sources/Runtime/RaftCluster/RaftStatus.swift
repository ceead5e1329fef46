import Cluster
import Vocabulary

/// A server's view of its cluster.
public struct RaftStatus: Hashable, Sendable {
  /// The server's own ID.
  public let id: ServerID
  /// The term and its leader. A node that has stopped knows no leader.
  public private(set) var leadership: Leadership
  /// The voters in the server's latest configuration. During a change, these are both the old and the new voters.
  public let voters: ServerSet
  /// The members that receive the log but count toward no quorum.
  public let learners: ServerSet
  /// The index of the last log entry.
  public let lastIndex: Int
  /// The index of the last entry that the server knows to be committed, and has applied.
  public let commitIndex: Int
  /// The index of the last entry in the server's snapshot, or 0 if it has none.
  public let snapshotIndex: Int
  /// Why the server's latest snapshot was unusable, or nil if it was not. The server has kept its log, which grows
  /// until a snapshot succeeds.
  public let snapshotFailure: String?
  /// The members whose states differed from this server's when their snapshots were last compared.
  public let divergentPeers: ServerSet

  init<Server>(of node: Node<Server>, _ id: ServerID) {
    let (status, configuration, base) = node.withServer { ($0.status, $0.configuration, $0.base) }
    self.id = id
    leadership = Leadership(
      term: Int(clamping: status.term.number), leader: status.isLeader ? id : status.role.followed,
      isLeader: status.isLeader)
    voters = configuration.voters
    learners = configuration.learners
    lastIndex = status.last.index.intValue
    commitIndex = status.commitIndex.intValue
    snapshotIndex = base.index.intValue
    snapshotFailure = node.snapshotFailure
    divergentPeers = node.divergentPeers
  }

  /// The status after the node has stopped.
  var stopped: RaftStatus {
    var status = self
    status.leadership = Leadership(term: leadership.term, leader: nil, isLeader: false)
    return status
  }

  /// Parses the `name:value` lines of a server's status.
  init?(_ text: String, of id: ServerID) {
    let fields = StatusFields(text)
    guard let term = Int(fields["term"]), let last = Int(fields["last_index"]),
      let commit = Int(fields["commit_index"]),
      let snapshot = Int(fields["snapshot_index"])
    else { return nil }
    let leader = fields.servers("leader").min()
    self.id = id
    leadership = Leadership(term: term, leader: leader, isLeader: leader == id)
    voters = fields.votingConfiguration.voters
    learners = fields.servers("learners")
    lastIndex = last
    commitIndex = commit
    snapshotIndex = snapshot
    snapshotFailure = fields["snapshot_failed"] == "1" ? String(fields["snapshot_failure"]) : nil
    divergentPeers = fields.servers("divergent_peers")
  }
}

/// Who leads the cluster, as far as one server knows.
public struct Leadership: Hashable, Sendable, CustomStringConvertible {
  /// The server's current term. A term has at most one leader.
  public let term: Int
  /// The leader of that term, or nil if the server knows none.
  public let leader: ServerID?
  /// Whether the leader is this server. It may already have been replaced without knowing it.
  public let isLeader: Bool

  /// A phrase such as `S2 leads term 3`.
  public var description: String { leader.map { "\($0) leads term \(term)" } ?? "no leader is known in term \(term)" }
}
