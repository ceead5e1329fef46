import Foundation
import Synchronization

/// Gives each failure of a test its own files. A test can run several scenarios with the same server count and seed,
/// and a later failure must not overwrite the files of an earlier one.
enum FailureFiles {
  /// The number of failures of each test so far.
  private static let counts = Mutex<[String: Int]>([:])

  /// Returns the file name suffix that distinguishes a test's next failure from its earlier ones.
  static func suffix(for test: String) -> String { counts.withLock { $0[test].map { "-\($0 + 1)" } ?? "" } }

  /// Counts a failure. If there is a trace, copies its files to names that include the failure's zero-based number.
  static func save(_ trace: String?, of test: String) {
    let number = counts.withLock { counts in
      let earlierFailures = counts[test, default: 0]
      counts[test] = earlierFailures + 1
      return earlierFailures
    }
    guard let trace else { return }
    for fileExtension in ["", ".events", ".jsonl", ".printed"] {
      let copy = "\(trace).\(number)\(fileExtension)"
      try? FileManager.default.removeItem(atPath: copy)
      try? FileManager.default.copyItem(atPath: trace + fileExtension, toPath: copy)
    }
  }
}
