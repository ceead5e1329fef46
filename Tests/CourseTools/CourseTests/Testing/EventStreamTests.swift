import Console
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("From test events to verdicts", .deadline)
struct EventStreamTests {
  private let trap = Termination(kind: .trapped, reason: "trapped")

  /// The results from an event stream with these lines, if its process then trapped.
  private func results(_ lines: String...) throws -> [TestResult] {
    let stream = lines.map { $0 + "\n" }.joined()
    return TestResult.results(from: try EventStreamText(stream).events(), cause: trap)
  }

  // These helpers each return one line of the stream. `played` seeds were simulated, of which `failing` failed, and
  // `place` is where the test is declared.

  private func began(_ test: String) -> String {
    #"{"event":"began","test":"\#(test)","title":"a title","points":5,"section":"§5.2","place":"A.swift:1"}"#
  }
  private func ended(_ test: String) -> String { #"{"event":"ended","test":"\#(test)","seconds":0.25}"# }
  private func run(_ test: String, seed: Int) -> String {
    #"{"event":"run","test":"\#(test)","servers":3,"seed":\#(seed)}"#
  }
  private func failed(_ test: String) -> String {
    #"{"event":"failed","test":"\#(test)","servers":3,"seed":7,"property":"Election Safety","section":"§5.2","#
      + #""failing":2,"played":20,"holes":["1.10","1.9"],"headline":"two leaders","report":"one\ntwo","events":9}"#
  }

  @Test(
    "a crash after input that the test wrote breaks only a convention, until that input is over or the next run starts")
  func scriptedInput() throws {
    let input = #"{"event":"scriptedInput","test":"A/a","report":"The test used an unknown server."}"#
    let crashed = try results(began("A/a"), run("A/a", seed: 1), input)[0]
    #expect(crashed.violations == [.convention] && crashed.category == .convention && crashed.inconclusive == nil)
    for next in [#"{"event":"scriptedInput","test":"A/a"}"#, run("A/a", seed: 2)] {
      let laterCrash = try results(began("A/a"), run("A/a", seed: 1), input, next)[0]
      #expect(laterCrash.violations == [.progress] && laterCrash.inconclusive == .crash)
    }
  }

  @Test("a crash in a component test costs its points and counts as a broken rule, but does not cap the mark")
  func componentCrash() throws {
    let crashed = try results(began("A/a"))[0]
    #expect(crashed.violations == [.rule, .progress] && crashed.inconclusive == nil)
  }

  @Test("a test that starts and ends without a failure passes and earns its points")
  func passes() throws {
    let results = try results(began("A/a"), run("A/a", seed: 7), ended("A/a"))
    #expect(results.count == 1)
    #expect(results[0].passed)
    #expect(results[0].earned == 5)
    #expect(results[0].lastRun == Run(servers: 3, seed: 7))
    #expect(results[0].sizes == [3], "the cluster sizes")
  }

  @Test("a test's seed count is that of its largest case, or zero if it did not finish")
  func countsSeeds() throws {
    func simulated(_ seeds: Int) -> String { #"{"event":"played","test":"A/a","seeds":\#(seeds),"digest":"d"}"# }
    #expect(
      try results(began("A/a"), simulated(20), ended("A/a"), began("A/a"), simulated(5), ended("A/a"))[0].seeds == 20)
    #expect(try results(began("A/a"), run("A/a", seed: 7))[0].seeds == 0)
  }

  @Test("the progress line shows the running test and the total")
  func countsWhileRunning() {
    var counter = TestProcessMonitor.ProgressCounter(done: 3, of: 40)
    let lines = [began("A/a"), ended("A/a"), began("A/a"), ended("A/a"), began("A/b"), run("A/b", seed: 1)].map {
      $0[...]
    }
    #expect(counter.add(lines) == "test 5 of 40: a title")
    #expect(counter.add([run("A/b", seed: 2)[...]]) == nil)
    #expect(counter.add([began("A/c")[...]]) == "test 6 of 40: a title")
  }

  @Test(
    "out-of-range numbers are rejected, because the code under test may have written them",
    arguments: [
      #"{"event":"ended","test":"A/a","seconds":1.7e308}"#, #"{"event":"ended","test":"A/a","seconds":-1}"#,
      #"{"event":"played","test":"A/a","seeds":9223372036854775807,"digest":"d"}"#,
      #"{"event":"run","test":"A/a","servers":-1,"seed":1}"#,
      #"{"event":"began","test":"A/a","title":"","points":2000000000,"section":"","place":""}"#,
      #"{"event":"failed","test":"A/a","servers":3,"seed":7,"property":"","section":"","failing":2000000000,"#
        + #""played":1,"holes":[],"headline":"","report":"","events":0}"#,
    ])
  func refusesNumbers(line: String) {
    #expect(throws: DecodingError.self) { try SuiteEvent(line: line) }
  }

  @Test("a test with several cases fails if any of them fails")
  func joinsCases() throws {
    let results = try results(
      began("A/a"), ended("A/a"), began("A/a"), failed("A/a"), ended("A/a"), began("A/a"), ended("A/a"))
    #expect(results.map(\.test) == ["A/a"])
    #expect(results[0].seconds == 0.75)
    #expect(results[0].earned == 0)
    #expect(results[0].points == 5)
    #expect(results[0].failures.map(\.headline) == ["two leaders"])
    #expect(results[0].failures[0].run == Run(servers: 3, seed: 7))
    #expect(results[0].failures[0].failing == 2)
    #expect(results[0].failures[0].seedCount == 20)
  }

  @Test("a test that started but did not end is blamed for the crash")
  func blamesUnfinishedTest() throws {
    let results = try results(
      began("A/a"), ended("A/a"), began("A/b"), ended("A/b"), began("A/b"), run("A/b", seed: 8), run("A/b", seed: 9))
    #expect(results.map(\.passed) == [true, false])
    #expect(results[1].termination == trap)
    #expect(results[1].lastRun == Run(servers: 3, seed: 9))
  }

  @Test("the watchdog's reason takes precedence over the inferred one")
  func prefersWatchdogReason() throws {
    for kind in [Termination.Kind.timedOut, .memory, .exited] {
      // The watchdog inside the test process writes this event before it ends the process.
      let stopped = #"{"event":"stopped","kind":"\#(kind.rawValue)","test":"A/a","why":"did what it did"}"#
      #expect(try results(began("A/a"), stopped)[0].termination == Termination(kind: kind, reason: "did what it did"))
    }
  }

  @Test("a run with zero servers means that the test calls the student's code directly")
  func directCalls() throws {
    let directCall = #"{"event":"run","test":"A/a","servers":0,"seed":0}"#
    #expect(try results(began("A/a"), directCall)[0].lastRun == nil)
  }

  @Test("a truncated last line is ignored, and any other invalid line is an error")
  func truncatedAndInvalidLines() throws {
    let truncatedStream = began("A/a") + "\n" + #"{"event":"run","te"#
    #expect(try EventStreamText(truncatedStream).events().count == 1)
    #expect(throws: CommandError.self) { try EventStreamText("{}\n" + self.began("A/a") + "\n").events() }
    #expect(try EventStreamText("").events() == [])
  }

  @Test(
    "the cause of a crash is parsed from the process's output",
    arguments: [
      ("exited with unexpected signal code 4", "trapped: signal 4"),
      (
        "A.swift:3: Fatal error: Index out of range\nexited with unexpected signal code 4",
        "trapped: Index out of range, A.swift:3"
      ),
      (
        "Swift/ArrayBuffer.swift:692: Fatal error: Index out of range\nexited with unexpected signal code 4",
        "trapped: Index out of range"
      ),
      ("exited with unexpected signal code 11", "infinite recursion"),
      ("nothing unusual", "called exit"),
    ])
  func parsesCrashCause(output: String, expectedCause: String) {
    let process = TestProcessResult(events: [], exitStatus: .exited(1), output: output)
    let cause = process.cause?.reason ?? ""
    #expect(cause.contains(expectedCause), "\(cause)")
  }

  @Test("a process that `lab` killed reports the exceeded limit")
  func reportsExceededLimit() {
    let unresponsive = TestProcessResult(
      events: [], exitStatus: .signalled(9), output: "", killReason: .unresponsive(seconds: 70))
    let outOfMemory = TestProcessResult(
      events: [], exitStatus: .signalled(9), output: "", killReason: .memory(mebibytes: 5))
    #expect(unresponsive.cause?.kind == .timedOut)
    #expect(outOfMemory.cause?.reason == "used more than 5 MiB of memory")
  }

  @Test("test names are matched exactly, even if they contain regular expression syntax")
  func escapesNames() throws {
    let exactPattern = try Regex(TestPattern.exactly(["A/is+b", "B/c"], in: "ALab"))
    #expect("ALab.A/is+b(servers:)".contains(exactPattern))
    #expect("ALab.A/is+b()".contains(exactPattern))
    #expect("ALab.B/c()".contains(exactPattern))
    #expect(!"ALab.A/is+better()".contains(exactPattern))
    #expect(!"ALab.A/iisb()".contains(exactPattern))
    let suitePattern = try Regex(TestPattern.named("First", in: "ALab"))
    #expect("ALab.First/a()".contains(suitePattern))
    #expect(!"ALab.FirstLeader/a()".contains(suitePattern))
  }
}
