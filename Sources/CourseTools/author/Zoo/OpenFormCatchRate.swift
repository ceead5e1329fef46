import Console
import Course
import KnownBugs

/// Counts the bugs that the open form's tests catch. Those tests check only a server's external behavior.
struct OpenFormCatchRate {
  /// The number of bugs, excluding those that only a component test can detect.
  let total: Int
  /// The IDs of the bugs that no open-form test catches.
  let missed: [String]

  init(_ reports: [BugReport], tests: Set<String>) {
    let observable = reports.filter { $0.bug.componentOnlyReason == nil }
    total = observable.count
    missed = observable.filter { $0.failing.isDisjoint(with: tests) }.map(\.bug.id)
  }

  /// The count, followed by the missed bugs.
  var text: String {
    let caught = total - missed.count
    let percentage = total == 0 ? 100 : 100 * caught / total
    let rest = missed.isEmpty ? "" : "\nNot caught: \(missed.joined(separator: ", "))."
    return "The open form's tests catch \(caught) of \(counted(total, "bug")) (\(percentage) %).\(rest)"
  }
}
