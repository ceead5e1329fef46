import Holes
import Vocabulary

// Quorums (§5.2; see §6 for joint configurations).
//
// Any two majorities of a group have a server in common, and that server votes only once per term. Election Safety
// depends on this overlap. Exactly half of a group is not enough, because the other half could elect a second leader.

extension Configuration {
  /// Returns whether `servers` is a quorum, meaning that it contains more than half of every voter group.
  ///
  /// Only the members of a group count toward that group's majority. A configuration with no groups has no quorum.
  public func hasQuorum(_ servers: ServerSet) -> Bool {
    return hole("1.1", false)
  }
}
