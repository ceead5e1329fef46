import Console
import Synchronization

/// Captures a command's output.
package final class CapturedOutput: Sendable {
  private let texts = Mutex<[Terminal.Stream: String]>([:])

  package init() {}

  /// A terminal that keeps what is printed.
  package var terminal: Terminal {
    Terminal { text, stream in self.texts.withLock { $0[stream, default: ""] += text } }
  }

  /// The standard output so far.
  package var standardOutput: String { texts.withLock { $0[.standardOutput] ?? "" } }
  /// The standard error so far.
  package var standardError: String { texts.withLock { $0[.standardError] ?? "" } }
}
