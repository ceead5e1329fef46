import Holes
import Vocabulary

// Quorums (§5.2; see §6 for joint configurations).
//
// Any two majorities of the voters have a server in common, and that server votes only once per term. Election Safety
// depends on this overlap. Exactly half of the voters is not enough, because the other half could elect a second
// leader.

extension Configuration {
  /// Returns whether `servers` is a quorum, meaning that it contains more than half of each set of voters in `groups`.
  ///
  /// Only the members of a set count toward that set's majority. If `groups` is empty, there is no quorum.
  public func hasQuorum(_ servers: ServerSet) -> Bool {
    return hole("1.1", false)
  }
}
