import Vocabulary

/// What a client knows of the cluster: its servers, and which of them leads (thesis §6.1, §6.2).
///
/// The cluster can change, so every response carries the members. A hint at the leader can be out of date: it can name
/// a server that is down, and two servers can name each other. So the client tries the servers in rounds. In a round it
/// tries every server once, in whatever order the hints lead it, and does not follow a hint to a server that it has
/// tried in this round.
public struct RouteTable: Hashable, Sendable {
  /// The members of the cluster.
  public private(set) var members: ServerSet
  /// The index of the configuration with these members.
  public private(set) var membersIndex = Index.zero
  /// The server that the client takes for the leader.
  public private(set) var leader: ServerID?
  /// All servers that were ever members or named as leader. If no member is of use, one of them may know the new
  /// members.
  private var known: ServerSet
  /// The servers that were tried in this round, without success.
  private var tried: ServerSet = []

  /// A table that begins with these servers.
  public init(_ servers: ServerSet) {
    members = servers
    known = servers
  }

  /// The server to try next, after `last`. Nil if no server is known.
  ///
  /// It is the leader, if one is known. Otherwise it is the first after `last`, in ascending order and then from the
  /// lowest on, of the members that were not tried in this round; or, if all members were, of all known servers that
  /// were not. If all known servers were tried, a new round begins.
  public mutating func nextServer(after last: ServerID?) -> ServerID? {
    // hole 6.10: return members.min()
    if let leader { return leader }
    if known.isSubset(of: tried) { tried = [] }
    let untriedMembers = members.subtracting(tried)
    let candidates = untriedMembers.isEmpty ? known.subtracting(tried) : untriedMembers
    guard let last else { return candidates.min() }
    return candidates.first { $0 > last } ?? candidates.min()
    // end of hole 6.10
  }

  /// A response named the members of a configuration.
  ///
  /// Responses can arrive in any order: an older configuration changes nothing. Neither does one without members, which
  /// a server sends that is not in a cluster yet.
  public mutating func update(members servers: ServerSet, asOf index: Index) {
    // hole 6.11
    guard index >= membersIndex, !servers.isEmpty else { return }
    members = servers
    membersIndex = index
    known.formUnion(servers)
    // end of hole 6.11
  }

  /// A server responded as a leader does.
  public mutating func foundLeader(_ server: ServerID) {
    leader = server
    tried = []
  }

  /// A server responded that it does not lead, and named the leader that it knows, or none. Returns whether this round
  /// goes on: a server is left to try, so the client can try it at once.
  ///
  /// The named server becomes the leader in this table, unless it was tried in this round.
  public mutating func redirected(by server: ServerID, to hint: ServerID?) -> Bool {
    // hole 6.12: return false
    tried.insert(server)
    leader = nil
    if let hint, !tried.contains(hint) {
      leader = hint
      known.insert(hint)
    }
    return !known.isSubset(of: tried)
    // end of hole 6.12
  }

  /// A server did not respond in time.
  public mutating func timedOut(_ server: ServerID) {
    // hole 6.13
    tried.insert(server)
    leader = nil
    // end of hole 6.13
  }
}
