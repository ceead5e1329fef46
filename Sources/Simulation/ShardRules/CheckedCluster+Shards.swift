import Checkers
import ShardProtocol
import Simulator
import Vocabulary

extension CheckedCluster {
  /// Creates a sharded store, and checks `ShardRules` as well as Raft's rules in each group. All servers are initially
  /// down, and no group has joined.
  ///
  /// - Parameter sizes: the number of servers in the directory, in group 1, in group 2 and so on.
  public init(
    shardGroups sizes: [Int], wording: Wording, settings: Settings = Settings(), link: Link = Link(), seed: UInt64,
    trace: Trace? = nil
  ) {
    var groups: [RaftGroup] = []
    var all: ServerSet = []
    for size in sizes {
      let servers = ServerSet(first: all.count + size).subtracting(all)
      groups.append(RaftGroup(servers, name: groups.isEmpty ? "Directory" : "Group \(groups.count)"))
      all.formUnion(servers)
    }
    self.init(
      groups: groups, rules: [RuleGroup(ShardRules(groups: groups.map { $0.servers }), for: all)], wording: wording,
      settings: settings, link: link, seed: seed, trace: trace)
    simulation.details = { $0.shardDetails }
    simulation.marks = { [groups] server, id, _ in
      server.shardMarks(inGroup: groups.firstIndex { $0.servers.contains(id) } ?? 0)
    }
  }

  /// The data groups of a sharded store, whether or not they have joined. Group 1 comes first.
  public var shardGroups: [ShardGroup] {
    groups.indices.dropFirst().map { ShardGroup($0, servers: groups[$0].servers) }
  }
}

extension RaftServer {
  /// Returns what this server's state machine answers to a read-only request, or nil if it does not. A server is a
  /// value, so a stale read from a copy of it does not affect the run.
  public func peek(_ request: ShardRequest) -> ShardReply? {
    var copy = self
    let read = Request(number: .max, .command(request.bytes, in: .zero), consistency: .stale)
    for case .respond(let response, _) in copy.receive(read, from: 1) where response.number == .max {
      if case .done(let bytes) = response.answer { return ShardReply(bytes: bytes) }
    }
    return nil
  }
}
