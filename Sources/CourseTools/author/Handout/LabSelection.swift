import Console
import Course

/// The lessons of a student repository, and those of them whose solutions it includes.
///
/// Both lists are in course order, and both contain the prerequisites of each of their lessons.
struct LabSelection: Equatable {
  let lessons: [Lesson]
  let solutions: [Lesson]

  init(lessons: [Lesson], solutions: [Lesson]) {
    self.lessons = (lessons + solutions).withPrerequisites
    self.solutions = solutions.withPrerequisites
  }

  /// Selects all lessons, with the solutions to the first `count`.
  init(through count: Int) { self.init(lessons: Lesson.all, solutions: Array(Lesson.all.prefix(count))) }

  /// Selects these labs, with the solutions to their other prerequisites.
  ///
  /// - Throws: `CommandError` if one of those solutions builds on one of the labs, because it would contain answers.
  init(assigning labs: [Lesson]) throws {
    let given = labs.withPrerequisites.filter { !labs.contains($0) }
    let revealing = given.filter { $0.prerequisites.contains(where: labs.contains) }
    guard revealing.isEmpty else {
      let revealed = labs.filter(revealing.withPrerequisites.contains)
      throw CommandError.usage(
        "these labs also need \(revealing.phrase), whose code contains answers to \(revealed.phrase) and cannot be"
          + " handed out solved; use --labs \(Lesson.all.filter((labs + revealing).contains).asOption)")
    }
    self.init(lessons: labs, solutions: given)
  }

  /// The lessons that students solve themselves.
  var assigned: [Lesson] { lessons.filter { !solutions.contains($0) } }

  /// The lessons after the last selected one.
  private var later: [Lesson] { Lesson.all.reversed().prefix { !lessons.contains($0) }.reversed() }

  /// The lesson that an update adds by default. There is none if it needs a lesson that the instructor has left out.
  var next: [Lesson] { later.prefix(1).filter { $0.prerequisites.allSatisfy(lessons.contains) } }

  /// The lessons after the last selected one, up to the first `count` of the course.
  func later(through count: Int) -> [Lesson] { later.filter(Lesson.all.prefix(count).contains) }

  /// Adds labs, and the solutions to those of the course's first `count` lessons that have not been left out.
  func adding(_ labs: [Lesson], solutionsThrough count: Int) -> LabSelection {
    let lessons = (lessons + labs + later(through: count)).withPrerequisites
    return LabSelection(lessons: lessons, solutions: solutions + Lesson.all.prefix(count).filter(lessons.contains))
  }
}
