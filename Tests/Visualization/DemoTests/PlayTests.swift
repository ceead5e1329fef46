import Checkers
import CourseTestSupport
import KeyValue
import Linearizability
import Simulator
import StoreHistory
import TestTraits
import Testing
import Vocabulary

@testable import TerminalPlayer
@testable import demo

@Suite("Running the demo", .deadline)
struct PlayTests {
  private func lines(of options: Options) throws -> (text: String, isGood: Bool) {
    let printed = CapturedOutput()
    let isGood = try DemoRunner(options, on: printed.terminal).run(as: .plain)
    return (printed.results, isGood)
  }

  @Test("the output is determined by the seed and ends with the verdict")
  func repeats() throws {
    var options = Options()
    let (first, isGood) = try lines(of: options)
    #expect(try first == lines(of: options).text)
    #expect(isGood)
    #expect(first.contains(/\nlinearizable: one sequential order of the \d+ calls explains every result\n$/))
    let widths: [Int] = first.split(separator: "\n").map { (line: Substring) in line.count }
    #expect(widths.dropFirst().allSatisfy { $0 <= 80 })
    options.seed = 2
    #expect(try first != lines(of: options).text)
  }

  @Test("each scenario injects its faults and passes", arguments: zip(DemoScript.allCases, [5, 3, 4, 6, 7]))
  func stories(story: DemoScript, servers: Int) throws {
    var demo = try Demo(story, servers: servers, seed: 11)
    try demo.skip(until: \.isFinished)
    let coverage = demo.demoCluster.cluster.coverage
    let all = story == .all
    #expect(Verdict(on: demo.demoCluster.cluster).passed)
    #expect(demo.demoCluster.cluster.calls.count > 20)
    #expect((coverage[.crash] > 0) == (story != .partition))
    #expect((coverage[.partition] > 0) == (all || story == .partition))
    #expect((coverage[.committedConfiguration] > 1) == (all || story == .change))
    #expect(coverage[.installedSnapshot] > 0 || story != .change)
    #expect((coverage[.duplicateMessage] > 0) == (all || story == .storm))
    #expect(coverage[.electedLeader] > 1)
    let long = demo.demoCluster.notes.filter { $0.text.count > Size.standard.columns - 13 }
    #expect(long.map(\.text) == [])
  }

  @Test("the run does not depend on the frame rate")
  func slices() throws {
    var (whole, sliced) = (try Demo(.crash, servers: 3, seed: 5), try Demo(.crash, servers: 3, seed: 5))
    try whole.skip(until: \.isFinished)
    var random = Random(seed: 1)
    var limit = LoopLimit(100_000)
    while !sliced.isFinished {
      try limit.check()
      try sliced.play(for: .microseconds(random.number(in: 1...9000)))
    }
    #expect(whole.demoCluster.notes == sliced.demoCluster.notes)
    #expect(whole.demoCluster.cluster.coverage == sliced.demoCluster.cluster.coverage)
  }

  @Test("a step advances one event, and a skip advances to the next scene")
  func steps() throws {
    var demo = try Demo(.crash, servers: 3, seed: 5)
    try demo.step()
    #expect(demo.demoCluster.cluster.coverage.events == 4)
    #expect(demo.lastEvent.contains("election timer"))
    try demo.skip()
    #expect(demo.sceneIndex == 1)
    let first = demo.demoCluster.cluster.coverage.events
    try demo.step()
    #expect(demo.demoCluster.cluster.coverage.events == first + 1)
  }

  @Test("a scene that never ends fails the demo")
  func endless() throws {
    let scene = Scene("Nothing", "§0", for: .milliseconds(10), until: { _ in false }) { _ in "Nothing happens." }
    var demo = try Demo([scene], of: 6, servers: 3, seed: 1)
    let violation = try #require(throws: Violation.self) { try demo.play(for: .seconds(60)) }
    #expect(violation.explanation.contains("Nothing"))
    #expect(demo.demoCluster.cluster.now == .start + Scene.timeout)
  }

  @Test("a violation is reported with the command that reproduces it")
  func broken() throws {
    let printed = CapturedOutput()
    var options = try Options(parsing: ["--seed", "7", "--story", "crash"])
    options.source = " --mine"
    try DemoRunner(options, on: printed.terminal).report(Violation(.oneVote, "S1 votes twice."))
    #expect(printed.results.contains("One vote per term (§5.2, Figure 2) is violated."))
    #expect(printed.results.contains("S1 votes twice."))
    #expect(printed.results.contains("swift run lab demo --story crash --servers 5 --seed 7 --mine"))
  }

  @Test("events are printed in chronological order", arguments: 1...6)
  func order(seed: UInt64) throws {
    var demo = try Demo(.storm, servers: 5, seed: seed)
    try demo.skip(until: \.isFinished)
    let times = demo.demoCluster.notes.map(\.time)
    #expect(zip(times, times.dropFirst()).allSatisfy { $0 <= $1 })
  }

  @Test("a value that was never written is detected, even if the values are not text")
  func bytes() {
    var history = History<KeyValueModel>()
    for (command, result) in [
      (StoreCommand.put("x", [0x80]), StoreResult.done), (.get("x"), .value([0x81])),
    ] {
      let call = history.call(KeyValueModel.Input(command.bytes), by: 1)
      history.finish(call, with: KeyValueModel.Output(result.bytes))
    }
    #expect(!Verdict(LinearizabilityChecker(KeyValueModel()).check(history), history).passed)
  }

  @Test("non-linearizable calls are shown")
  func wrongOrder() {
    var history = History<KeyValueModel>()
    for (input, output) in [
      (KeyValueModel.Input.put("x", "1"), KeyValueModel.Output.done), (.get("x"), .value("2")),
    ] {
      let call = history.call(input, by: 1)
      history.finish(call, with: output)
    }
    let verdict = Verdict(LinearizabilityChecker(KeyValueModel()).check(history), history)
    #expect(!verdict.passed)
    #expect(verdict.text.hasPrefix("not linearizable: C1's get x"))
    #expect(verdict.text.contains("✗"))
  }
}
