import Console

/// A lesson's known mistakes, each with the function that contains it and the tests that it fails.
///
/// A set of failing tests locates a bug better than any single test. A student's failures are therefore compared with
/// those of the known mistakes, and the closest matches suggest which functions to check.
package struct KnownMistakes: Equatable {
  /// A function of the lesson.
  package struct Place: Hashable {
    package let function: String
    /// The name of its file.
    package let file: String

    package init(function: String, file: String) {
      self.function = function
      self.file = file
    }

    /// The function that contains a 1-based line of a source file; nil if there is none.
    ///
    /// Nesting is inferred from indentation. Of nested declarations, the outermost one is returned.
    package static func function(at line: Int, in text: String) -> String? {
      var indentation = Int.max
      var function: String?
      for line in text.lines.prefix(line).reversed() where !line.trimmed.isEmpty {
        let own = line.prefix { $0 == " " }.count
        guard own < indentation else { continue }
        function = name(declaredIn: line) ?? function
        // A closing bracket belongs to a line with the same indentation.
        indentation = line.trimmed.hasPrefix(")") || line.trimmed.hasPrefix("}") ? own + 1 : own
      }
      return function
    }

    private static let modifiers: Set = ["public", "package", "private", "fileprivate", "static", "mutating"]

    /// The name of the function, initializer, subscript or computed property that a line declares. Only lines indented
    /// by at most four spaces can declare a member.
    package static func name(declaredIn line: some StringProtocol) -> String? {
      guard line.prefix(while: { $0 == " " }).count <= 4, !line.contains("//") else { return nil }
      let words = line.split(whereSeparator: { !$0.isLetter && !$0.isNumber }).map { String($0) }
        .drop { modifiers.contains($0) }
      switch words.first {
      case "func": return words.dropFirst().first
      case "init", "subscript": return words.first
      case "var", "let": return line.contains("{") ? words.dropFirst().first : nil
      default: return nil
      }
    }
  }

  package struct Mistake: Equatable {
    package let place: Place
    /// The names of the tests.
    package let failing: Set<String>

    package init(place: Place, failing: Set<String>) {
      self.place = place
      self.failing = failing
    }
  }

  /// The way in which a test exercises the code.
  package enum Kind: String, Sendable {
    /// The test calls the student's functions directly.
    case direct
    /// The test simulates a scripted run, which is the same every time.
    case script
    /// The test simulates randomized runs.
    case random

    /// The weight of such a test's failure in locating a mistake, relative to a scripted test.
    fileprivate var weight: Double { self == .direct ? 8 : 1 }
  }

  package let mistakes: [Mistake]
  /// The kind of each test that is not scripted.
  private let kinds: [String: Kind]
  /// The number of mistakes that fail each test.
  private let causes: [String: Int]

  package init(_ mistakes: [Mistake], kinds: [String: Kind] = [:]) {
    self.mistakes = mistakes.map { Mistake(place: $0.place, failing: Self.certain($0.failing, kinds)) }
    self.kinds = kinds.filter { $0.value != .script }
    causes = Dictionary(self.mistakes.flatMap(\.failing).map { ($0, 1) }, uniquingKeysWith: +)
  }

  /// The maximum number of functions to suggest.
  private static let most = 7
  /// The weight of failures in the same suites, relative to failures of the same tests.
  private static let suiteWeight = 0.2

  /// The functions most likely to contain a mistake that fails these tests, in descending order of likelihood. Empty if
  /// no known mistake fails a test in the same suites.
  package func places(of failing: Set<String>) -> [Place] {
    let failing = Self.certain(failing, kinds)
    let suites = Set(failing.map(Self.suite(of:)))
    var likeness: [Place: Double] = [:]
    for mistake in mistakes {
      let ofTests = Self.likeness(of: mistake.failing, failing, weight)
      let ofSuites = Self.likeness(of: Set(mistake.failing.map(Self.suite(of:))), suites) { _ in 1 }
      likeness[mistake.place] = max(likeness[mistake.place] ?? 0, ofTests + Self.suiteWeight * ofSuites)
    }
    let counts = Dictionary(mistakes.map { ($0.place, 1) }, uniquingKeysWith: +)
    func order(_ place: Place, _ likeness: Double) -> (Double, Int, String, String) {
      (-likeness, -counts[place, default: 0], place.file, place.function)
    }
    let known = likeness.filter { $0.value > 0 }.sorted { order($0.key, $0.value) < order($1.key, $1.value) }
    return known.prefix(Self.most).map(\.key)
  }

  /// The suite to which a test belongs.
  private static func suite(of test: String) -> String { String(test.prefix { $0 != "/" }) }

  /// The weighted Jaccard similarity of two sets, from 0 to 1.
  private static func likeness(
    of one: Set<String>, _ other: Set<String>, _ weight: (String) -> Double
  ) -> Double {
    func sum(_ names: Set<String>) -> Double { names.reduce(0) { $0 + weight($1) } }
    return sum(one.intersection(other)) / sum(one.union(other))
  }

  /// The failing tests that are not randomized, or all of them if there are no such tests.
  private static func certain(_ failing: Set<String>, _ kinds: [String: Kind]) -> Set<String> {
    let certain = failing.filter { kinds[$0] != .random }
    return certain.isEmpty ? failing : certain
  }

  /// A test is more informative if few mistakes fail it, and if it calls the code directly.
  private func weight(of test: String) -> Double {
    (kinds[test] ?? .script).weight / Double(1 + causes[test, default: 0])
  }

  /// Removes one mistake, for leave-one-out evaluation.
  package func without(_ mistake: Mistake) -> KnownMistakes {
    var others = mistakes
    let failing = Self.certain(mistake.failing, kinds)
    others.firstIndex { $0.place == mistake.place && $0.failing == failing }.map { _ = others.remove(at: $0) }
    return KnownMistakes(others, kinds: kinds)
  }
}

