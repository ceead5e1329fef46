import Foundation
import SuiteProtocol
import Synchronization

/// The file that receives the suite's results. Each event is written immediately, so it survives a process crash.
package enum EventStream {
  /// Whether `lab` or the grader has requested results, by passing the file's path in the option `ledger`.
  package static var isEnabled: Bool { SuiteOptions.current.ledger != nil }

  private static let file = Mutex(
    SuiteOptions.current.ledger.map { open($0, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o666) })

  package static func write(_ payload: SuiteEvent.Payload, of test: String) {
    file.withLock { file in
      guard let file, file >= 0, let line = try? SuiteEvent(payload, of: test).line() else { return }
      try? FileHandle(fileDescriptor: file).write(contentsOf: line)
    }
  }
}
