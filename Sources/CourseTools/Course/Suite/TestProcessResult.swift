import Console
import Foundation

/// One process in which tests ran, and what is left of it.
package struct TestProcessResult {
  /// Why the command ended the process itself.
  enum Stop: Equatable {
    /// The ledger did not change for too long.
    case silent(seconds: Int)
    /// It used too much memory.
    case memory(mebibytes: Int)
    /// It started too many processes or threads.
    case crowd(String)
    /// It kept too many processors busy.
    case busy
    /// It wrote too many or too large files.
    case disk(mebibytes: Int)
    /// It wrote into the ledger.
    case forged
    /// The time for all tests together is over.
    case deadline
    /// A failing test said enough.
    case enough
  }

  let events: [SuiteEvent]
  package let ending: Child.Ending
  /// What the process printed.
  package let output: String
  var stop: Stop?
  /// Whether the code under test has written into the ledger.
  var isForged = false
  /// Whether the process ran under a supervisor, not under `swift test`.
  var isSupervised = false

  package var results: [TestResult] { TestResult.results(from: events, cause: cause) }

  /// Whether the process ended before its tests did.
  package var died: Bool { stop != nil || isForged || signal != nil || results.contains { $0.death != nil } }

  /// What ended the process, if a test was under way when it ended; nil if that says nothing about the test.
  var cause: Termination? {
    switch (stop, signal) {
    case (.silent(let seconds), _): Termination(kind: .endless, words: "did not end within \(seconds) s")
    case (.memory(let mebibytes), _): Termination(kind: .memory, words: "used more than \(mebibytes) MiB of memory")
    case (.crowd(let many), _): Termination(kind: .crowded, words: "started more than \(many)")
    case (.busy, _): Termination(kind: .crowded, words: "kept more than one processor busy")
    case (.disk(let mebibytes), _): Termination(kind: .crowded, words: "wrote more than \(mebibytes) MiB to the disk")
    case (.deadline, _): Termination(kind: .endless, words: "was under way when the time for all tests was over")
    case (.forged, _): Self.forgery
    case (.enough, _): nil
    case (nil, _) where isForged: Self.forgery
    case (nil, let signal?): Termination(kind: .trapped, words: "trapped: \(fatalError ?? Self.words(for: signal))")
    case (nil, nil): Termination(kind: .exited, words: "called exit")
    }
  }

  private static let forgery = Termination(kind: .forged, words: "wrote into the suite's own records")

  /// The signal that ended the tests. A supervisor adds 128 to it; `swift test` tells of it in words.
  private var signal: Int32? {
    if case .exited(let code) = ending, (129...192).contains(code) { return code - 128 }
    // A program of its own, which no `swift test` has started.
    if case .signalled(let signal) = ending, stop == nil { return signal }
    return isSupervised ? nil : output.firstMatch(of: /unexpected signal code (\d+)/).flatMap { Int32($0.1) }
  }

  /// What Swift says before it traps, without the words that say that it does. A place in its own library says nothing
  /// to a student.
  private var fatalError: String? {
    guard let line = output.lines.last(where: { $0.contains(Self.lastWord) }) else { return nil }
    let parts = /(?:(\w+)\/)?(\S+?:\d+): Fatal error: (.+)/
    guard let match = line.trimmed.wholeMatch(of: parts) else { return line.trimmed }
    return match.1 == "Swift" ? String(match.3) : "\(match.3), \(match.2)"
  }

  private static var lastWord: Regex<Substring> { /Fatal error|Precondition failed|Assertion failed/ }

  private static func words(for signal: Int32) -> String {
    switch signal {
    case SIGSEGV, SIGBUS: "invalid memory access (endless recursion causes that, too)"
    case SIGKILL: "the system ended it (too much memory?)"
    default: "signal \(signal) (an index out of range, an overflow, a nil, a failed precondition)"
    }
  }

  /// The last lines of the output, for when nothing else is known.
  package var lastWords: String { output.lines.suffix(15).joined(separator: "\n") }
}
