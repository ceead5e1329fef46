import Console
import LessonPlaygrounds
import ServerTable
import Simulator
import TerminalPlayer
import Vocabulary

/// A still picture of a show, from top to bottom: the time, the scene, the servers, the clients, the messages in
/// flight, the latest notes, and what the keys do.
struct Frame {
  let show: Demo
  let pace: Pace
  let size: Size

  var stage: DemoCluster { show.stage }
  var cluster: any AnyPlayground { stage.cluster }
  /// The servers that have a line.
  let servers: ServerSet
  /// Which of them can communicate.
  let sides: Sides

  /// A picture for a terminal of this size.
  init(of show: Demo, at pace: Pace, in size: Size = .least) {
    self.show = show
    self.pace = pace
    self.size = size
    servers = show.stage.shown
    sides = Sides(of: servers, in: show.stage.cluster.world.network)
  }

  /// The picture, which is never larger than the terminal.
  var lines: [Line] {
    let top = [title, sceneLine] + captionLines + [clusterRule] + table(of: cluster) + [rule]
    let bottom = cluster.clients.map { line(for: $0) } + [wire]
    let end = [pace.isPaused ? lastMoment : totals, keys]
    let drawn = max(size.lines, Size.least.lines)
    let all = top + bottom + noteLines(drawn - top.count - bottom.count - end.count) + end
    // On a terminal that is too small the middle is missing: the keys are needed.
    let shown = all.count <= size.lines ? all : Array(all.prefix(size.lines - 1)) + [keys]
    return shown.map { $0.cut(to: size.columns) }
  }

  /// The width of the lines.
  var width: Int { max(size.columns, Size.least.columns) }

  private func table(of cluster: some AnyPlayground) -> [Line] {
    ServerTable(
      of: cluster.cluster, servers, lastSeen: stage.lastSeen, newcomers: stage.cast.newcomers, columns: width
    ).lines
  }

  /// The leader's configuration; without a leader the latest one that was committed.
  private var clusterRule: Line {
    let known = cluster.leader.flatMap { cluster.status($0)?.configuration }
    let configuration = known ?? Configuration(voters: stage.members)
    var line = Line("── ", .faint)
    line.add("the cluster: ", .faint)
    line.add(configuration.words, configuration.isJoint ? .warning : .plain)
    line.add(" " + String(repeating: "─", count: max(0, width - line.width - 1)), .faint)
    return line
  }

  private var rule: Line { Line(String(repeating: "─", count: width), .faint) }

  private var title: Line {
    var line = Line(" Raft", .strong)
    line.add("  \(stage.cast.founders.count) servers, seed \(show.seed)", in: width - 51)
    line.add("\(cluster.now) ms", .strong, atRightOf: 17)
    line.add("speed \(pace.speed)", atRightOf: 18)
    line.add(
      show.isOver ? "over" : pace.isPaused ? "paused" : "playing", pace.isPaused ? .warning : .plain, atRightOf: 10)
    return line
  }

  private var sceneLine: Line {
    var line = Line(" \(show.place + 1)/\(show.scenes.count)  ", .faint)
    line.add(show.scene.title, .strong)
    line.add("  (\(show.scene.section))", .notice)
    return line
  }

  /// Always three lines, so that everything below keeps its place.
  private var captionLines: [Line] {
    let lines = show.caption.wrapped(to: width - 2).lines.map { Line(" " + $0) }
    return Array((lines + [Line(), Line(), Line()]).prefix(3))
  }

  /// The latest notes, after empty lines.
  private func noteLines(_ count: Int) -> [Line] {
    guard count > 0 else { return [] }
    let lines = stage.notes.filter { $0.kind != .scene }.suffix(count).map { note in
      var line = Line()
      line.add("\(note.time)", .faint, atRightOf: 11)
      line.add("  " + note.text, note.kind.look)
      return line
    }
    return lines + Array(repeating: Line(), count: count - lines.count)
  }

  private var totals: Line { Line(" " + Tally(of: cluster).words.joined(separator: "; "), .faint) }

  private var lastMoment: Line { Line(" now  \(show.lastMoment)".cut(to: width), .warning) }

  private var keys: Line {
    let digits = "1-\(min(9, servers.max()?.number ?? 1))"
    let call = cluster.clients.isEmpty ? "write" : "call"
    let pairs = [
      ("space", pace.isPaused ? "play" : "pause"), ("n", "step"), ("+-", "pace"), ("s", "next"), (digits, "crash"),
      ("c", cluster.isPartitioned ? "heal" : "cut"), ("w", "halt"), ("p", call), ("q", "end"),
    ]
    return Line(keys: pairs)
  }
}

extension Note.Kind {
  fileprivate var look: Look {
    switch self {
    case .scene, .log: .plain
    case .role: .good
    case .fault: .bad
    case .change: .notice
    case .call: .warning
    }
  }
}
