import Course
import Foundation
import KnownBugs

extension BrokenRun {
  /// Longer recordings are too long to illustrate a single bug.
  private static let maxBytes = 100_000

  /// The shortest recorded run in which a test reports one of the bug's rules; nil if there is none.
  init?(of bug: Bug, in results: [TestResult]) {
    let files = results.flatMap(\.failures).filter { bug.isNamed(by: [$0.property]) }.compactMap(\.recording)
    let pages = files.compactMap { RunPage(title: bug.name, recordedIn: URL(fileURLWithPath: $0)) }
    guard let shortest = pages.map(\.lines).min(by: { $0.utf8.count < $1.utf8.count }),
      (1...Self.maxBytes).contains(shortest.utf8.count)
    else { return nil }
    self.init(bug: bug.id, recording: shortest)
  }

  /// Keeps the shortest run for each combination of function and violated rule.
  static func shortest(of runs: [(bug: Bug, location: String, run: BrokenRun)]) -> [BrokenRun] {
    Dictionary(grouping: runs) { [$0.location, $0.bug.properties[0]] }.values.compactMap { group in
      group.map(\.run).min { ($0.recording.utf8.count, $0.bug) < ($1.recording.utf8.count, $1.bug) }
    }
  }
}
