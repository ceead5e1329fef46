/// What each test is worth. Every folder of a lesson's tests has such a table, and nothing else assigns points.
///
/// A line has a test's name and its points, such as `Votes/late 2`. An exercise has 0 points. `#` starts a comment.
package struct PointsTable {
  package static let fileName = "points.txt"

  /// The names of the tests, in the order of their lines.
  package private(set) var tests: [String] = []
  package var points: [String: Int] = [:]

  package init() {}

  /// Adds the lines of a file. `path` is only used in errors.
  package mutating func add(_ text: String, from path: String) throws(SuiteError) {
    for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
      let words = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).map(String.init)
      guard let test = words.first else { continue }
      guard words.count == 2, test.contains("/"), let worth = UInt16(words[1]) else {
        throw SuiteError(
          description: "\(path):\(index + 1): expected a test and its points, such as `Votes/late 2`, not `\(line)`")
      }
      guard points.updateValue(Int(worth), forKey: test) == nil else {
        throw SuiteError(description: "\(path):\(index + 1): \(test) is listed twice")
      }
      tests.append(test)
    }
  }
}
