import Console
import Course

/// The servers that a program runs: of which lesson they are, and which lessons in them are the student's.
struct LessonSelection: Equatable {
  let lesson: Lesson
  /// The lessons that are built from `Labs/`, the lowest first.
  let own: [Lesson]

  /// Whose servers these are, as a sentence.
  var words: String {
    guard !own.isEmpty else { return "These are the course's own servers." }
    let lessons = "your lesson\(own.count == 1 ? "" : "s") \(listed(own.map(\.number)))"
    return "These servers are built from \(lessons)\(own == lesson.stack ? "" : ", and the course's other lessons")."
  }

  /// What the student has not written yet of these servers, in words; nil if all of them is written.
  func gap(in checkout: Checkout) throws -> String? { try own.compactMap(checkout.gap).first }
}

extension LessonSelection {
  /// The servers of a lesson, from the code that is asked for.
  init(of lesson: Lesson, from source: CodeSource, in checkout: Checkout) {
    self.init(lesson: lesson, own: checkout.ownLessons(for: lesson, source))
  }

  /// The servers of a lesson, which are the student's as far as these are written. The lesson itself is the student's
  /// from its first filled hole on. Nil if there is neither the student's work on it nor a solution.
  init?(asFarAsWritten lesson: Lesson, in checkout: Checkout) throws {
    let hasWork = try checkout.hasWork(in: lesson)
    guard hasWork || checkout.exists(lesson.sourceFolder) else { return nil }
    let below = try lesson.stack.dropLast().filter {
      // Later lessons import the parts of the course's design.
      try !checkout.exists($0.sourceFolder) || (checkout.form(of: $0) == .guided && checkout.gap(in: $0) == nil)
    }
    self.init(lesson: lesson, own: below + (hasWork ? [lesson] : []))
  }

  /// The servers of the last lesson, up to this one, in which nothing is left to write.
  static func furthest(upTo last: Lesson, in checkout: Checkout) throws -> LessonSelection? {
    try last.stack.reversed().compactMap { try LessonSelection(asFarAsWritten: $0, in: checkout) }
      .first { try $0.gap(in: checkout) == nil }
  }
}

extension Checkout {
  /// Whether the student has written something of a lesson.
  fileprivate func hasWork(in lesson: Lesson) throws -> Bool {
    guard holds(lesson), try pagesToCome(of: lesson).isEmpty else { return false }
    guard form(of: lesson) == .open else { return try openHoles(of: lesson).count < holeCount(of: lesson) ?? 0 }
    let empty = try emptyServer(of: lesson)
    return try sources(in: lesson.openFolder).contains { empty[$0.path] != $0.text }
  }

  /// What is not written yet of a lesson, in words.
  fileprivate func gap(in lesson: Lesson) throws -> String? {
    if let hole = try openHoles(of: lesson).first { return "hole \(hole.number) is still open (\(hole.place))" }
    return try hasWork(in: lesson) ? nil : "your server of lesson \(lesson.number) is not written yet"
  }
}
