import Console
import Course

/// The differences between the student's files for a lesson and the reference solution. Holes come first, in the
/// order in which they are filled, followed by changes outside the holes.
struct SolutionComparison: Encodable {
  let lesson: Int
  let passages: [DiffHunk]

  /// Compares the hole or file that `selector` names, or the whole lesson if `selector` is nil.
  init(of lesson: Lesson, in checkout: Checkout, only selector: String? = nil) throws {
    self.lesson = lesson.number
    let folders = [lesson.sourceFolder, lesson.labFolder]
    let names = Set(folders.flatMap { checkout.swiftFiles(in: $0) }).sorted()
    func text(_ folder: String, _ name: String) throws -> String {
      checkout.exists("\(folder)/\(name)") ? try checkout.text(of: "\(folder)/\(name)") : ""
    }
    let solutions = try names.map { (name: $0, text: try text(lesson.sourceFolder, $0)) }
    let holes = solutions.flatMap { HoleMarkers(in: $0.text).holes.map(\.hole) }.sorted(by: OpenHole.precedes)
    if let selector, !names.contains(selector), !holes.contains(selector) {
      throw CommandError.usage(
        "lesson \(lesson.number) has no hole or file \"\(selector)\"; `swift run lab hint \(lesson.number)` lists its"
          + " holes, and its files are \(listed(names))")
    }
    let hunks = try solutions.flatMap { name, solution in
      DiffHunk.hunks(
        in: try text(lesson.labFolder, name), solution: solution, file: "\(lesson.labFolder)/\(name)")
    }
    let wanted = hunks.filter { hunk in
      selector.map { hunk.holes.contains($0) || hunk.file == "\(lesson.labFolder)/\($0)" } ?? true
    }
    self.passages =
      holes.compactMap { hole in wanted.first { $0.holes.first == hole } } + wanted.filter(\.holes.isEmpty)
  }
}