// The file format has one line per test, followed by one line per mistake that refers to the tests by number.

extension KnownMistakes {
  /// The source of the mistakes in a file.
  package enum Origin: String, CaseIterable, Sendable {
    /// The known bugs in Tests/Zoo.
    case bugs
    /// Mutations of the solution.
    case edits
  }

  /// The file of a lesson's mistakes.
  package static func file(of lesson: Lesson, from origin: Origin) -> String {
    "\(folder)/\(lesson.number)-\(origin.rawValue).txt"
  }

  package static let folder = "\(Layout.folder(of: "Generated"))/mistakes"

  /// Loads a lesson's known mistakes. Missing files are skipped.
  package init(of lesson: Lesson, in checkout: Checkout, from origins: [Origin] = Origin.allCases) throws {
    let files = origins.map { Self.file(of: lesson, from: $0) }.filter(checkout.exists)
    let parts = try files.map { KnownMistakes(parsing: try checkout.text(of: $0)) }
    self.init(parts.flatMap(\.mistakes), kinds: parts.reduce(into: [:]) { $0.merge($1.kinds) { $1 } })
  }

  private static let heading = """
    # Generated by `lab bugs --all --write` and `lab mutate --write`. The tests are listed first. Each later line is a
    # known mistake: its file, its function and the numbers of the tests it fails. `lab test` uses them to locate bugs.
    """

  package var text: String {
    let tests = causes.keys.sorted()
    let numbers = Dictionary(uniqueKeysWithValues: zip(tests, 1...))
    let lines = mistakes.map { mistake in
      let own = mistake.failing.compactMap { numbers[$0] }.sorted().map { " \($0)" }.joined()
      return "\(mistake.place.file) \(mistake.place.function)\(own)"
    }
    let names = tests.map { "\((kinds[$0] ?? .script).rawValue) \($0)" }
    return ([Self.heading] + names + lines.sorted()).joined(separator: "\n") + "\n"
  }

  package init(parsing text: String) {
    var tests: [String] = []
    var kinds: [String: Kind] = [:]
    var mistakes: [Mistake] = []
    for line in text.lines where !line.hasPrefix("#") {
      let words = line.split(separator: " ").map(String.init)
      if words.count == 2, let kind = Kind(rawValue: words[0]) {
        tests.append(words[1])
        kinds[words[1]] = kind
      } else if words.count > 2 {
        let own = words.dropFirst(2).compactMap { Int($0) }.filter { tests.indices.contains($0 - 1) }
        mistakes.append(
          Mistake(place: Place(function: words[1], file: words[0]), failing: Set(own.map { tests[$0 - 1] })))
      }
    }
    self.init(mistakes, kinds: kinds)
  }
}
