import Bytes
import Foundation

/// Why servers in another process are not asked any more.
package enum SubmissionFailure: Error, Hashable, Sendable {
  /// The process has ended: by a signal, or in order. What it printed last may say why.
  case ended(signal: Int32?, lastWords: String)
  /// It did not answer in time.
  case endless
  /// It closed its pipes.
  case silent
  /// It held more memory than allowed, in MiB.
  case memory(Int)
  /// Its answer cannot be decoded.
  case nonsense(Undecodable)
  /// The same call in the same state gave two different answers: this one, and then that one.
  case changeable(call: String, first: String, second: String)
}

extension SubmissionFailure {
  /// Whether it has taken all the time or the memory that there was.
  package var isCostly: Bool {
    switch self {
    case .endless, .memory: true
    case .ended, .silent, .nonsense, .changeable: false
    }
  }

  /// What the server did, to follow "the run": `trapped: index out of range`.
  package var words: String {
    switch self {
    case .ended(let signal?, let lastWords): "trapped: \(Self.fatalError(in: lastWords) ?? Self.words(for: signal))"
    case .ended(nil, let output): "called exit" + (Self.lastLine(of: output).map { ", after it printed: \($0)" } ?? "")
    case .endless: "did not come to an end in time"
    case .silent: "closed the pipe through which the server answers"
    case .memory(let mebibytes): "used more than \(mebibytes) MiB of memory"
    case .nonsense(let reason): "gave an answer that makes no sense: \(reason)"
    case .changeable(let call, let first, let second):
      """
      is not deterministic: twice in the same state a server \(call). First it answered \(first), then \(second). Does \
      it use a random number, a clock, or the order of a Set or Dictionary, or keep state outside of itself?
      """
    }
  }

  /// What Swift says before it traps. A place in its own library says nothing to a student.
  private static func fatalError(in output: String) -> String? {
    let lastWords = ["Fatal error", "Precondition failed", "Assertion failed"]
    guard let line = output.split(separator: "\n").last(where: { line in lastWords.contains { line.contains($0) } })
    else { return nil }
    return String(line).replacing(/^Swift\/\S+: Fatal error:\s/, with: "")
  }

  private static func lastLine(of output: String) -> String? {
    output.split(separator: "\n").last.map { String($0.prefix(200)) }
  }

  private static func words(for signal: Int32) -> String {
    switch signal {
    case SIGSEGV, SIGBUS: "memory that is not there was used (a recursion without end does that)"
    case SIGKILL: "the system ended it (too much memory?)"
    case SIGXFSZ: "it printed too much"
    default: "signal \(signal) (an index out of range, an overflow, a nil, a failed precondition)"
    }
  }
}
