import Vocabulary

/// What an admin client learns from the status of a server that knows a leader. It can be out of date.
struct ClusterView {
  let leader: ServerID
  let report: PeerReport
  let learners: ServerSet
  private let supportsTransfers: Bool

  /// Parses the reply to `RAFT STATUS`. Returns nil if the server knows no leader.
  init?(status text: String) {
    let fields = StatusFields(text)
    guard let report = PeerReport(status: text), let leader = fields.servers("leader").min() else { return nil }
    self.leader = leader
    self.report = report
    learners = fields.servers("learners")
    supportsTransfers = Int(fields["lesson"]).map(ServerFeature.learners.isSupported) == true
  }

  private var voters: ServerSet { report.configuration.voters }

  /// Whether the configuration is final, committed, and what `change` asks for.
  func hasCompleted(_ change: MembershipChange) -> Bool {
    let isCommitted = report.configurationIndex <= report.committed.index
    guard isCommitted, !voters.isEmpty, !report.configuration.isJoint else { return false }
    return switch change {
    case .add(let id): voters.contains(id)
    case .remove(let id): !voters.contains(id)
    case .replace(let servers): voters == servers
    case .setLearners(let servers): learners == servers
    }
  }

  /// Whether the leader could start a transfer to `target` or, if nil, to any voter.
  func allowsTransfer(to target: ServerID?) -> Bool {
    supportsTransfers && voters.contains { $0 != leader && (target == nil || $0 == target) }
  }
}
