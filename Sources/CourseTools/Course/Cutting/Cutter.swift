/// Generates a student's file from a solution, by replacing the code between each pair of hole markers with a call to
/// `hole`.
package struct Cutter {
  private let lesson: Lesson

  package init(lesson: Lesson) { self.lesson = lesson }

  /// An invalid hole marker and its location.
  package struct MarkerDiagnostic: Equatable, Encodable {
    package let file: String
    package let line: Int
    package let message: String
  }

  /// Returns the student's version of a file. The holes in `filled` keep their solutions.
  package static func cut(_ text: String, filling filled: [String] = []) -> String {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    let holes = HoleMarkers(in: text).holes.filter { !filled.contains($0.hole) }
    for markedHole in holes.reversed() {
      lines.replaceSubrange(markedHole.lines, with: [markedHole.indentation + call(of: markedHole)])
    }
    if !holes.isEmpty { importHoles(in: &lines) }
    return lines.joined(separator: "\n")
  }

  /// Inserts `import Holes` among the file's imports, in alphabetical order.
  private static func importHoles(in lines: inout [String]) {
    let line = "import Holes"
    guard let last = lines.lastIndex(where: { $0.hasPrefix("import ") }) else { return }
    let index = lines.firstIndex { $0.hasPrefix("import ") && $0 > line }
    lines.insert(line, at: index ?? last + 1)
  }

  private static func call(of markedHole: MarkedHole) -> String {
    markedHole.value.map { "return hole(\"\(markedHole.hole)\", \($0))" } ?? "hole(\"\(markedHole.hole)\")"
  }

  /// Checks the syntax of a lesson's hole markers, and that their numbers are unique, and consecutive except for
  /// the retired ones.
  package func diagnostics(in files: [(path: String, text: String)]) -> [MarkerDiagnostic] {
    var diagnostics: [MarkerDiagnostic] = []
    var locations: [Int: MarkerDiagnostic] = [:]
    for file in files {
      let markers = HoleMarkers(in: file.text)
      diagnostics += markers.errors.map { MarkerDiagnostic(file: file.path, line: $0.line, message: $0.message) }
      for markedHole in markers.holes {
        let location = MarkerDiagnostic(file: file.path, line: markedHole.lines.lowerBound + 1, message: "")
        diagnostics += record(markedHole, at: location, in: &locations)
      }
    }
    return diagnostics + gaps(in: locations)
  }

  private func record(
    _ markedHole: MarkedHole, at location: MarkerDiagnostic, in locations: inout [Int: MarkerDiagnostic]
  ) -> [MarkerDiagnostic] {
    let numbers = markedHole.hole.split(separator: ".").compactMap { Int($0) }
    guard numbers.count == 2, numbers[0] == lesson.number, numbers[1] > 0 else {
      return [
        location.withMessage(
          "hole \(markedHole.hole) is not a valid number in this lesson, whose holes start at \(lesson.number).1")
      ]
    }
    if lesson.hasRetired(markedHole.hole) {
      return [location.withMessage("hole \(markedHole.hole) is retired; hole numbers are never reused")]
    }
    if let first = locations[numbers[1]] {
      return [
        location.withMessage(
          "hole \(markedHole.hole) is already at \(first.file):\(first.line); hole numbers must be unique")
      ]
    }
    locations[numbers[1]] = location
    return []
  }

  private func gaps(in locations: [Int: MarkerDiagnostic]) -> [MarkerDiagnostic] {
    guard let last = locations.keys.max(), let end = locations[last] else { return [] }
    return (1...last).filter { locations[$0] == nil && !lesson.retiredHoles.contains($0) }.map {
      end.withMessage(
        "there is a hole \(lesson.number).\(last) but no hole \(lesson.number).\($0); hole numbers must be consecutive")
    }
  }
}

extension Cutter.MarkerDiagnostic {
  fileprivate func withMessage(_ message: String) -> Cutter.MarkerDiagnostic {
    Cutter.MarkerDiagnostic(file: file, line: line, message: message)
  }
}
