import Checkers
import Console
import ServerTable
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import TerminalPlayer
@testable import demo

/// A `Frame` is one screenful of the demo, and a `Pace` is the playback speed and whether it is paused.
@Suite("The demo's display", .deadline)
struct FrameTests {
  @Test(
    "every scene fits a small terminal, and shows each server's role, term and commit index",
    arguments: TestSize.choose(quick: [7], full: [3, 5, 7]))
  func fits(servers: Int) throws {
    var demo = try Demo(.all, servers: servers, seed: 4)
    var visitedScenes: Set<Int> = []
    var limit = LoopLimit(10_000)
    while !demo.isFinished {
      try limit.check()
      visitedScenes.insert(demo.sceneIndex)
      let frame = Frame(of: demo, at: Pace(isPaused: demo.sceneIndex % 2 == 0))
      let lines = frame.lines
      expectFits(lines, .standard)
      #expect(demo.caption.wrapped(to: 78).lines.count <= 3, "a caption must fit in three lines")
      for id in frame.servers { expectShows(id, frame) }
      let names = demo.demoCluster.cluster.clients.map(\.description) + frame.servers.map(\.description)
      #expect(names.allSatisfy { name in lines.contains { $0.text.hasPrefix(" " + name) } })
      try demo.play(for: .milliseconds(120))
    }
    #expect(visitedScenes.count == demo.scenes.count)
  }

  private func expectFits(_ lines: [Line], _ size: Size) {
    #expect(lines.count == size.lines)
    let invalidLines = lines.filter {
      $0.width != $0.text.count || $0.width > size.columns || !$0.text.allSatisfy(\.isTerminalSafe)
    }
    #expect(invalidLines.isEmpty)
  }

  /// A server's row in the table, which follows the header with the log's legend.
  private func line(of id: ServerID, in frame: Frame) -> String {
    let table = frame.lines.map(\.text).drop { !$0.contains("committed  # compacted") }
    return table.first { $0.hasPrefix(" \(id)") } ?? ""
  }

  private func expectShows(_ id: ServerID, _ frame: Frame) {
    let fields = line(of: id, in: frame).split(separator: " ").map(String.init)
    let status = frame.cluster.status(id)
    #expect(fields.first?.hasPrefix("\(id)") == true)
    #expect(fields.last == status.map { "\($0.commitIndex)" } ?? "-")
    #expect(fields.contains { ["leader", "candidate", "follower", "joining", "removed", "down"].contains($0) })
    #expect((fields.contains("leader")) == (status?.isLeader == true))
    #expect(fields.contains("down") == (status == nil))
    if let status { #expect(fields.contains("\(status.term)") && fields.contains("\(status.last)")) }
  }

  private func partitionDemo(at time: Duration) throws -> Demo {
    var demo = try Demo(.partition, servers: 5, seed: 4)
    try demo.play(for: time)
    return demo
  }

  @Test(
    "the display fits other terminal sizes",
    arguments: [(120, 40), (80, 30), (200, 24), (40, 24), (79, 23), (20, 5), (1, 1)])
  func sizes(columns: Int, lines: Int) throws {
    let size = Size(columns: columns, lines: lines)
    let frame = Frame(of: try partitionDemo(at: .milliseconds(1500)), at: Pace(), in: size)
    expectFits(frame.lines, size)
    #expect(frame.lines.last?.text.hasPrefix(" ") == true)
  }

  @Test("during a partition, each server and client is marked with its side")
  func sides() throws {
    let demo = try partitionDemo(at: .milliseconds(1700))
    let frame = Frame(of: demo, at: Pace())
    #expect(demo.scene.title == "The network is partitioned")
    // A row's fourth character is the letter of its side, as in " S1a".
    let sideLabels = frame.servers.map { line(of: $0, in: frame).prefix(4).suffix(1) }
    #expect(sideLabels.count { $0 == "a" } == 2 || sideLabels.count { $0 == "b" } == 2)
    #expect(sideLabels.allSatisfy { $0 == "a" || $0 == "b" })
    #expect(
      frame.line(for: 1 as ClientID).text.prefix(4).last != frame.line(for: 4 as ClientID).text.prefix(4).last)
  }

  @Test("with colors disabled, the output contains no color escape sequences")
  func withoutColors() throws {
    let lines = Frame(of: try partitionDemo(at: .milliseconds(900)), at: Pace()).lines
    var plainScreen = Screen(hasColours: false)
    var coloredScreen = Screen(hasColours: true)
    let plainText = plainScreen.update(to: lines, in: .standard)
    #expect(plainText.replacing(/\u{1B}\[[0-9;]*[HJK]/, with: "").allSatisfy { $0.isTerminalSafe })
    let coloredText = coloredScreen.update(to: lines, in: .standard)
    #expect(coloredText.contains("\u{1B}[1;32m"))
    #expect(coloredText.replacing(/\u{1B}\[[0-9;]*m/, with: "") == plainText)
  }

  @Test("only changed lines are redrawn, unless the terminal was resized")
  func differences() {
    var screen = Screen(hasColours: false)
    let lines = [Line("one"), Line("two"), Line("12345")]
    let size = Size(columns: 5, lines: 3)
    #expect(
      screen.update(to: lines, in: size)
        == "\u{1B}[H\u{1B}[2J\u{1B}[1;1Hone\u{1B}[K\u{1B}[2;1Htwo\u{1B}[K\u{1B}[3;1H12345")
    #expect(screen.update(to: lines, in: size) == "")
    #expect(screen.update(to: [lines[0], Line("2"), lines[2]], in: size) == "\u{1B}[2;1H2\u{1B}[K")
    #expect(screen.update(to: [lines[0]], in: size) == "\u{1B}[2;1H\u{1B}[J")
    #expect(screen.update(to: [lines[0]], in: .standard) == "\u{1B}[H\u{1B}[2J\u{1B}[1;1Hone\u{1B}[K")
  }

  @Test(
    "a server's drawn log shows terms, the commit index and compacted entries",
    arguments: [
      ([1, 1, 2, 2], 0, 3, "1 1 2│2     "), ([1, 1, 2, 2], 2, 4, "# # 2 2│    "), ([], 0, 0, "            "),
      ([1, 1, 2, 2, 3, 3, 3, 12], 0, 8, "2 2 3 3 3 2│"), ([1, 1], 0, 2, "1 1│        "),
    ])
  func drawsLog(terms: [UInt64], base: Int, commit: Int, text: String) {
    let strip = LogStrip(cells: 6, end: terms.count)
    let log = terms.map { Entry(term: Term($0), .noop) }
    #expect(strip.line(of: log, base: Index(UInt64(base)), commitIndex: Index(UInt64(commit))).text == text)
  }

  @Test("a log that ends before the visible range is marked")
  func shortLog() {
    let log = [Entry(term: 1, .noop)]
    #expect(LogStrip(cells: 3, end: 10).line(of: log, base: .zero, commitIndex: nil).text == "<     ")
  }
}
