/// The metrics of a process and its servers, in the Prometheus text format.
struct Metrics {
  /// A metric's help text and its samples.
  private struct Family {
    let help: String
    var lines: [String] = []
  }

  private var families: [String: Family] = [:]

  /// Collects the metrics from the status of each group's server.
  init(of servers: [NodeStatus]) {
    for field in servers.first?.process ?? [] { add(field, servers[0].labels(["cluster", "server"])) }
    for server in servers {
      let labels = server.labels(["cluster", "server", "group"])
      let isLeader = server.fields.contains { $0.name == "role" && $0.value.text == "leader" }
      add(.number("is_leader", "Whether the server is the leader", isLeader ? 1 : 0), labels)
      for field in server.fields where field.name != "group" { add(field, labels) }
      let texts = server.fields.filter { if case .text = $0.value { true } else { false } }.map(\.name)
      add(.number("info", "Non-numeric status fields, as labels", 1), server.labels(texts + ["group"]))
      for follower in server.followers {
        let index = follower.matchIndex
        add(
          .number("match_index", "Highest index known to be replicated on a follower", index),
          labels + ",follower=\"\(follower.id)\"")
      }
    }
  }

  private mutating func add(_ field: NodeStatus.Field, _ labels: String) {
    guard case .number(let value) = field.value else { return }
    families[field.name, default: Family(help: field.help)].lines.append("{\(labels)} \(value)\n")
  }

  /// The response body: the samples, grouped by metric, each group preceded by its help text.
  var text: String {
    families.sorted { $0.key < $1.key }.map { name, family in
      "# HELP raft_\(name) \(family.help).\n# TYPE raft_\(name) gauge\n"
        + family.lines.map { "raft_\(name)\($0)" }.joined()
    }.joined()
  }
}

extension NodeStatus {
  fileprivate func labels(_ names: [String]) -> String {
    fields.filter { names.contains($0.name) }.map { "\($0.name)=\"\($0.value.text.labelEscaped)\"" }.joined(
      separator: ",")
  }
}
