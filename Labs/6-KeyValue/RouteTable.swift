import Holes
import Vocabulary

/// A client's view of the cluster: its servers and its current leader (thesis §6.1 and §6.2).
///
/// Membership can change, so every response lists the members. A leader hint can be stale: it may point to a server
/// that is down, or two servers may point to each other. The client therefore works in rounds. It tries each server
/// once per round, following hints where it can, and ignores a hint that points to a server it has already tried.
public struct RouteTable: Hashable, Sendable {
  /// The members of the cluster.
  public private(set) var members: ServerSet
  /// The log index of the configuration that `members` came from.
  public private(set) var membersIndex = Index.zero
  /// The server that the client believes to be the leader.
  public private(set) var leader: ServerID?
  /// Every server that has ever been a member or been named in a hint. These are the fallback: if no member can help, a
  /// former member may know the current configuration.
  private var known: ServerSet
  /// The servers that have been tried without success in this round.
  private var tried: ServerSet = []

  /// Creates a table whose initial members are `servers`.
  public init(_ servers: ServerSet) {
    members = servers
    known = servers
  }

  /// Returns the server to try after `last`, or nil if no server is known.
  ///
  /// If a leader is known, that is the result. Otherwise the candidates are the members that have not been tried in
  /// this round or, if there are none, the known servers that have not been tried. The result is the first candidate
  /// after `last` in ascending order, wrapping around to the lowest. If `last` is nil, the result is the lowest
  /// candidate. If no leader is known and all known servers have been tried, a new round begins before the candidates
  /// are chosen.
  public mutating func nextServer(after last: ServerID?) -> ServerID? {
    return hole("6.10", members.min())
  }

  /// Records the members listed in a response, and adds them to the known servers.
  ///
  /// Responses can arrive out of order, so a configuration older than `membersIndex` is ignored. So is an empty list,
  /// which comes from a server that has not joined a cluster yet.
  public mutating func update(members servers: ServerSet, asOf index: Index) {
    hole("6.11")
  }

  /// Records that `server` responded as the leader, and starts a new round.
  public mutating func foundLeader(_ server: ServerID) {
    leader = server
    tried = []
  }

  /// Records that `server` responded "not leader", with an optional hint about who the leader is.
  ///
  /// `server` counts as tried, and the previous leader is forgotten. The hinted server becomes the presumed leader and
  /// is added to the known servers, unless it has already been tried in this round.
  ///
  /// - Returns: Whether any known server is still untried in this round, in which case the client can retry
  ///   immediately.
  public mutating func redirected(by server: ServerID, to hint: ServerID?) -> Bool {
    return hole("6.12", false)
  }

  /// Records that `server` did not respond in time. It counts as tried in this round, and the leader is forgotten.
  public mutating func timedOut(_ server: ServerID) {
    hole("6.13")
  }
}
