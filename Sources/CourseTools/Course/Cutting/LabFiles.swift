/// Generates the student's files for a lesson from its reference solution.
package struct LabFiles {
  package let lesson: Lesson
  package let checkout: Checkout

  package init(lesson: Lesson, checkout: Checkout) {
    self.lesson = lesson
    self.checkout = checkout
  }

  /// The invalid hole markers in the solution.
  package func markerErrors() throws -> [Cutter.MarkerDiagnostic] {
    Cutter(lesson: lesson).diagnostics(in: try checkout.sources(in: lesson.sourceFolder))
  }

  /// The student's files with all holes open.
  package func starterFiles() throws -> [(path: String, text: String)] {
    try checkout.sources(in: lesson.sourceFolder).map { path, text in
      (lesson.labFolder + path.dropFirst(lesson.sourceFolder.count), Cutter.cut(text))
    }
  }
}
