import Console
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("From test events to verdicts", .deadline)
struct EventStreamTests {
  private let trap = Termination(kind: .trapped, words: "trapped")

  private func results(_ lines: String...) throws -> [TestResult] {
    let ledger = lines.map { $0 + "\n" }.joined()
    return TestResult.results(from: try EventStreamText(ledger).events(), cause: trap)
  }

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

  @Test("a crash after foreign input is a convention, until that input is over or the next run starts")
  func foreignInput() throws {
    let foreign = #"{"event":"foreignInput","test":"A/a","report":"The test used a stranger."}"#
    let crashed = try results(began("A/a"), run("A/a", seed: 1), foreign)[0]
    #expect(crashed.violations == [.convention] && crashed.category == .convention && crashed.inconclusive == nil)
    for next in [#"{"event":"foreignInput","test":"A/a"}"#, run("A/a", seed: 2)] {
      let later = try results(began("A/a"), run("A/a", seed: 1), foreign, next)[0]
      #expect(later.violations == [.progress] && later.inconclusive == .crash)
    }
  }

  @Test("a test that starts and ends without a failure passes and earns its points")
  func passes() throws {
    let results = try results(began("A/a"), run("A/a", seed: 7), ended("A/a"))
    #expect(results.count == 1)
    #expect(results[0].passed)
    #expect(results[0].earned == 5)
    #expect(results[0].lastRun == Run(servers: 3, seed: 7))
    #expect(results[0].sizes == [3])
  }

  @Test("a test's seed count is that of its largest case, or zero if it did not finish")
  func countsSeeds() throws {
    func played(_ seeds: Int) -> String { #"{"event":"played","test":"A/a","seeds":\#(seeds),"digest":"d"}"# }
    #expect(try results(began("A/a"), played(20), ended("A/a"), began("A/a"), played(5), ended("A/a"))[0].seeds == 20)
    #expect(try results(began("A/a"), run("A/a", seed: 7))[0].seeds == 0)
  }

  @Test("the progress line shows the running test and the total")
  func countsWhileRunning() {
    var count = TestProcessMonitor.ProgressCounter(done: 3, of: 40)
    let entries = [began("A/a"), ended("A/a"), began("A/a"), ended("A/a"), began("A/b"), run("A/b", seed: 1)].map {
      $0[...]
    }
    #expect(count.add(entries) == "test 5 of 40: a title")
    #expect(count.add([run("A/b", seed: 2)[...]]) == nil)
    #expect(count.add([began("A/c")[...]]) == "test 6 of 40: a title")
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
    #expect(results[0].failures[0].played == 20)
  }

  @Test("a test that started but did not end is blamed for the crash")
  func findsTheDead() throws {
    let results = try results(
      began("A/a"), ended("A/a"), began("A/b"), ended("A/b"), began("A/b"), run("A/b", seed: 8), run("A/b", seed: 9))
    #expect(results.map(\.passed) == [true, false])
    #expect(results[1].death == trap)
    #expect(results[1].lastRun == Run(servers: 3, seed: 9))
  }

  @Test("the watchdog's reason takes precedence over the inferred one")
  func believesTheWatchdog() throws {
    for kind in [Termination.Kind.endless, .memory, .exited] {
      let stopped = #"{"event":"stopped","kind":"\#(kind.rawValue)","test":"A/a","why":"did what it did"}"#
      #expect(try results(began("A/a"), stopped)[0].death == Termination(kind: kind, words: "did what it did"))
    }
  }

  @Test("a run with zero servers means that the test calls the student's code directly")
  func knowsDirectCalls() throws {
    let none = #"{"event":"run","test":"A/a","servers":0,"seed":0}"#
    #expect(try results(began("A/a"), none)[0].lastRun == nil)
  }

  @Test("a truncated last line is ignored, and any other invalid line is an error")
  func readsWhatIsThere() throws {
    let cut = began("A/a") + "\n" + #"{"event":"run","te"#
    #expect(try EventStreamText(cut).events().count == 1)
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
  func tellsTheCause(output: String, words: String) {
    let round = TestProcessResult(events: [], exitStatus: .exited(1), output: output)
    let cause = round.cause?.words ?? ""
    #expect(cause.contains(words), "\(cause)")
  }

  @Test("a process that the monitor terminated reports the exceeded limit")
  func tellsItsOwnStops() {
    let silent = TestProcessResult(
      events: [], exitStatus: .signalled(9), output: "", killReason: .unresponsive(seconds: 70))
    let hungry = TestProcessResult(events: [], exitStatus: .signalled(9), output: "", killReason: .memory(mebibytes: 5))
    #expect(silent.cause?.kind == .endless)
    #expect(hungry.cause?.words == "used more than 5 MiB of memory")
  }

  @Test("test names are matched exactly, even if they contain regular expression syntax")
  func escapesNames() throws {
    let exact = try Regex(TestPattern.exactly(["A/is+b", "B/c"], in: "ALab"))
    #expect("ALab.A/is+b(servers:)".contains(exact))
    #expect("ALab.A/is+b()".contains(exact))
    #expect("ALab.B/c()".contains(exact))
    #expect(!"ALab.A/is+better()".contains(exact))
    #expect(!"ALab.A/iisb()".contains(exact))
    let group = try Regex(TestPattern.named("First", in: "ALab"))
    #expect("ALab.First/a()".contains(group))
    #expect(!"ALab.FirstLeader/a()".contains(group))
  }
}
