/// What `lab submit` showed for one lab. The archive records it, so that the grader can compare its own mark.
package struct ShownResult: Codable, Equatable, Sendable {
  package let lesson: Int
  /// Nil if the lab was not tested.
  package var mark: Int?
  /// Whether the submitted files compiled; nil if they were never built.
  package var compiled: Bool?
  /// Whether every test ran on the submitted files.
  package var isCurrent: Bool
  /// The tests that cost points.
  package var failed: [String]
  /// The student's earlier labs that the tests ran on, in place of the reference solutions.
  package var ownLabs: [Int]

  package init(lesson: Int, mark: Int?, compiled: Bool?, isCurrent: Bool, failed: [String] = [], ownLabs: [Int] = []) {
    self.lesson = lesson
    self.mark = mark
    self.compiled = compiled
    self.isCurrent = isCurrent
    self.failed = failed
    self.ownLabs = ownLabs
  }
}
