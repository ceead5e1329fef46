import Console
import Foundation

/// The events, output and termination status of one test process.
package struct TestProcessResult {
  /// The reason why the monitor terminated the process.
  enum KillReason: Equatable {
    /// It reported no event within the timeout.
    case unresponsive(seconds: Int)
    /// It used too much memory.
    case memory(mebibytes: Int)
    /// It started too many processes or threads.
    case taskLimit(String)
    /// It was stalled for too long.
    case stalled
    /// It exceeded the disk limit.
    case disk(mebibytes: Int)
    /// The code under test wrote to the event stream.
    case forged
    /// The deadline for all tests passed.
    case deadline
    /// A failing test made the remaining tests unnecessary.
    case settled
  }

  let events: [SuiteEvent]
  package let exitStatus: ChildProcess.ExitStatus
  /// What the process printed.
  package let output: String
  var killReason: KillReason?
  /// Whether the code under test wrote to the event stream.
  var isForged = false
  /// Whether the process ran under a supervisor, not under `swift test`.
  var isSupervised = false
  /// The running time, as measured by an `ActivityClock`.
  var elapsed = Duration.zero

  package var results: [TestResult] { TestResult.results(from: events, cause: cause) }

  /// Whether the process terminated before its tests finished.
  package var terminatedEarly: Bool {
    killReason != nil || isForged || signal != nil || results.contains { $0.termination != nil }
  }

  /// Whether something other than the monitor killed the process, such as the kernel for lack of memory.
  var wasKilled: Bool { killReason == nil && !isForged && [SIGKILL, SIGTERM].contains(signal) }

  /// The cause to report for a test that was running when the process terminated; nil if the test was not at fault.
  var cause: Termination? {
    switch (killReason, signal) {
    case (.unresponsive(let seconds), _): Termination(kind: .timedOut, reason: "did not finish within \(seconds) s")
    case (.memory(let mebibytes), _): Termination(kind: .memory, reason: "used more than \(mebibytes) MiB of memory")
    case (.taskLimit(let limit), _): Termination(kind: .resourceLimit, reason: "started more than \(limit)")
    case (.disk(let mebibytes), _):
      Termination(kind: .resourceLimit, reason: "wrote more than \(mebibytes) MiB to disk")
    case (.deadline, _): Termination(kind: .timedOut, reason: "was still running when the overall time limit expired")
    case (.forged, _): Self.forgery
    case (.settled, _), (.stalled, _): nil
    case (nil, _) where isForged: Self.forgery
    case (nil, let signal?):
      Termination(kind: .trapped, reason: "trapped: \(fatalError ?? Self.description(for: signal))")
    case (nil, nil): Termination(kind: .exited, reason: "called exit")
    }
  }

  private static let forgery = Termination(kind: .forged, reason: "tampered with the test results")

  /// The signal that killed the tests. A supervisor adds 128 to it in its exit code, and `swift test` prints it.
  private var signal: Int32? {
    if case .exited(let code) = exitStatus, (129...192).contains(code) { return code - 128 }
    // The test executable was started directly, without `swift test`.
    if case .signalled(let signal) = exitStatus, killReason == nil { return signal }
    return isSupervised ? nil : output.firstMatch(of: /unexpected signal code (\d+)/).flatMap { Int32($0.1) }
  }

  /// The runtime's fatal error message, without its prefix. A location in the standard library is omitted, because it
  /// does not help a student.
  private var fatalError: String? {
    guard let line = output.lines.last(where: { $0.contains(Self.fatalErrorPattern) }) else { return nil }
    let parts = /(?:(\w+)\/)?(\S+?:\d+): Fatal error: (.+)/
    guard let match = line.trimmed.wholeMatch(of: parts) else { return line.trimmed }
    return match.1 == "Swift" ? String(match.3) : "\(match.3), \(match.2)"
  }

  private static var fatalErrorPattern: Regex<Substring> { /Fatal error|Precondition failed|Assertion failed/ }

  private static func description(for signal: Int32) -> String {
    switch signal {
    case SIGSEGV, SIGBUS: "invalid memory access (possibly infinite recursion)"
    case SIGKILL: "killed by the system (possibly out of memory)"
    default: "signal \(signal) (possibly an index out of range, an overflow, an unwrapped nil or a failed precondition)"
    }
  }

  /// The last lines of the output, for reporting an unexplained failure.
  package var outputTail: String { output.lines.suffix(15).joined(separator: "\n") }
}
