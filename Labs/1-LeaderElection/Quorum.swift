import Holes
import Vocabulary

// Quorums (§5.2; see §6 for joint configurations).
//
// Any two majorities of the voters have a server in common, and that server votes only once per term. Election Safety
// depends on this overlap. Exactly half of the voters is not enough, because the other half could elect a second
// leader.

extension ServerSet {
  /// Returns whether this set contains more than half of `voters`. Its other servers do not count.
  fileprivate func isMajority(of voters: ServerSet) -> Bool {
    return hole("1.1", false)
  }
}

extension Configuration {
  /// Returns whether `servers` is a quorum, which is a majority of the voters.
  ///
  /// Until lesson 5, `groups` has a single set of voters. A quorum needs a majority of each set, and there is no quorum
  /// if there is no set.
  public func hasQuorum(_ servers: ServerSet) -> Bool {
    !groups.isEmpty && groups.allSatisfy { servers.isMajority(of: $0) }
  }
}
