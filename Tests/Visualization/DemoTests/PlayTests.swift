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
  private func plainOutput(of options: Options) throws -> (text: String, passed: Bool) {
    let output = CapturedOutput()
    let passed = try DemoRunner(options, on: output.terminal).run(as: .plain)
    return (output.standardOutput, passed)
  }

  @Test("the output is determined by the seed and ends with the verdict")
  func isDeterministic() throws {
    var options = Options()
    let (firstOutput, passed) = try plainOutput(of: options)
    #expect(try firstOutput == plainOutput(of: options).text)
    #expect(passed)
    #expect(firstOutput.contains(/\nlinearizable: one sequential order of the \d+ calls explains every result\n$/))
    let widths: [Int] = firstOutput.split(separator: "\n").map { (line: Substring) in line.count }
    #expect(widths.dropFirst().allSatisfy { $0 <= 80 })
    options.seed = 2
    #expect(try firstOutput != plainOutput(of: options).text)
  }

  /// `.change` is a membership change, and in `.storm` a leader crashes on an unreliable network.
  @Test("each scenario injects its faults and passes", arguments: zip(DemoScript.allCases, [5, 3, 4, 6, 7]))
  func scenarios(scenario: DemoScript, servers: Int) throws {
    var demo = try Demo(scenario, servers: servers, seed: 11)
    try demo.skip(until: \.isFinished)
    // `coverage` counts the events of each kind.
    let coverage = demo.demoCluster.cluster.coverage
    let isFullDemo = scenario == .all
    #expect(Verdict(on: demo.demoCluster.cluster).passed)
    #expect(demo.demoCluster.cluster.calls.count > 20)
    #expect((coverage[.crash] > 0) == (scenario != .partition))
    #expect((coverage[.partition] > 0) == (isFullDemo || scenario == .partition))
    #expect((coverage[.committedConfiguration] > 1) == (isFullDemo || scenario == .change))
    #expect(coverage[.installedSnapshot] > 0 || scenario != .change)
    #expect((coverage[.duplicateMessage] > 0) == (isFullDemo || scenario == .storm))
    #expect(coverage[.electedLeader] > 1)
    // Each note is a line of the demo's output, whose first 13 columns show the time.
    let overlongNotes = demo.demoCluster.notes.filter { $0.text.count > Size.standard.columns - 13 }
    #expect(overlongNotes.map(\.text) == [])
  }

  @Test("the run does not depend on the frame rate")
  func frameRate() throws {
    var unpaced = try Demo(.crash, servers: 3, seed: 5)
    var paced = try Demo(.crash, servers: 3, seed: 5)
    try unpaced.skip(until: \.isFinished)
    var random = Random(seed: 1)
    var limit = LoopLimit(100_000)
    while !paced.isFinished {
      try limit.check()
      try paced.play(for: .microseconds(random.number(in: 1...9000)))
    }
    #expect(unpaced.demoCluster.notes == paced.demoCluster.notes)
    #expect(unpaced.demoCluster.cluster.coverage == paced.demoCluster.cluster.coverage)
  }

  @Test("a step advances one event, and a skip advances to the next scene")
  func steps() throws {
    var demo = try Demo(.crash, servers: 3, seed: 5)
    try demo.step()
    // Three servers have started, and one timer has expired.
    #expect(demo.demoCluster.cluster.coverage.events == 4)
    #expect(demo.lastEvent.contains("election timer"))
    try demo.skip()
    #expect(demo.sceneIndex == 1)
    let eventCount = demo.demoCluster.cluster.coverage.events
    try demo.step()
    #expect(demo.demoCluster.cluster.coverage.events == eventCount + 1)
  }

  @Test("a scene that never ends fails the demo")
  func endlessScene() throws {
    let scene = Scene("Nothing", "§0", for: .milliseconds(10), until: { _ in false }) { _ in "Nothing happens." }
    var demo = try Demo([scene], of: 6, servers: 3, seed: 1)
    let violation = try #require(throws: Violation.self) { try demo.play(for: .seconds(60)) }
    #expect(violation.explanation.contains("Nothing"))
    #expect(demo.demoCluster.cluster.now == .start + Scene.timeout)
  }

  @Test("a violation is reported with the command that reproduces it")
  func reportsViolation() throws {
    let output = CapturedOutput()
    var options = try Options(parsing: ["--seed", "7", "--story", "crash"])
    // The flag that selects the student's servers.
    options.source = " --mine"
    try DemoRunner(options, on: output.terminal).report(Violation(.oneVote, "S1 votes twice."))
    #expect(output.standardOutput.contains("One vote per term (§5.2, Figure 2) is violated."))
    #expect(output.standardOutput.contains("S1 votes twice."))
    #expect(output.standardOutput.contains("swift run lab demo --story crash --servers 5 --seed 7 --mine"))
  }

  @Test("events are printed in chronological order", arguments: 1...6)
  func order(seed: UInt64) throws {
    var demo = try Demo(.storm, servers: 5, seed: seed)
    try demo.skip(until: \.isFinished)
    let times = demo.demoCluster.notes.map(\.time)
    #expect(zip(times, times.dropFirst()).allSatisfy { $0 <= $1 })
  }

  @Test("a value that was never written is detected, even if the values are not text")
  func binaryValues() {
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
  func nonLinearizableCalls() {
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
