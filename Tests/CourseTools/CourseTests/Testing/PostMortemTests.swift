import Console
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

/// A `PostMortem` is the report from rerunning a test that crashed, hung or exited its process.
@Suite("Tests that terminate their process", .deadline)
struct PostMortemTests {
  private let crashOutput = """
    Swift/ContiguousArrayBuffer.swift:692: Fatal error: Index out of range

    Thread 2 crashed:

    0 [inlined]      0x00007f4dd4f6df70 Index.next.getter in tests at /p/Sources/0-Vocabulary/Logs/Index.swift:12:3
    0                0x00007f4dd4f6df7f _assertionFailure(_:_:file:line:flags:) + 623 in libswiftCore.so
    1 [ra]           0x00005587c69e2049 Log.receive(_:into:) + 40 in tests at /p/Labs/2-LogReplication/Log.swift:88:19
    2 [ra] [inlined] 0x00005587c69e1eeb Logs.request(_:) in tests at /p/Tests/2-LogReplication/Logs.swift:20:5
    3 [ra]           0x5587c69e1eec closure #1 in Logs.receives() in tests at /p/Tests/2-LogReplication/Logs.swift:212:9
    4 [ra]           0x00005587c69e2169 Lab.inspect(at:_:) + 8 in tests at /p/Tests/LabSuite/Lab.swift:80:7
    5 [ra]           0x00005587c69e2170 Logs.receives() + 8 in tests at /p/Tests/2-LogReplication/Logs.swift:200:5
    """

  private func crashedTest(_ run: Run?) -> TestResult {
    TestResult(
      test: "Logs/receives", title: "", points: 1, section: "", lastRun: run,
      termination: Termination(kind: .trapped, reason: "trapped: Index out of range"))
  }

  @Test("the backtrace gives the innermost lesson frame and the test's statement")
  func findsCalls() {
    let stack = CallStack(in: crashOutput, of: URL(filePath: "/p"))
    #expect(stack.frames.count == 6)
    #expect(
      stack.lessonFrame
        == CallStack.StackFrame(function: "Log.receive(_:into:)", path: "Labs/2-LogReplication/Log.swift", line: 88))
    #expect(stack.testFrame?.location == "Tests/2-LogReplication/Logs.swift:212")
    #expect(CallStack(in: crashOutput, of: URL(filePath: "/q")) == CallStack())
    #expect(CallStack(in: "nothing of the kind", of: URL(filePath: "/p")).lessonFrame == nil)
  }

  @Test("a direct call reports the location, the calling statement and the output")
  func reportsDirectCall() {
    var postMortem = PostMortem(result: crashedTest(nil), lesson: 2, source: .labs, rerun: .terminated(events: []))
    postMortem.stack = CallStack(in: crashOutput, of: URL(filePath: "/p"))
    postMortem.testCall.lines = ["let received = request(&log)"]
    postMortem.printed = ["here"]
    #expect(
      postMortem.text(on: Terminal()) == """
        The run trapped: Index out of range

        Location: Log.receive(_:into:) at Labs/2-LogReplication/Log.swift:88
        Called from the test at Tests/2-LogReplication/Logs.swift:212:
          let received = request(&log)

        Your code printed:
          here
        """)
  }

  @Test("a call is shown in full, with its variables' declarations and loop values")
  func showsArguments() {
    let text = """
        func stores() {
          for (terms, _, index) in tracked(cases) {
            var log = Log(terms)
            let other = 1
            for zeros in tracked([0, 9]) {
              log.store(
                zeros, after: index)
      """
    // Each record has the file and line of a loop over `tracked(…)`, its current element, and that element's parts. The last two
    // records are invalid.
    let cases = ["T\t2\t([1, 2], 7, 3)\t[1, 2]\t7\t3", "T\t5\t9", "T\t-1\t9", "cut sho"]
    let call = TestCall(at: 6, in: text, cases: cases) { _ in text }
    #expect(call.lines == ["var log = Log(terms)", "…", "log.store(", "  zeros, after: index)"])
    #expect(call.values == ["terms = [1, 2]", "index = 3", "zeros = 9"])
    #expect(TestCall(at: 0, in: text, cases: []) { _ in nil } == TestCall())
  }

  @Test("a simulated run reports the event instead of the test's statement")
  func reportsSimulatedRun() {
    var postMortem = PostMortem(
      result: crashedTest(Run(servers: 3, seed: 7)), lesson: 2, source: .labs,
      rerun: .terminated(events: [Diagnosis.Event(position: 0, number: 1, milliseconds: 5, text: "an event")]))
    postMortem.stack = CallStack(in: crashOutput, of: URL(filePath: "/p"))
    let lines = "Log.swift:88\n\nThe run stopped during the event at !:\n! 1 5ms  an event"
    #expect(postMortem.text(on: Terminal()).contains(lines))
  }

  @Test("open holes, crashes and failed tests are printed as compiler diagnostics")
  func printsEditorDiagnostics() {
    var crashed = crashedTest(nil)
    crashed.place = "Logs.swift:199"
    var unfinished = TestResult(test: "Logs/hints", title: "", points: 1, section: "")
    unfinished.failures = [Failure(property: "P", section: "", holes: ["2.1"], headline: "x", report: "")]
    let grade = Grade(
      lesson: Lesson.all[1], source: .labs, results: [crashed, unfinished],
      openHoles: [OpenHole(number: "2.1", file: "Labs/2-LogReplication/Log.swift", line: 30)])
    var postMortem = PostMortem(result: crashed, lesson: 2, source: .labs, rerun: .terminated(events: []))
    postMortem.stack = CallStack(in: crashOutput, of: URL(filePath: "/p"))
    let locations = TestLocations(files: [
      "Tests/2-LogReplication/LongLogs.swift", "Tests/2-LogReplication/Parts/Logs.swift",
    ])
    #expect(
      EditorProblems(grade: grade, postMortem: postMortem, locations: locations).text == """
        Labs/2-LogReplication/Log.swift:30:1: warning: hole 2.1 is open
        Labs/2-LogReplication/Log.swift:88:1: error: trapped: Index out of range
        Tests/2-LogReplication/Parts/Logs.swift:199:1: error: Logs/receives: trapped: Index out of range
        """)
    #expect(EditorProblems(grade: Grade(lesson: Lesson.all[1], source: .labs, results: [])).text.isEmpty)
  }
}
