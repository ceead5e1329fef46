import Vocabulary

/// A client's view of the cluster: its servers and its current leader (thesis §6.1 and §6.2).
///
/// Membership can change, so every response lists the members. Leader hints can be stale, so the client searches in
/// rounds, in which each server has one turn.
public struct RouteTable: Hashable, Sendable {
  /// The members of the cluster.
  public private(set) var members: ServerSet
  /// The log index of the configuration that `members` came from.
  public private(set) var membersIndex = Index.zero
  /// The server that the client believes to be the leader.
  public private(set) var leader: ServerID?
  /// Every server that has ever been in `members` or been presumed the leader because of a hint. These are the
  /// fallback: if no member can help, a former member may know the current configuration.
  private var known: ServerSet
  /// The servers whose turn in this round is over.
  private var tried: ServerSet = []
  /// The former member that `limitFormerMembers` chose last.
  private var lastFormerMember: ServerID?

  /// Creates a table whose initial members are `servers`.
  public init(_ servers: ServerSet) {
    members = servers
    known = servers
  }

  /// Returns the server to try after `last`, or nil if no server is known (thesis §6.2).
  ///
  /// The presumed leader is preferred to the members, and the members to the other known servers. Equally good servers
  /// take turns in ascending order, cyclically, starting after `last`, or at the lowest if `last` is nil. Being chosen
  /// does not count as being tried. If the round has no server left, the choice is the first of a new round.
  public mutating func nextServer(after last: ServerID?) -> ServerID? {
    // hole 6.10: return members.min()
    if let leader { return leader }
    if known.isSubset(of: tried) { tried = [] }
    // A former member is the last resort. It is probably shut down, but it may know its successors.
    let untriedMembers = members.subtracting(tried)
    let candidates = untriedMembers.isEmpty ? known.subtracting(tried) : untriedMembers
    guard let last else { return candidates.min() }
    // Continuing after `last` keeps a new round from always starting with the same server.
    return candidates.first { $0 > last } ?? candidates.min()
    // end of hole 6.10
  }

  /// Once every member has had its turn, leaves a turn to only one former member, which changes from round to round.
  ///
  /// Former members are usually shut down, so each costs a timeout, and a long-lived client collects many of them. The
  /// one timeout doubles as the pause before the next round. The price is that if the members fail and only one former
  /// member knows the leader, finding it takes several rounds.
  mutating func limitFormerMembers() {
    let untried = known.subtracting(tried)
    guard leader == nil, untried.isDisjoint(with: members), let lowest = untried.min() else { return }
    let chosen = untried.first { $0 > lastFormerMember ?? $0 } ?? lowest
    lastFormerMember = chosen
    tried.formUnion(untried.subtracting([chosen]))
  }

  /// Learns the members from a response, which lists them as of the configuration at `index` (thesis §6.1).
  ///
  /// `members` is always the most up-to-date list received; of two lists with the same index, the later arrival wins.
  /// An empty list comes from a server that has not joined a cluster yet. It has no effect at all, and neither has an
  /// outdated list. The presumed leader and the current round are unaffected.
  public mutating func update(members servers: ServerSet, asOf index: Index) {
    // hole 6.11
    // Responses can arrive out of order, or from a server that lags behind. An equal index is accepted because servers
    // report their initial members at index 0, where this table starts too.
    guard index >= membersIndex, !servers.isEmpty else { return }
    members = servers
    membersIndex = index
    known.formUnion(servers)
    // end of hole 6.11
  }

  /// Records that `server` responded as the leader, and starts a new round.
  public mutating func foundLeader(_ server: ServerID) {
    leader = server
    tried = []
  }

  /// Records that `server` responded "not leader", with an optional hint about who the leader is (thesis §6.2).
  ///
  /// The response ends the server's turn, and supersedes any earlier belief about the leader. A hint is believed, even
  /// if it names an unknown server, unless that would give a server a second turn in this round; such a hint counts as
  /// none.
  ///
  /// - Returns: Whether the current round has a known server left to try.
  public mutating func redirected(by server: ServerID, to hint: ServerID?) -> Bool {
    // hole 6.12: return false
    // Marking the server first also disposes of a hint that names the server itself.
    tried.insert(server)
    leader = nil
    // A stale hint may name a server that is down, or two servers may name each other. Following it again would keep
    // the client from ever reaching the others.
    if let hint, !tried.contains(hint) {
      leader = hint
      known.insert(hint)
    }
    return !known.isSubset(of: tried)
    // end of hole 6.12
  }

  /// Records that `server` did not respond in time (thesis §6.2). It has had its turn in this round, and afterward the
  /// client presumes no server to be the leader.
  public mutating func timedOut(_ server: ServerID) {
    // hole 6.13
    tried.insert(server)
    // A client that insisted on its last known leader would wait for as long as that server is down.
    leader = nil
    // end of hole 6.13
  }
}
