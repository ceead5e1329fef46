import Vocabulary

/// How a server is: what braft's `raft_stat` shows of it, for people and for programs.
struct NodeStatus: Sendable {
  /// A line of it. A value is a number, or text.
  struct Field: Sendable {
    let name: String
    let meaning: String
    let value: Value
  }

  enum Value: Sendable {
    case number(Int)
    case text(String)
  }

  /// What a leader knows of another server.
  struct Follower: Sendable {
    let id: ServerID
    let matchIndex: Int
  }

  /// What is about the server itself.
  let fields: [Field]
  /// What is about its process, and so the same for the servers of all groups.
  let process: [Field]
  let settings: [Field]
  let followers: [Follower]

  init(_ hosted: HostedServer<some ProcessServer>, of plan: NodePlan, process: [Field], settings: [Field]) {
    (self.process, self.settings) = (process, settings)
    let server = hosted.server
    let status = server.status
    let configuration = server.configuration
    let leader = status.isLeader ? plan.id : status.role.followed
    fields = [
      .text("cluster", "The cluster's name", plan.cluster), .text("server", "This server", plan.id),
      .number("group", "The group that the rest is about: there are \(plan.groups), from 0 on", hosted.group),
      .text("role", "Its role", status.role.word),
      .text("leader", "The leader that it knows", leader?.description ?? "none"),
      .number("term", "The latest term that it has seen", Int(clamping: status.term.number)),
      .text("configuration", "The voters, in groups that each need a majority", configuration),
      .text("learners", "Servers that receive the log and do not vote", configuration.learners),
      .number("configuration_index", "The index of that configuration", server.configurationIndex.place),
      .number("snapshot_index", "The last entry that the snapshot replaces", server.base.index.place),
      .number("snapshot_term", "The term of that entry", Int(clamping: server.base.term.number)),
      .text("snapshot_status", "Whether another thread is saving or loading one", hosted.snapshotStatus),
      .number("last_index", "The last entry of the log", status.last.index.place),
      .number("last_term", "The term of that entry", Int(clamping: status.last.term.number)),
      .number(
        "commit_index", "The last entry that is known to be committed; it is applied, too", status.commitIndex.place),
      .text("timers", "The timers that run", hosted.timers.keys.map(\.name).sorted().joined(separator: ", ")),
    ]
    followers = status.followers.map { Follower(id: $0.id, matchIndex: $0.matchIndex.place) }
  }

  /// How a process is.
  static func process(_ network: NodeNetwork, _ clients: RedisClients, _ registry: PeerRegistry) -> [Field] {
    let refusals = network.refusals + clients.refusals
    return [
      .text("identity", "The cluster's founders, and the numbers of their folders", registry.record.identity),
      .text("connected", "The servers to which there is a connection", network.connected),
      .number("clients", "The Redis clients that are connected to this server", clients.count),
      .number("client_backlog", "The bytes of replies that these have not taken yet", clients.backlog),
      .number("refused_connections", "Connections that were closed because what arrived made no sense", refusals),
      .number("evicted_clients", "Redis clients that were closed to stay within the memory limit", clients.evictions),
      .number("memory", "The most memory that the process has had so far, in bytes", ProcessUse.peakMemory),
      .number("descriptors", "Its open files and sockets", ProcessUse.descriptors),
    ]
  }

  /// Lines of names and values, as INFO has them.
  var text: String {
    let own = (fields + process).map { "\($0.name):\($0.value.text.printable)\r\n" }
    return "# Raft\r\n" + (own + followers.map { "match_index_\($0.id):\($0.matchIndex)\r\n" }).joined()
  }

  /// The settings as lines.
  var settingsText: String {
    settings.map { "\($0.name):\($0.value.text)".padding(to: 40) + "\($0.meaning)\r\n" }.joined()
  }

  /// A JSON object.
  var json: String {
    let own = (fields + process).map { "  \"\($0.name)\": \($0.value.json)" }
    let others = followers.map { "    \"\($0.id)\": \($0.matchIndex)" }.joined(separator: ",\n")
    let list = others.isEmpty ? "{}" : "{\n\(others)\n  }"
    return "{\n" + (own + ["  \"match_index\": \(list)"]).joined(separator: ",\n") + "\n}\n"
  }
}

extension NodeStatus.Field {
  static func number(_ name: String, _ meaning: String, _ value: Int) -> Self {
    Self(name: name, meaning: meaning, value: .number(value))
  }

  static func text(_ name: String, _ meaning: String, _ value: some CustomStringConvertible) -> Self {
    Self(name: name, meaning: meaning, value: .text("\(value)"))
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
    case .text(let text): "\"\(text.jsonEscaped)\""
    }
  }
}

extension Role {
  /// The role without whom it is about.
  fileprivate var word: String {
    switch self {
    case .follower: "follower"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }
}
