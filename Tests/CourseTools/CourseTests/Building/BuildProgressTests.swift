import Console
import CourseTestSupport
import Synchronization
import TestTraits
import Testing

@testable import Course

@Suite("Build progress", .deadline)
struct BuildProgressTests {
  /// Appends each text to a log at the given second, and updates the progress then.
  private func simulateBuild(_ steps: [(second: Int, text: String)], on terminal: Terminal) throws {
    try withCheckout(of: []) { checkout in
      let start = ContinuousClock.now
      var progress = BuildProgress(log: checkout.url("log"), on: terminal, start: start)
      var log = ""
      for step in steps {
        log += step.text
        try checkout.write(log, to: "log")
        progress.update(at: start + .seconds(step.second))
      }
    }
  }

  @Test("a pipe gets the latest step every few seconds, and nothing for a short build")
  func lines() throws {
    let printed = CapturedOutput()
    try simulateBuild(
      [
        (4, "[1/9] Compiling A\n"), (5, "[2/9] Compiling B\nB.swift:1:1: warning: unused\n"),
        (7, "[3/9] Compiling C\n"), (10, ""), (20, ""), (21, "Another instance of SwiftPM is already running"),
      ], on: printed.terminal)
    #expect(
      printed.standardError.lines == [
        "  5 s  [2/9] Compiling B", "  10 s  [3/9] Compiling C",
        "  21 s  Waiting for another `swift` command to finish",
      ])
    #expect(printed.standardOutput.isEmpty)
  }

  @Test("a terminal's line changes every second, even during one long step")
  func terminal() throws {
    let writtenTexts = Mutex<[String]>([])
    let terminal = Terminal(showsProgress: true) { text, _ in writtenTexts.withLock { $0.append(text) } }
    try simulateBuild([(1, ""), (2, "[1/9] Compiling A\n"), (2, ""), (3, "")], on: terminal)
    let expected = ["1 s  Planning the build", "2 s  [1/9] Compiling A", "3 s  [1/9] Compiling A"]
    #expect(writtenTexts.withLock { $0 } == expected.map { "\r\u{1B}[K  \($0)" })
  }
}
