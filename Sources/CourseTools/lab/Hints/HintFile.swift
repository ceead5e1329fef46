import Console
import Course

/// The parsed hint file of one lesson. The format is:
///
///     # Hints for lesson 1: leader election
///
///     ## 1.1 What a majority is
///
///     1. A question …
///        that continues on the next line.
///     2. A pointer to the paper …
///     3. An outline of the answer:
///
///            code
struct HintFile: Equatable {
  private(set) var holes: [Hints] = []
  /// The format errors in the file, with their locations.
  private(set) var errors: [String] = []

  init(_ text: String) {
    for (number, line) in text.lines.enumerated() where !(number == 0 && line.hasPrefix("# ")) {
      read(line, number: number + 1)
    }
    for index in holes.indices { holes[index].steps = holes[index].steps.map { $0.withoutTrailingSpace } }
    errors += holes.filter { $0.steps.count != Hints.count }.map {
      "hole \($0.hole) has \(counted($0.steps.count, "hint")), but needs \(Hints.count)"
    }
  }

  func hints(for hole: String) -> Hints? { holes.first { $0.hole == hole } }

  private mutating func read(_ line: Substring, number: Int) {
    if let heading = line.wholeMatch(of: /## (\d+\.\d+) (\S.*)/) {
      holes.append(Hints(hole: String(heading.1), topic: String(heading.2)))
    } else if let item = line.wholeMatch(of: /(\d+)\. (\S.*)/), let hints = holes.last {
      if Int(item.1) != hints.steps.count + 1 { errors.append("line \(number): hint \(item.1) is out of order") }
      holes[holes.count - 1].steps.append(String(item.2))
    } else if !continueHint(with: line) {
      errors.append("line \(number): \"\(line.shortened(to: 40))\" is not part of a hint")
    }
  }

  /// Appends a continuation line to the current hint. Returns false if the line cannot be part of a hint.
  private mutating func continueHint(with line: Substring) -> Bool {
    guard !line.trimmed.isEmpty else {
      if let last = holes.last?.steps.indices.last { holes[holes.count - 1].steps[last] += "\n" }
      return true
    }
    guard line.hasPrefix("   "), let last = holes.last?.steps.indices.last else { return false }
    holes[holes.count - 1].steps[last] += "\n" + line.dropFirst(3)
    return true
  }
}

extension Checkout {
  /// The hints of a lesson.
  func hints(of lesson: Lesson) throws -> HintFile {
    guard exists(lesson.hints) else {
      if try settings.withholdHints { throw CommandError.failed("your instructor has withheld the hints") }
      throw CommandError.environment(
        "\(lesson.hints) is missing, so there are no hints for lesson \(lesson.number). If you deleted it,"
          + " restore it with `git restore \(lesson.hints)`")
    }
    let file = HintFile(try text(of: lesson.hints))
    if let error = file.errors.first { throw CommandError.environment("cannot parse \(lesson.hints): \(error)") }
    return file
  }
}
