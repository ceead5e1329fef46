import Foundation
import SuiteProtocol
import Synchronization

/// The file of a suite's results. Each event is written when it happens, so it survives a crash of the process.
struct Ledger: Sendable {
  static let current = Ledger(path: SuiteOptions.current.ledger)

  private let file: FileHandle?
  /// Lines are written one at a time.
  private static let turn = Mutex(())

  private init(path: String?) {
    if let path, !FileManager.default.fileExists(atPath: path) {
      _ = FileManager.default.createFile(atPath: path, contents: nil)
    }
    file = path.flatMap { FileHandle(forWritingAtPath: $0) }
  }

  func write(_ payload: SuiteEvent.Payload, of test: String) {
    guard let file, let line = try? SuiteEvent(payload, of: test).line() else { return }
    Self.turn.withLock { _ in
      _ = try? file.seekToEnd()
      try? file.write(contentsOf: line)
    }
  }
}
