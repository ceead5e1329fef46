import LeaderElection
import Membership
import Vocabulary

extension Tenure {
  /// Returns whether a quorum of the voters that `change` would leave has replied to this leader recently.
  ///
  /// A configuration takes effect when it is appended. If too few of its voters are reachable, it cannot be committed,
  /// and neither can the change that would undo it. For example, removing a healthy follower while another of three
  /// servers is down would stop the cluster until that server returns.
  ///
  /// Servers that are being added count as active, because the change is aborted unless they catch up.
  func hasActiveQuorum(after change: MembershipChange, in configuration: Configuration) -> Bool {
    let voters = configuration.voters
    let target =
      switch change {
      case .add(let id): voters.union([id])
      case .remove(let id): voters.subtracting([id])
      case .replace(let servers): servers
      case .setLearners(let learners): voters.subtracting(learners)
      }
    let active = quorumCheck.recentlyActive.union([leadership.leader]).union(target.subtracting(voters))
    return Configuration(voters: target).hasQuorum(active)
  }
}
