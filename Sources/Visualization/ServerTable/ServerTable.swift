// The ServerTable module draws the state of a simulated cluster for the terminal. The demo and the interactive replay
// both use it.
//
// `ServerTable` reads a `CheckedCluster` and produces one styled `Line` per server. `LogStrip` draws the end of each
// server's log, and `PartitionSides` determines which servers can communicate during a partition. The module performs
// no I/O. Start with `ServerTable` below.

import Checkers
import Console
import Simulator
import Vocabulary

/// A table with one row per server: its role, term, timer and last log entries.
package struct ServerTable<Server: RaftServer> {
  private let cluster: CheckedCluster<Server>
  private let servers: ServerSet
  private let sides: PartitionSides
  private let lastSeen: [ServerView?]
  private let newcomers: ServerSet
  private let columns: Int

  /// Creates a table that is `columns` wide, for the given servers or all of them. `lastSeen` supplies the state of
  /// servers that are down, and `newcomers` are the servers that started without a configuration.
  package init(
    of cluster: CheckedCluster<Server>, _ servers: ServerSet? = nil, lastSeen: [ServerView?] = [],
    newcomers: ServerSet? = nil, columns: Int
  ) {
    self.cluster = cluster
    self.lastSeen = lastSeen
    self.columns = columns
    self.servers = servers ?? cluster.servers
    self.newcomers = newcomers ?? cluster.groups.reduce(cluster.servers) { $0.subtracting($1.configuration.voters) }
    sides = PartitionSides(of: self.servers, in: cluster.simulation.world.network)
  }

  /// A header and the servers' rows, under a title for each Raft group if there are several.
  package var lines: [Line] {
    guard cluster.groups.count > 1 else { return block(of: servers) }
    return cluster.groups.flatMap {
      [Line(" \($0.name)", .bold).truncated(to: columns)] + block(of: servers.intersection($0.servers))
    }
  }
}

// Each column is wide enough for its largest value in any demo.
private enum Width {
  static let name = 5
  static let role = 13
  static let term = 4
  static let timer = 8
  static let base = 8
  static let last = 7
  static let commit = 7
  static let withoutLog = name + role + term + timer + base + last + commit
}

extension ServerTable {
  private func block(of servers: ServerSet) -> [Line] {
    let end = servers.map { cluster.log($0).count }.max() ?? 0
    let strip = LogStrip(cells: (columns - Width.withoutLog) / 2, end: end)
    return [header(strip)] + servers.flatMap { [line(for: $0, strip)] + details(of: $0) }
  }

  /// The state that the lesson supplies, one line per field.
  private func details(of id: ServerID) -> [Line] {
    cluster.simulation.details(of: id).map { field in
      Line("".padded(to: Width.name) + "\(field.label): \(field.text)", .faint).truncated(to: columns)
    }
  }

  private func header(_ strip: LogStrip) -> Line {
    let presentation = cluster.wording.presentation
    let term = cluster.wording.termName
    var line = Line()
    line.add("", in: Width.name)
    line.add("role", .faint, in: Width.role + Width.term - term.count)
    line.add(term, .faint)
    line.add("  timer", .faint, in: Width.timer)
    line.add("base ", .faint, rightAlignedIn: Width.base)
    line.add("log │ \(presentation?.text(for: .committed) ?? "committed")  # compacted", .faint, in: 2 * strip.cells)
    line.add("last", .faint, rightAlignedIn: Width.last)
    line.add(presentation?.text(for: .commitIndex) ?? "commit", .faint, rightAlignedIn: Width.commit)
    return line
  }

  /// A server's row. For a server that is down, it shows the state on disk.
  private func line(for id: ServerID, _ strip: LogStrip) -> Line {
    let status = cluster.status(id)
    let seen = status ?? (lastSeen.indices.contains(id.number - 1) ? lastSeen[id.number - 1] : nil)
    let (role, style) = role(of: id, status)
    var line = Line()
    line.add(" \(id)\(sides.label(of: id))", .bold, in: Width.name)
    line.add(role, style, in: Width.role)
    line.add(seen.map { "\($0.term)" } ?? "", status == nil ? .faint : .plain, rightAlignedIn: Width.term)
    line.add("  " + timer(of: id, status), status?.isLeader == true ? .good : .plain, in: Width.timer)
    let base = seen?.base ?? .origin
    line.add(base == .origin ? "" : "\(base) ", .faint, rightAlignedIn: Width.base)
    line += strip.line(of: cluster.log(id), base: base.index, commitIndex: status?.commitIndex)
    line.add(seen.map { "\($0.last)" } ?? "", status == nil ? .faint : .plain, rightAlignedIn: Width.last)
    line.add(status.map { "\($0.commitIndex)" } ?? "-", rightAlignedIn: Width.commit)
    return line
  }

  private func role(of id: ServerID, _ status: ServerView?) -> (String, TextStyle) {
    guard let status else { return ("down", .bad) }
    if let name = cluster.wording.names?.server { return (name, .plain) }
    let voters = (status.configuration ?? cluster.group(of: id)?.configuration)?.voters ?? cluster.servers
    switch status.role {
    case .leader: return ("leader", .good)
    case .candidate(let votes): return ("candidate \(votes.count)/\(voters.count)", .warning)
    case .follower where status.configuration?.learners.contains(id) == true: return ("learner", .notice)
    case .follower where !voters.contains(id): return (newcomers.contains(id) ? "joining" : "removed", .notice)
    case .follower(let leader): return (leader.map { "follower \($0)" } ?? "follower", .plain)
    }
  }

  /// A bar for the time left on the election timer, or on a leader's heartbeat timer.
  private func timer(of id: ServerID, _ status: ServerView?) -> String {
    guard let status else { return "" }
    let settings = cluster.simulation.settings.election
    let maxDuration = status.isLeader ? settings.heartbeatInterval : settings.timeout.upperBound
    let deadline = cluster.simulation.world.deadline(of: status.isLeader ? .heartbeat : .election, at: id)
    guard let remaining = deadline?.duration(since: cluster.now), remaining > .zero else { return "" }
    return String(
      repeating: status.isLeader ? "*" : "=", count: min(6, Int((remaining / maxDuration * 6).rounded(.up))))
  }
}
