import Console

/// What the tools derive from the registry. They never infer anything from a lesson's number.
extension Lesson {
  /// The lessons that every student takes.
  package static let required = all.filter { !$0.isOptional }

  /// The lessons that this one builds on, in course order, followed by the lesson itself.
  package var stack: [Lesson] {
    var numbers: Set = [number]
    // A lesson requires only earlier ones, so one backward pass finds them all.
    for lesson in Lesson.all.reversed() where numbers.contains(lesson.number) { numbers.formUnion(lesson.requires) }
    return Lesson.all.filter { numbers.contains($0.number) }
  }

  /// The lessons that this one builds on, directly or indirectly, in course order.
  package var prerequisites: [Lesson] { stack.dropLast() }

  /// The provided modules that the lesson introduces, in dependency order.
  package var modules: [String] { libraries + checkers }

  /// The course's modules that its code may import. `Package.swift` hides all others from a lab.
  package var importableModules: [String] {
    let libraries = stack.flatMap(\.libraries)
    return ["Vocabulary", "Holes"] + (libraries.isEmpty ? [] : ["Bytes"]) + libraries + prerequisites.map(\.name)
  }

  /// Whether students who received these lessons may skip this one. An instructor who hands out an optional lesson in
  /// place of required ones has assigned it.
  package func isOptional(among lessons: [Lesson]) -> Bool {
    isOptional && Lesson.required.allSatisfy(lessons.contains)
  }

  /// The position of a suite in `suiteOrder`. Unlisted suites come last.
  package func index(ofSuite suite: String) -> Int { suiteOrder.firstIndex(of: suite) ?? suiteOrder.count }
}

// MARK: Tools

extension Lesson {
  /// The lessons that a tool applies to.
  package static func all(with tool: Tool) -> [Lesson] { all.filter { $0.tools.contains(tool) } }

  /// Throws unless a tool applies to the lesson. The error suggests what to run instead.
  package func require(_ tool: Tool) throws {
    guard !tools.contains(tool) else { return }
    throw CommandError.usage(
      "\(tool.title) covers \(Lesson.all(with: tool).phrase), but not lesson \(number) (\(title.lowercased()))."
        + " To watch its servers, run `swift run lab play \(number)`, or `swift run lab demo \(number) --script FILE`"
        + " with a scenario from \(ScenarioFile.folder)")
  }

  /// Fills in the lessons that a help text refers to: `{required}`, or those of a tool, as in `{quiz}`.
  package static func expanding(_ help: String) -> String {
    Tool.allCases.reduce(help.replacing("{required}", with: required.phrase)) { help, tool in
      help.replacing("{\(tool.rawValue)}", with: all(with: tool).phrase)
    }
  }
}

extension Lesson.Tool {
  fileprivate var title: String {
    switch self {
    case .demo: "the guided demo"
    case .fullDemo: "the full demo"
    case .quiz: "the quiz"
    case .cluster: "the real cluster"
    case .search: "the search"
    }
  }
}

// MARK: Numbers

extension Lesson {
  /// Looks up a lesson by its number, as given on the command line.
  package static func named(_ argument: String) throws -> Lesson {
    guard let lesson = all.first(where: { String($0.number) == argument }) else {
      throw CommandError.usage("there is no lesson \"\(argument)\"; lessons are numbered 1 to \(all.count)")
    }
    return lesson
  }

  /// Parses the value of `--labs`, such as `1,3-5`, and returns the lessons in course order.
  package static func list(_ text: String) throws -> [Lesson] {
    let numbers = try text.split(separator: ",", omittingEmptySubsequences: false).flatMap { part in
      let bounds = part.split(separator: "-", omittingEmptySubsequences: false).map { Int($0) }
      guard (1...2).contains(bounds.count), let first = bounds[0], let last = bounds[bounds.count - 1], first <= last,
        first >= 1, last <= all.count
      else {
        throw CommandError.usage(
          "--labs requires a list of labs from 1 to \(all.count), such as 1,3-5, not \"\(text)\"")
      }
      return Array(first...last)
    }
    return all.filter { numbers.contains($0.number) }
  }
}

extension [Lesson] {
  /// These lessons and all that they build on, in course order.
  package var withPrerequisites: [Lesson] { Lesson.all.filter(Set(flatMap(\.stack)).contains) }

  /// The lessons as a phrase, such as `lessons 1 to 5 and 7`.
  package var phrase: String {
    let parts = ranges.flatMap { $0.count > 2 ? ["\($0.lowerBound) to \($0.upperBound)"] : $0.map { "\($0)" } }
    return "lesson\(count == 1 ? "" : "s") \(listed(parts))"
  }

  /// The lessons as a value of `--labs`, such as `1-5,7`.
  package var asOption: String {
    ranges.map { $0.count > 1 ? "\($0.lowerBound)-\($0.upperBound)" : "\($0.lowerBound)" }.joined(separator: ",")
  }

  private var ranges: [ClosedRange<Int>] {
    map(\.number).reduce(into: []) { ranges, number in
      guard let last = ranges.last, last.upperBound + 1 == number else { return ranges.append(number...number) }
      ranges[ranges.count - 1] = last.lowerBound...number
    }
  }
}
