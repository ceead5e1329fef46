/// The scenario in which several of the student's servers first do their lesson's work.
///
/// `lab steps` checks that the test first passes once the lesson's leading holes up to `lastHole` are filled.
package struct FirstRun: Hashable, Sendable {
  package let test: String
  let lastHole: Int
  /// What happens in the run, as a clause.
  package let goal: String

  init(_ test: String, after lastHole: Int, goal: String) {
    self.test = test
    self.lastHole = lastHole
    self.goal = goal
  }
}

extension Lesson {
  /// The holes that lead to `firstRun`, such as `6.19`, in the order in which they are filled.
  package var firstRunHoles: [String] {
    guard let last = firstRun.flatMap({ leadingHoles.firstIndex(of: $0.lastHole) }) else { return [] }
    return leadingHoles[...last].map { "\(number).\($0)" }
  }
}
