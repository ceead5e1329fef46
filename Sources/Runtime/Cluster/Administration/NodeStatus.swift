import Vocabulary

/// A server's status, for `INFO`, the status page and the metrics. It corresponds to braft's `raft_stat`.
struct NodeStatus: Sendable {
  /// A named value with a description.
  struct Field: Sendable {
    let name: String
    let help: String
    let value: Value
  }

  enum Value: Sendable {
    case number(Int)
    case text(String)
  }

  /// The leader's replication progress for a follower.
  struct Follower: Sendable {
    let id: ServerID
    let matchIndex: Int
  }

  /// The fields of this group's server.
  let fields: [Field]
  /// The fields of the process, which all groups share.
  let process: [Field]
  let settings: [Field]
  let followers: [Follower]

  init(
    _ hosted: HostedServer<some ProcessServer>, of nodeConfiguration: NodeConfiguration, process: [Field],
    settings: [Field]
  ) {
    self.process = process
    self.settings = settings
    let server = hosted.server
    let quarantine = hosted.quarantine
    let committed = hosted.committedLog.committed
    let status = server.status
    let configuration = server.configuration
    let divergent = hosted.divergentPeers
    let leader = status.isLeader ? nodeConfiguration.id : status.role.followed
    fields = [
      .text("cluster", "Cluster name", nodeConfiguration.cluster), .text("server", "Server ID", nodeConfiguration.id),
      .text("service", "Kind of service: key-value, typed or byte-level", nodeConfiguration.service.rawValue),
      .number("group", "Raft group shown here (0 to \(nodeConfiguration.groups - 1))", hosted.group),
      .number("lesson", "Lesson whose server is running", nodeConfiguration.lesson),
      .text("role", "Current role", status.role.name),
      .text("leader", "Current leader, if known", leader?.description ?? "none"),
      .number("term", "Current term", Int(clamping: status.term.number)),
      .text("configuration", "Voters; in a joint configuration, each set needs a majority", configuration),
      .text("learners", "Non-voting members that receive the log", configuration.learners),
      .number("configuration_index", "Log index of the current configuration", server.configurationIndex.intValue),
      .number("snapshot_index", "Index of the last entry in the snapshot", server.base.index.intValue),
      .number("snapshot_term", "Term of the last entry in the snapshot", Int(clamping: server.base.term.number)),
      .text("snapshot_status", "Background snapshot activity: idle, saving or loading", hosted.snapshots.status),
      .number("snapshot_failed", "Whether the latest snapshot was unusable", hosted.snapshots.failure == nil ? 0 : 1),
      .text("snapshot_failure", "Why that snapshot was unusable", hosted.snapshots.failure ?? ""),
      .number("full", "Shortage of memory or disk space, from 0 to 3", hosted.admission.shortage.level.rawValue),
      .number("diverged", "Whether a peer's state differed in the latest comparison", divergent.isEmpty ? 0 : 1),
      .text("divergent_peers", "Peers whose states differed", divergent),
      .number("last_index", "Index of the last log entry", status.last.index.intValue),
      .number("last_term", "Term of the last log entry", Int(clamping: status.last.term.number)),
      .number("commit_index", "Index of the last committed and applied entry", status.commitIndex.intValue),
      .number("known_commit_index", "Highest commit index, even before a restart", committed.index.intValue),
      .number("known_commit_term", "Term of the entry at that index", Int(clamping: committed.term.number)),
      .number("quarantined", "Whether a copied folder keeps the server out of elections", quarantine == nil ? 0 : 1),
      .text("quarantine_waits_for", "Servers needed to end the quarantine", quarantine?.awaited ?? []),
      .text("timers", "Armed timers", hosted.timers.keys.map(\.name).sorted().joined(separator: ", ")),
    ]
    followers = status.followers.map { Follower(id: $0.id, matchIndex: $0.matchIndex.intValue) }
  }

