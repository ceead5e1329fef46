import Foundation

/// Divides a suite among processes that run at the same time.
///
/// Every process visits all tests in the same order, and runs those that it claims first. The claims are the lines of a
/// file, which therefore lists the tests in the order of a serial run, without gaps.
package struct TestQueue: Codable, Equatable, Sendable {
  /// The last line of a closed queue.
  private static let end = "-"

  private let path: String
  /// The tests that run outside the queue. They take their places in the order, but cannot be claimed.
  private let excluded: [String]

  /// Creates an empty queue.
  package init(at file: URL, excluding excluded: [String] = []) throws {
    path = file.path
    self.excluded = excluded
    try Data().write(to: file)
  }

  /// The tests that have been claimed, in order.
  package var claimed: [String] { lines.filter { $0 != Self.end } }

  /// Returns whether the caller is the one to run this test.
  package func claim(_ test: String) -> Bool { append(test) && !excluded.contains(test) }

  /// Refuses all further claims.
  package func close() { _ = append(Self.end) }

  private var lines: [String] {
    ((try? String(contentsOfFile: path, encoding: .utf8)) ?? "").components(separatedBy: "\n").dropLast()
  }

  /// Appends a line, unless the file already has it or the queue is closed.
  private func append(_ line: String) -> Bool {
    let file = open(path, O_WRONLY | O_APPEND | O_CLOEXEC)
    guard file >= 0 else { return false }
    defer { _ = Foundation.close(file) }
    guard flock(file, LOCK_EX) == 0, case let lines = lines, lines.last != Self.end, !lines.contains(line) else {
      return false
    }
    return write(file, line + "\n", line.utf8.count + 1) == line.utf8.count + 1
  }
}
