import Console
import Course

extension LessonSelection {
  private static let clusterLessons = Lesson.all(with: .cluster)
  /// A real cluster wraps the server of every lesson in these.
  private static let wrapperLessons = clusterLessons.filter { $0.layer == .journal || $0.layer == .service }

  /// Selects the code of a real cluster. A repository without all solutions runs the student's code by default.
  ///
  /// - Parameter named: the value of `--lesson`. The default is the last lab that the student has written.
  static func forCluster(_ named: Lesson?, from source: CodeSource, in context: Context) throws -> LessonSelection {
    let checkout = context.checkout
    let solved = clusterLessons.prefix { checkout.exists($0.sourceFolder) }
    let lacksSolutions = solved.count < clusterLessons.count
    guard source == .allLabs || (source == .labs && lacksSolutions) else {
      for lesson in wrapperLessons + [named].compactMap(\.self) { try context.require(lesson, from: .reference) }
      return LessonSelection(lesson: solved.last ?? wrapperLessons[0], own: [], extras: Array(solved))
    }
    let written = try clusterLessons.filter(checkout.isWritten)
    let lesson = named ?? written.last ?? (source == .labs ? solved.last : nil) ?? clusterLessons[0]
    try context.require(lesson, from: .labs)
    let withheld = wrapperLessons.filter { !checkout.exists($0.sourceFolder) }
    if let missing = withheld.first(where: { !written.contains($0) }) {
      throw CommandError.failed(
        "a real cluster needs a \(missing.layer.rawValue), so finish lab \(missing.number) first; until then,"
          + " `swift run lab demo` runs your servers in a simulation")
    }
    let lessonsUpToSelected = clusterLessons.prefix { $0 != lesson } + [lesson]
    let built = clusterLessons.filter((lessonsUpToSelected + wrapperLessons + withheld.withPrerequisites).contains)
    let wanted = lessonsUpToSelected.filter { written.contains($0) || ($0 == lesson && source == .allLabs) }
    let own = checkout.usableLabs(Array(wanted), among: built)
    return LessonSelection(lesson: lesson, own: own, wrappers: wrapperLessons, extras: built)
  }
}
