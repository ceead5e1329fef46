/// Cuts a student's files out of a solution: every solution between marks becomes a call of `hole`, the rest is copied.
package struct Cutter {
  private let lesson: Int

  package init(lesson: Int) { self.lesson = lesson }

  /// A place in the lesson's sources where a mark is wrong.
  package struct Fault: Equatable, Encodable {
    package let file: String
    package let line: Int
    package let message: String
  }

  /// The student's text of one file, in which these holes are filled.
  package static func cut(_ text: String, filling filled: [String] = []) -> String {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    let marks = Marks(in: text).marks.filter { !filled.contains($0.hole) }
    for mark in marks.reversed() {
      lines.replaceSubrange(mark.lines, with: [mark.indentation + call(of: mark)])
    }
    if !marks.isEmpty { importHoles(in: &lines) }
    return lines.joined(separator: "\n")
  }

  /// Adds the import that a call of `hole` needs to the imports of the file, in alphabetical order.
  private static func importHoles(in lines: inout [String]) {
    let line = "import Holes"
    guard let last = lines.lastIndex(where: { $0.hasPrefix("import ") }) else { return }
    let place = lines.firstIndex { $0.hasPrefix("import ") && $0 > line }
    lines.insert(line, at: place ?? last + 1)
  }

  private static func call(of mark: Mark) -> String {
    mark.value.map { "return hole(\"\(mark.hole)\", \($0))" } ?? "hole(\"\(mark.hole)\")"
  }

  /// What is wrong with the marks of a lesson's files: with each mark, and with their numbers together.
  package func faults(in files: [(path: String, text: String)]) -> [Fault] {
    var faults: [Fault] = []
    var places: [Int: Fault] = [:]
    for file in files {
      let marks = Marks(in: file.text)
      faults += marks.errors.map { Fault(file: file.path, line: $0.line, message: $0.message) }
      for mark in marks.marks {
        let place = Fault(file: file.path, line: mark.lines.lowerBound + 1, message: "")
        faults += record(mark, at: place, in: &places)
      }
    }
    return faults + gaps(in: places)
  }

  private func record(_ mark: Mark, at place: Fault, in places: inout [Int: Fault]) -> [Fault] {
    let numbers = mark.hole.split(separator: ".").compactMap { Int($0) }
    guard numbers.count == 2, numbers[0] == lesson, numbers[1] > 0 else {
      return [place.saying("hole \(mark.hole) is not one of this lesson's, which are numbered from \(lesson).1")]
    }
    if let first = places[numbers[1]] {
      return [place.saying("hole \(mark.hole) is already at \(first.file):\(first.line); holes need different numbers")]
    }
    places[numbers[1]] = place
    return []
  }

  private func gaps(in places: [Int: Fault]) -> [Fault] {
    guard let last = places.keys.max(), let end = places[last] else { return [] }
    return (1...last).filter { places[$0] == nil }.map {
      end.saying("there is a hole \(lesson).\(last) but no hole \(lesson).\($0); numbers have no gaps")
    }
  }
}

extension Cutter.Fault {
  fileprivate func saying(_ message: String) -> Cutter.Fault {
    Cutter.Fault(file: file, line: line, message: message)
  }
}
