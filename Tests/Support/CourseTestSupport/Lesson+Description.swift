import Course

/// Swift Testing prints each argument of a test, and by default every property of a lesson.
extension Lesson: CustomStringConvertible {
  package var description: String { "lesson \(number)" }
}
