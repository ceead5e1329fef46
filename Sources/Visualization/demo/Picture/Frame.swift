import Console
import LessonPlaygrounds
import ServerTable
import Simulator
import TerminalPlayer
import Vocabulary

/// One screen of the demo. From top to bottom it shows the time, the scene, the servers, the clients, the messages in
/// flight, the latest notes and the key bar.
struct Frame {
  let demo: Demo
  let pace: Pace
  let size: Size

  var demoCluster: DemoCluster { demo.demoCluster }
  var cluster: any AnyPlayground { demoCluster.cluster }
  /// The servers that have a row.
  let servers: ServerSet
  /// The sides of the network partition, if there is one.
  let sides: PartitionSides

  /// Creates a frame for a terminal of the given size.
  init(of demo: Demo, at pace: Pace, in size: Size = .standard) {
    self.demo = demo
    self.pace = pace
    self.size = size
    servers = demo.demoCluster.visibleServers
    sides = PartitionSides(of: servers, in: demo.demoCluster.cluster.world.network)
  }

  /// The frame's lines, cropped to the terminal.
  var lines: [Line] {
    let top = [title, sceneLine] + captionLines + [configurationDivider] + table(of: cluster) + [divider]
    let bottom = cluster.clients.map { line(for: $0) } + [inFlightLine]
    let end = [pace.isPaused ? lastEvent : totals, keys]
    let height = max(size.lines, Size.standard.lines)
    let all = top + bottom + noteLines(height - top.count - bottom.count - end.count) + end
    // If the terminal is too short, drop the lines above the key bar so that it stays visible.
    let shown = all.count <= size.lines ? all : Array(all.prefix(size.lines - 1)) + [keys]
    return shown.map { $0.truncated(to: size.columns) }
  }

  /// The width of the lines.
  var width: Int { max(size.columns, Size.standard.columns) }

  private func table(of cluster: some AnyPlayground) -> [Line] {
    ServerTable(
      of: cluster.cluster, servers, lastSeen: demoCluster.lastSeen, newcomers: demoCluster.servers.newcomers,
      columns: width
    ).lines
  }

  /// A divider that shows the leader's configuration or, without a leader, the latest committed one.
  private var configurationDivider: Line {
    let known = cluster.leader.flatMap { cluster.status($0)?.configuration }
    let configuration = known ?? Configuration(voters: demoCluster.members)
    var line = Line("── ", .faint)
    line.add("configuration: ", .faint)
    line.add(configuration.voterSummary, configuration.isJoint ? .warning : .plain)
    line.add(" " + String(repeating: "─", count: max(0, width - line.width - 1)), .faint)
    return line
  }

  private var divider: Line { Line(String(repeating: "─", count: width), .faint) }

  private var title: Line {
    var line = Line(" Raft", .bold)
    line.add("  \(demoCluster.servers.initialMembers.count) servers, seed \(demo.seed)", in: width - 51)
    line.add("\(cluster.now) ms", .bold, rightAlignedIn: 17)
    line.add("speed \(pace.speed)", rightAlignedIn: 18)
    let playbackState = pace.isPaused ? "paused" : "running"
    line.add(demo.isFinished ? "finished" : playbackState, pace.isPaused ? .warning : .plain, rightAlignedIn: 10)
    return line
  }

  private var sceneLine: Line {
    var line = Line(" \(demo.sceneIndex + 1)/\(demo.scenes.count)  ", .faint)
    line.add(demo.scene.title, .bold)
    line.add("  (\(demo.scene.section))", .notice)
    return line
  }

  /// The caption, padded to three lines so that the rows below it do not move.
  private var captionLines: [Line] {
    let lines = demo.caption.wrapped(to: width - 2).lines.map { Line(" " + $0) }
    return Array((lines + [Line(), Line(), Line()]).prefix(3))
  }

  /// The latest notes, padded with empty lines to `count`.
  private func noteLines(_ count: Int) -> [Line] {
    guard count > 0 else { return [] }
    let lines = demoCluster.notes.filter { $0.kind != .scene }.suffix(count).map { note in
      var line = Line()
      line.add("\(note.time)", .faint, rightAlignedIn: 11)
      line.add("  " + note.text, note.kind.style)
      return line
    }
    return lines + Array(repeating: Line(), count: count - lines.count)
  }

  private var totals: Line { Line(" " + RunStatistics(of: cluster).phrases.joined(separator: "; "), .faint) }

  private var lastEvent: Line { Line(" event  \(demo.lastEvent)".truncated(to: width), .warning) }

  private var keys: Line {
    let digits = "1-\(min(9, servers.max()?.number ?? 1))"
    let call = cluster.clients.isEmpty ? "send" : "call"
    // These labels fill an 80-column terminal.
    let pairs = [
      ("spc", pace.isPaused ? "play" : "pause"), ("n", "step"), ("+-", "speed"), ("s", "next"), (digits, "crash"),
      ("c", cluster.isPartitioned ? "heal" : "cut"), ("w", "stall"), ("p", call), ("q", "quit"),
    ]
    return Line(keys: pairs)
  }
}

extension Note.Kind {
  fileprivate var style: TextStyle {
    switch self {
    case .scene, .log: .plain
    case .role: .good
    case .fault: .bad
    case .change: .notice
    case .call: .warning
    }
  }
}
