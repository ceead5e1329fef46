import Console

@testable import Course
@testable import lab

extension Checkout {
  /// Makes this what is known of the student's files.
  func save(_ progress: lab.Progress) throws {
    try Context(checkout: self, terminal: Terminal()).updateProgress { $0 = progress }
  }
}