  /// The process-wide fields.
  static func process(of node: Node<some ProcessServer>) -> [Field] {
    let (network, clients, registry, groups) = (node.network, node.clients, node.registry, node.servers)
    let refusals = network.refusals + clients.refusals
    let counts = network.connected.compactMap { id in registry.groupCounts[id].map { (id, $0) } }
    let missing = counts.filter { $1 != groups.count }.map { "\($0) hosts \($1) groups, not \(groups.count)" }
    let differing = groups.dropFirst().compactMap { hosted in
      hosted.difference(from: groups[0]).map { "group \(hosted.group) \($0)" }
    }
    return [
      .text("identity", "Founding servers and their folder numbers", registry.record.identity),
      .text("founding_waits_for", "Founders needed for the first election", registry.record.identity.awaitedFounders),
      .text("differing_groups", "Groups that need attention", (missing + differing).joined(separator: "; ")),
      .text("differing_peers", "Peers with another number of groups", missing.joined(separator: "; ")),
      .text("connected", "Connected peers", network.connected),
      .number("clients", "Connected Redis clients", clients.count),
      .number("client_backlog", "Unsent replies to Redis clients, in bytes", clients.backlog),
      .number("refused_connections", "Connections closed because of invalid or rejected input", refusals),
      .number("evicted_clients", "Clients disconnected to enforce their memory limit", clients.memory.evictions),
      .number("memory", "Peak memory use of the process, in bytes", ResourceUsage.peakMemory),
      .number("descriptors", "Open file descriptors", ResourceUsage.descriptors),
    ]
  }

  /// The status as `name:value` lines, in the format of `INFO`.
  var text: String {
    let own = (fields + process).map { "\($0.name):\($0.value.text.printable)\r\n" }
    return "# Raft\r\n" + (own + followers.map { "match_index_\($0.id):\($0.matchIndex)\r\n" }).joined()
  }

  /// The settings with their descriptions, one per line.
  var settingsText: String {
    settings.map { "\($0.name):\($0.value.text)".padding(to: 40) + "\($0.help)\r\n" }.joined()
  }

  /// The status as a JSON object.
  var json: String {
    let own = (fields + process).map { "  \"\($0.name)\": \($0.value.json)" }
    let others = followers.map { "    \"\($0.id)\": \($0.matchIndex)" }.joined(separator: ",\n")
    let list = others.isEmpty ? "{}" : "{\n\(others)\n  }"
    return "{\n" + (own + ["  \"match_index\": \(list)"]).joined(separator: ",\n") + "\n}\n"
  }
}

extension HostedServer {
  /// What an operator would miss by reading only the status of the first group.
  fileprivate func difference(from first: HostedServer) -> String? {
    if currentConfiguration != first.currentConfiguration { return "has the configuration \(currentConfiguration)" }
    if !divergentPeers.isEmpty { return "has diverged" }
    if snapshots.failure != nil { return "has a failed snapshot" }
    return durable?.isLeader == true || durable?.role.followed != nil ? nil : "has no leader"
  }
}

extension NodeStatus.Field {
  static func number(_ name: String, _ help: String, _ value: Int) -> Self {
    Self(name: name, help: help, value: .number(value))
  }

  static func text(_ name: String, _ help: String, _ value: some CustomStringConvertible) -> Self {
    Self(name: name, help: help, value: .text("\(value)"))
  }
}

extension String {
  fileprivate func padding(to width: Int) -> String { self + String(repeating: " ", count: max(1, width - count)) }
}

extension NodeStatus.Value {
  var text: String {
    switch self {
    case .number(let number): "\(number)"
    case .text(let text): text
    }
  }

  fileprivate var json: String {
    switch self {
    case .number(let number): "\(number)"
    case .text(let text): text.jsonQuoted
    }
  }
}

extension Role {
  /// The name of the role, without the leader's ID.
  fileprivate var name: String {
    switch self {
    case .follower: "follower"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }
}
