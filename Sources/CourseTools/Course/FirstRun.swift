/// The scenario in which several of the student's servers first do their lesson's work, and the holes that it needs.
///
/// `lab steps` checks that the test passes with these holes, and with no fewer.
package struct FirstRun: Hashable, Sendable {
  package let test: String
  /// The numbers of the holes within the lesson, in ascending order.
  let holes: [Int]
  /// What happens in the run, as a clause.
  package let goal: String

  init(_ test: String, holes: [Int], goal: String) {
    self.test = test
    self.holes = holes
    self.goal = goal
  }
}

extension Lesson {
  /// The holes that `firstRun` needs, such as `6.19`.
  package var firstRunHoles: [String] { firstRun?.holes.map { "\(number).\($0)" } ?? [] }
}
