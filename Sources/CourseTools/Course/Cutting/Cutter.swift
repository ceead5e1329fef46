/// Generates a student's file from a solution, by replacing the code between each pair of hole markers with a call to
/// `hole`.
package struct Cutter {
  private let lesson: Int

  package init(lesson: Int) { self.lesson = lesson }

  /// An invalid hole marker and its location.
  package struct MarkerDiagnostic: Equatable, Encodable {
    package let file: String
    package let line: Int
    package let message: String
  }

  /// Returns the student's version of a file. The holes in `filled` keep their solutions.
  package static func cut(_ text: String, filling filled: [String] = []) -> String {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    let marks = HoleMarkers(in: text).marks.filter { !filled.contains($0.hole) }
    for mark in marks.reversed() {
      lines.replaceSubrange(mark.lines, with: [mark.indentation + call(of: mark)])
    }
    if !marks.isEmpty { importHoles(in: &lines) }
    return lines.joined(separator: "\n")
  }

  /// Inserts `import Holes` among the file's imports, in alphabetical order.
  private static func importHoles(in lines: inout [String]) {
    let line = "import Holes"
    guard let last = lines.lastIndex(where: { $0.hasPrefix("import ") }) else { return }
    let place = lines.firstIndex { $0.hasPrefix("import ") && $0 > line }
    lines.insert(line, at: place ?? last + 1)
  }

  private static func call(of mark: MarkedHole) -> String {
    mark.value.map { "return hole(\"\(mark.hole)\", \($0))" } ?? "hole(\"\(mark.hole)\")"
  }

  /// Checks the syntax of a lesson's hole markers, and that their numbers are unique and consecutive.
  package func faults(in files: [(path: String, text: String)]) -> [MarkerDiagnostic] {
    var faults: [MarkerDiagnostic] = []
    var places: [Int: MarkerDiagnostic] = [:]
    for file in files {
      let marks = HoleMarkers(in: file.text)
      faults += marks.errors.map { MarkerDiagnostic(file: file.path, line: $0.line, message: $0.message) }
      for mark in marks.marks {
        let place = MarkerDiagnostic(file: file.path, line: mark.lines.lowerBound + 1, message: "")
        faults += record(mark, at: place, in: &places)
      }
    }
    return faults + gaps(in: places)
  }

  private func record(_ mark: MarkedHole, at place: MarkerDiagnostic, in places: inout [Int: MarkerDiagnostic])
    -> [MarkerDiagnostic]
  {
    let numbers = mark.hole.split(separator: ".").compactMap { Int($0) }
    guard numbers.count == 2, numbers[0] == lesson, numbers[1] > 0 else {
      return [place.saying("hole \(mark.hole) is not a valid number in this lesson, whose holes start at \(lesson).1")]
    }
    if let first = places[numbers[1]] {
      return [place.saying("hole \(mark.hole) is already at \(first.file):\(first.line); hole numbers must be unique")]
    }
    places[numbers[1]] = place
    return []
  }

  private func gaps(in places: [Int: MarkerDiagnostic]) -> [MarkerDiagnostic] {
    guard let last = places.keys.max(), let end = places[last] else { return [] }
    return (1...last).filter { places[$0] == nil }.map {
      end.saying("there is a hole \(lesson).\(last) but no hole \(lesson).\($0); hole numbers must be consecutive")
    }
  }
}

extension Cutter.MarkerDiagnostic {
  fileprivate func saying(_ message: String) -> Cutter.MarkerDiagnostic {
    Cutter.MarkerDiagnostic(file: file, line: line, message: message)
  }
}
