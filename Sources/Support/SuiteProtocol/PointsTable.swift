/// What each test is worth. Every folder of a lesson's tests has such a table.
///
/// A line has a test's name, its points and any traits, such as `Votes/late 2` or `Rules/recovers 1 baseline`. An
/// exercise has 0 points, as does a test of the suite `Safety`. `#` starts a comment.
package struct PointsTable: Sendable {
  /// A fact about a test that affects how it is marked.
  package enum Trait: String, Codable, Sendable {
    /// The starter code passes the test already, for example because it checks that something does not happen.
    case baseline
    /// The test calls the student's code directly, although it applies to both forms.
    case direct
    /// The test's input never occurs in a working cluster, so a crash is a safe way to handle it.
    case robustness
    /// The test is in a `Parts` folder.
    case component
    /// The test is in a `Hidden` folder, which students do not receive.
    case hidden
  }

  package static let fileName = "points.txt"

  /// The names of the tests, in the order of their lines.
  package private(set) var tests: [String] = []
  package var points: [String: Int] = [:]
  package private(set) var traits: [String: [Trait]] = [:]

  package init() {}

  /// Adds the lines of a file. `path` is only used in errors.
  package mutating func add(_ text: String, from path: String, withTraits shared: [Trait] = []) throws(SuiteError) {
    for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
      let fields = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).map(String.init)
      guard let test = fields.first else { continue }
      let listedTraits = [Trait.baseline, .direct, .robustness].filter { fields.dropFirst(2).contains($0.rawValue) }
      guard fields.count == 2 + listedTraits.count, test.contains("/"), let value = UInt16(fields[1]) else {
        throw SuiteError(
          description: "\(path):\(index + 1): expected a test and its points, such as `Votes/late 2`, not `\(line)`")
      }
      guard points.updateValue(Int(value), forKey: test) == nil else {
        throw SuiteError(description: "\(path):\(index + 1): \(test) is listed twice")
      }
      tests.append(test)
      traits[test] = shared + listedTraits
    }
  }
}

extension [PointsTable.Trait] {
  /// Whether the grader has to run the test in the submission's process, which could forge its result.
  package var isForgeable: Bool { contains(.component) || contains(.direct) }
}
