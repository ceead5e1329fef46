import Simulator
import Vocabulary

/// A Raft group, and the rules that have seen its events.
struct CheckedGroup: Sendable {
  let group: RaftGroup
  var rules: RaftRules
}

/// Raft groups. Terms, leaders and log positions mean something only within one group.
extension CheckedCluster {
  /// The Raft groups. There is none if the servers implement another protocol.
  public var groups: [RaftGroup] { raft.map { $0.group } }

  /// Returns a server's Raft group, if it has one.
  public func group(of id: ServerID) -> RaftGroup? { groupIndex(of: id).map { raft[$0].group } }

  /// Returns every entry that a Raft group has committed so far, starting at index 1.
  ///
  /// - Parameter group: any servers of the group.
  /// - Precondition: The servers do not belong to several groups.
  public func committed(in group: ServerSet) -> [Entry] {
    precondition(split(group).count <= 1, "the servers belong to several Raft groups")
    return raft.first { $0.group.servers.overlaps(group) }?.rules.committed ?? []
  }

  /// Returns the running leader with the highest term in a Raft group, or nil if there is none.
  ///
  /// - Parameter group: any servers of the group. The leader need not be one of them. If they belong to several groups,
  ///   the first of those is meant.
  public func leader(in group: ServerSet) -> ServerID? {
    highestLeader(among: raft.first { $0.group.servers.overlaps(group) }?.group.servers ?? servers)
  }

  /// The leader of each Raft group that has one.
  public var leaders: [ServerID] { split(servers).compactMap { leader(in: $0) } }

  /// Divides servers by their Raft groups. If groups overlap, a server belongs to the first one.
  func split(_ servers: ServerSet) -> [ServerSet] {
    guard raft.count > 1 else { return [servers] }
    return raft.indices.map { index in ServerSet(servers.filter { groupIndex(of: $0) == index }) }.filter {
      !$0.isEmpty
    }
  }

  /// Throws if a method that concerns one log is given the servers of several groups.
  func requireOneGroup(_ servers: ServerSet, for method: String) throws(Violation) {
    try require(
      split(servers).count <= 1, .progress(.coverage),
      "Expected the servers of one Raft group in the call to \(method), but \(servers) belong to several.",
      advice: "Pass one group's servers as `by:`.")
  }

  func highestLeader(among servers: ServerSet) -> ServerID? {
    servers.filter { status($0)?.isLeader == true }.max { term(of: $0) < term(of: $1) }
  }

  func groupIndex(of id: ServerID) -> Int? { raft.firstIndex { $0.group.servers.contains(id) } }

  func term(of id: ServerID) -> Term { status(id)?.term ?? .zero }
}

extension ServerSet {
  fileprivate func overlaps(_ other: ServerSet) -> Bool { !intersection(other).isEmpty }
}
