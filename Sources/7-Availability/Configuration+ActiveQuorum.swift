import LeaderElection
import Vocabulary

extension Configuration {
  /// Returns whether the servers in `active` are a quorum of the voters that `change` would leave.
  ///
  /// A configuration takes effect when it is appended. If too few of its voters are reachable, it cannot be committed,
  /// and neither can the change that would undo it. For example, removing a healthy follower while another of three
  /// servers is down would stop the cluster until that server returns.
  ///
  /// Servers that are being added count as active, because the change is aborted unless they catch up.
  func hasActiveQuorum(after change: MembershipChange, active: ServerSet) -> Bool {
    let target =
      switch change {
      case .add(let id): voters.union([id])
      case .remove(let id): voters.subtracting([id])
      case .replace(let servers): servers
      case .setLearners(let learners): voters.subtracting(learners)
      }
    return Configuration(voters: target).hasQuorum(active.union(target.subtracting(voters)))
  }
}
