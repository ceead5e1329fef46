import Console
import Course

/// The lesson whose servers a tool runs, and which of the lessons in that build use the student's code.
struct LessonSelection: Equatable {
  let lesson: Lesson
  /// The lessons that are built from `Labs/`, in ascending order.
  let own: [Lesson]
  /// The later lessons that wrap the servers, as the journal and the service do in a real cluster.
  var wrappers: [Lesson] = []
  /// The lessons that are built without being part of the lesson's stack.
  var extras: [Lesson] = []

  /// All lessons in the build.
  var built: [Lesson] { Lesson.all.filter((lesson.stack + extras).contains) }

  /// A sentence that tells the user whose code the servers run.
  var sourceDescription: String {
    guard !own.isEmpty else { return "These servers run the reference solution." }
    let rest = own == built ? "" : ", and the reference solution for the rest"
    return "These servers run your code for \(own.phrase)\(rest)."
  }

  /// Describes the first piece of these servers that the student has not written; nil if they are complete.
  func unfinishedWork(in checkout: Checkout) throws -> String? {
    try running(in: checkout).compactMap(checkout.unfinishedWork).first
  }
}

// MARK: Selecting

extension LessonSelection {
  /// Selects a lesson's servers from the given source.
  init(of lesson: Lesson, from source: CodeSource, in checkout: Checkout) {
    self.init(lesson: lesson, own: checkout.usableLabs(source.ownLessons(for: lesson), among: lesson.stack))
  }

  /// Like `init(of:from:in:)`, but by default it also uses the earlier labs that the student has written.
  init(onWrittenLabs lesson: Lesson, from source: CodeSource, in checkout: Checkout) throws {
    let written = try source == .labs ? lesson.prerequisites.filter(checkout.isWritten) : []
    self.init(lesson: lesson, own: checkout.usableLabs(written + source.ownLessons(for: lesson), among: lesson.stack))
  }

  /// Selects a lesson's servers, using the student's code wherever possible: for earlier lessons that are complete, and
  /// for this lesson once a hole is filled. Nil if the checkout has neither the student's work nor a solution.
  init?(asFarAsWritten lesson: Lesson, in checkout: Checkout) throws {
    let hasWork = try checkout.hasWork(in: lesson)
    guard hasWork || checkout.exists(lesson.sourceFolder) else { return nil }
    let wanted = try lesson.prerequisites.filter(checkout.isWritten) + (hasWork ? [lesson] : [])
    self.init(lesson: lesson, own: checkout.usableLabs(wanted, among: lesson.stack))
  }

  /// Selects the latest lesson, up to `last`, whose servers are complete and contain the student's Raft server.
  static func furthest(upTo last: Lesson, in checkout: Checkout) throws -> LessonSelection? {
    let complete = try last.stack.reversed().compactMap { try LessonSelection(asFarAsWritten: $0, in: checkout) }
      .filter { try $0.unfinishedWork(in: checkout) == nil }
    let server = try last.stack.last { try $0.layer == .raftServer && checkout.isWritten($0) }
    return complete.first { server.map($0.own.contains) ?? true } ?? complete.first
  }
}

extension Checkout {
  /// The labs that a build of `lessons` takes from `Labs/`: those without a solution, and the wanted ones, unless one
  /// is in open form and guided code imports its components.
  func usableLabs(_ wanted: [Lesson], among lessons: [Lesson]) -> [Lesson] {
    var imported: Set<Int> = []
    return lessons.reversed().filter { lesson in
      let isOpen = form(of: lesson) == .open
      let lacksImportedComponents = isOpen && imported.contains(lesson.number)
      let isOwn = !exists(lesson.sourceFolder) || (wanted.contains(lesson) && !lacksImportedComponents)
      if !isOwn || !isOpen { imported.formUnion(lesson.components) }
      return isOwn
    }.reversed()
  }

  /// Whether the student has written a lab, although it may not pass its tests.
  func isWritten(_ lesson: Lesson) throws -> Bool { try unfinishedWork(in: lesson) == nil }

  /// Whether the student has written any code for a lesson.
  fileprivate func hasWork(in lesson: Lesson) throws -> Bool {
    guard hasLab(lesson), try lockedServerFiles(of: lesson).isEmpty else { return false }
    guard form(of: lesson) == .guided else { return try hasOpenFormCode(in: lesson) }
    return try openHoles(of: lesson).count < holeCount(of: lesson) ?? 0
  }

  /// Describes the first unwritten piece of a lesson.
  fileprivate func unfinishedWork(in lesson: Lesson) throws -> String? {
    if let hole = try openHoles(of: lesson).first { return "hole \(hole.number) is still open (\(hole.location))" }
    return try hasWork(in: lesson) ? nil : "you have not written the server for lesson \(lesson.number) yet"
  }
}
