import Bytes
import Foundation

/// The reason why a process that hosts submitted servers receives no more calls.
///
/// The payloads can contain text that the submission controls. It is not sanitized here, so a report must escape it.
/// The submission also controls how it exits, so the case is a diagnosis for the student, not evidence.
package enum SubmissionFailure: Error, Hashable, Sendable {
  /// The process exited or was killed by a signal. Its last output may explain why.
  case terminated(signal: Int32?, output: String)
  /// The process did not respond in time.
  case timedOut
  /// The process closed a pipe, but did not exit.
  case pipeClosed
  /// The process exceeded this memory limit, in MiB.
  case memoryLimitExceeded(Int)
  /// A response could not be decoded, or failed validation.
  case malformedResponse(Undecodable)
  /// The same call in the same state produced two different responses.
  case nondeterministic(call: String, first: String, second: String)
}

extension SubmissionFailure {
  /// The failure as a predicate that completes a sentence, such as `trapped: index out of range`.
  package var message: String {
    switch self {
    case .terminated(let signal?, let output): "trapped: \(Self.trapMessage(in: output) ?? Self.message(for: signal))"
    case .terminated(nil, let output):
      "called exit" + (Self.lastLine(of: output).map { " after printing: \($0)" } ?? "")
    case .timedOut: "did not finish within the time limit"
    case .pipeClosed: "failed because the server process closed its pipe"
    case .memoryLimitExceeded(let mebibytes): "used more than \(mebibytes) MiB of memory"
    case .malformedResponse(let reason): "received a malformed response from a server: \(reason)"
    case .nondeterministic(let call, let first, let second):
      """
      is not deterministic: \(call) twice from the same state gave different results (first: \(first); second: \
      \(second)). Check for random numbers, clocks, iteration over a Set or Dictionary, and global state.
      """
    }
  }

  /// Extracts Swift's trap message. A location in the standard library is removed, because it would not help a student.
  private static func trapMessage(in output: String) -> String? {
    let trapPrefixes = ["Fatal error", "Precondition failed", "Assertion failed"]
    guard let line = output.split(separator: "\n").last(where: { line in trapPrefixes.contains { line.contains($0) } })
    else { return nil }
    return String(line).replacing(/^Swift\/\S+: Fatal error:\s/, with: "")
  }

  private static func lastLine(of output: String) -> String? {
    output.split(separator: "\n").last.map { String($0.prefix(200)) }
  }

  private static func message(for signal: Int32) -> String {
    switch signal {
    case SIGSEGV, SIGBUS: "invalid memory access (possibly infinite recursion)"
    case SIGXFSZ: "the output limit was exceeded"
    default: "signal \(signal) (such as an out-of-range index, an overflow, unwrapping nil or a failed precondition)"
    }
  }
}
