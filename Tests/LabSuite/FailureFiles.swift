import Foundation
import Synchronization

/// Gives each failure of a test files of its own. A test can play several scenarios with the same servers and seed, and
/// a later one must not replace what an earlier one has left.
enum FailureFiles {
  /// How often each test has failed so far.
  private static let counts = Mutex<[String: Int]>([:])

  /// What tells the name of a file for a test's next failure from those for its earlier ones.
  static func suffix(for test: String) -> String { counts.withLock { $0[test].map { "-\($0 + 1)" } ?? "" } }

  /// Counts a failure. If there is a trace, its files are copied, under the number of the test's earlier failures.
  static func keep(_ trace: String?, of test: String) {
    let number = counts.withLock { $0.updateValue($0[test, default: 0] + 1, forKey: test) ?? 0 }
    guard let trace else { return }
    for ending in ["", ".jsonl", ".printed"] {
      let copy = "\(trace).\(number)\(ending)"
      try? FileManager.default.removeItem(atPath: copy)
      try? FileManager.default.copyItem(atPath: trace + ending, toPath: copy)
    }
  }
}
