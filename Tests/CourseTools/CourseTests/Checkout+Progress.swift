import Console

@testable import Course
@testable import lab

extension Checkout {
  /// Replaces the student's recorded progress: test results, started labs and hints shown.
  func save(_ progress: lab.Progress) throws {
    try Context(checkout: self, terminal: Terminal()).updateProgress { $0 = progress }
  }
}
