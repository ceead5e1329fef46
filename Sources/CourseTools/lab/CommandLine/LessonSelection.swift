import Console
import Course

/// The lesson whose servers a tool runs, and which of the lessons in that build use the student's code.
struct LessonSelection: Equatable {
  let lesson: Lesson
  /// The lessons that are built from `Labs/`, in ascending order.
  let own: [Lesson]

  /// A sentence that tells the user whose code the servers run.
  var words: String {
    guard !own.isEmpty else { return "These servers run the reference solution." }
    let lessons = "your code for lesson\(own.count == 1 ? "" : "s") \(listed(own.map(\.number)))"
    return "These servers run \(lessons)\(own == lesson.stack ? "" : ", and the reference solution for the rest")."
  }

  /// Describes the first piece of these servers that the student has not written; nil if they are complete.
  func gap(in checkout: Checkout) throws -> String? { try own.compactMap(checkout.gap).first }
}

extension LessonSelection {
  /// Selects a lesson's servers from the given source.
  init(of lesson: Lesson, from source: CodeSource, in checkout: Checkout) {
    self.init(lesson: lesson, own: checkout.ownLessons(for: lesson, source))
  }

  /// Selects a lesson's servers, using the student's code wherever possible: for earlier lessons that are complete, and
  /// for this lesson once a hole is filled. Nil if the checkout has neither the student's work nor a solution.
  init?(asFarAsWritten lesson: Lesson, in checkout: Checkout) throws {
    let hasWork = try checkout.hasWork(in: lesson)
    guard hasWork || checkout.exists(lesson.sourceFolder) else { return nil }
    let below = try lesson.prerequisites.filter {
      // Later lessons import the components of the guided form.
      try !checkout.exists($0.sourceFolder) || (checkout.form(of: $0) == .guided && checkout.gap(in: $0) == nil)
    }
    self.init(lesson: lesson, own: below + (hasWork ? [lesson] : []))
  }

  /// Selects the latest lesson, up to `last`, whose servers are complete.
  static func furthest(upTo last: Lesson, in checkout: Checkout) throws -> LessonSelection? {
    try last.stack.reversed().compactMap { try LessonSelection(asFarAsWritten: $0, in: checkout) }
      .first { try $0.gap(in: checkout) == nil }
  }
}

extension Checkout {
  /// Whether the student has written any code for a lesson.
  fileprivate func hasWork(in lesson: Lesson) throws -> Bool {
    guard holds(lesson), try pagesToCome(of: lesson).isEmpty else { return false }
    guard form(of: lesson) == .open else { return try openHoles(of: lesson).count < holeCount(of: lesson) ?? 0 }
    let empty = try emptyServer(of: lesson)
    return try sources(in: lesson.openFolder).contains { empty[$0.path] != $0.text }
  }

  /// Describes the first unwritten piece of a lesson.
  fileprivate func gap(in lesson: Lesson) throws -> String? {
    if let hole = try openHoles(of: lesson).first { return "hole \(hole.number) is still open (\(hole.place))" }
    return try hasWork(in: lesson) ? nil : "you have not written the server for lesson \(lesson.number) yet"
  }
}
