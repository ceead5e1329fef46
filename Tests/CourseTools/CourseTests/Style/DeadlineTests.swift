import Console
import Course
import CourseTestSupport
import Foundation
import TestTraits
import Testing

/// The trait `.deadline` registers each test with `HangDetector`, which ends the test process if no test finishes in
/// time.
@Suite("Deadlines of tests", .deadline)
struct DeadlineTests {
  @Test("every suite outside the labs, which have their own watchdog, has a deadline")
  func everySuite() throws {
    let files = Checkout.repository.files(below: "Tests").filter { $0.contains(/^Tests\/\w+\/\w+Tests\/.*\.swift$/) }
    #expect(files.count > 200)
    for path in files {
      let text = try Checkout.repository.text(of: path)
      // Top-level declarations end with an unindented brace.
      for declaration in text.components(separatedBy: "\n}\n") where declaration.containsBytes("\n  @Test") {
        let heading = declaration.components(separatedBy: "\n  @Test")[0]
        let hasDeadline = heading.containsBytes(" .deadline") || heading.containsBytes("\nextension ")
        #expect(hasDeadline, "\(path): add the trait .deadline to the suite")
      }
      #expect(!text.containsBytes("\n@Test"), "\(path): move the test into a suite")
    }
  }

  @Test("a test that is blocked on a child process ends the test process, and is named", .exitTest)
  func hang() async throws {
    // The detector exits with 124, as `timeout` does.
    let result = try await #require(processExitsWith: .exitCode(124), observing: [\.standardErrorContent]) {
      try await HangDetector.shared.watch("Sleepy/forever", seconds: 1) {
        let script = ["-c", "sleep 30; echo survived >&2"]
        _ = try ChildProcess(program: URL(filePath: "/bin/sh"), arguments: script, output: .inherited).run()
        sleep(30)
      }
    }
    let output = String(decoding: result.standardErrorContent, as: UTF8.self)
    #expect(output.contains("\n  Sleepy/forever\n"))
    #if os(Linux)
      #expect(!output.contains("survived"))
    #endif
  }

  @Test("a test may take any time while others finish, or while one with a longer limit runs")
  func waiting() {
    var state = HangDetector.State()
    /// Advances the detector by some seconds, and returns the hangs that it reports.
    func reports(in seconds: Int) -> [String] { (1...seconds).compactMap { _ in state.tick() } }
    #expect(reports(in: 100).isEmpty)

    // Each running test has a name and a limit in seconds.
    state.running[UUID()] = ("waiting", 2)
    for seconds in [2, 2, 50] {
      let other = UUID()
      state.running[other] = ("other", seconds)
      #expect(reports(in: seconds).isEmpty)
      state.running[other] = nil
    }
    let report = reports(in: 3).joined()
    #expect(report.hasSuffix(":\n  waiting\n"))
  }
}
