import Console
import Course
import KnownBugs

/// How many bugs the tests of a lesson's open form catch, which know no part of the solution.
struct OpenFormCatch {
  /// How many bugs count: all but those that are marked as visible in a part only.
  let all: Int
  /// Those of them that no such test notices.
  let missed: [String]

  init(_ reports: [BugReport], tests: Set<String>) {
    let outside = reports.filter { $0.bug.inside == nil }
    all = outside.count
    missed = outside.filter { $0.failing.isDisjoint(with: tests) }.map(\.bug.id)
  }

  /// The figure, and what is missing.
  var text: String {
    let caught = all - missed.count
    let share = all == 0 ? 100 : 100 * caught / all
    let rest = missed.isEmpty ? "" : "\nNot noticed: \(missed.joined(separator: ", "))."
    return "The tests of the open form catch \(caught) of \(counted(all, "bug")) (\(share) %).\(rest)"
  }
}
