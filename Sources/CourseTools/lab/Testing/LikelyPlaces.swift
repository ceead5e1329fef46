import Console
import Course

/// The student's functions that are most likely to contain the bug, according to the coverage of the tests.
struct LikelyPlaces: Equatable {
  struct Place: Equatable {
    let path: String
    let line: Int
    let function: String
    /// The hole that the function contained, if any.
    let hole: String?
  }

  var places: [Place] = []

  /// The hole of the most likely function.
  var hole: String? { places.first?.hole }

  /// One location per line; empty if there are none.
  var text: String {
    let lines = places.map { "\($0.path):\($0.line): \($0.function)\($0.hole.map { " (hole \($0))" } ?? "")" }
    return FailureSummary.block("Suspects, from the code that the failing tests ran:", lines.joined(separator: "\n"))
  }
}

extension LikelyPlaces {
  /// Locates the reported failure after a run of the full suite. Only functions that the student has written or changed
  /// are considered.
  init(of grade: Grade, map: @autoclosure () throws -> CounterMap?, in checkout: Checkout) throws {
    guard let focus = grade.focus, focus.verdict == .failed, grade.results.contains(where: \.isJudged),
      let map = try map()
    else { return }
    // If the originals are unknown, every function counts as the student's.
    let files = grade.own.flatMap { (try? LessonFiles(of: $0, in: checkout))?.files ?? [] }
    let originals = Dictionary(files.map { ($0.path, $0.text ?? "") }) { first, _ in first }
    func original(of function: SourceFunction) -> String { originals[function.path(in: checkout.root)] ?? "" }
    places = FaultLocator(grade.results, focus: focus, map: map).suspects { !$0.isUnchanged(in: original(of: $0)) }.map
    {
      Place(path: $0.path(in: checkout.root), line: $0.line, function: $0.name, hole: $0.hole(in: original(of: $0)))
    }
  }
}
