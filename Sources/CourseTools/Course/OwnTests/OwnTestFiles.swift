import Console

/// The files that a student has added to a lesson's test folder.
///
/// A test is the student's own if no points table lists it. A file is their own if it has only such tests, or if its
/// name or its folder's starts with `My`, which also covers files of helpers.
package struct OwnTestFiles: Sendable {
  /// The files, by their paths in the checkout.
  package private(set) var paths: [String] = []
  /// Those that may instead be an instructor's graded tests, whose points have been forgotten.
  package private(set) var ambiguousPaths: [String] = []
  /// Whether the student has any tests, in these files or in the course's.
  package private(set) var hasTests = false
  /// The names of the course's tests.
  let courseTests: Set<String>

  package init(of lesson: Lesson, in checkout: Checkout) throws {
    courseTests = Set(try checkout.pointsTable(of: lesson).tests)
    for name in checkout.swiftFiles(in: lesson.testFolder) {
      let path = "\(lesson.testFolder)/\(name)"
      guard !lesson.isHiddenTest(path) else { continue }
      let text = String(decoding: try checkout.bytes(of: path), as: UTF8.self)
      let isNamedAsOwn = name.split(separator: "/").contains { $0.hasPrefix("My") }
      let tests = text.containsBytes("@Test") ? Declaration.cached(in: text).compactMap(\.testName) : []
      let unlisted = tests.count { !courseTests.contains($0) }
      if unlisted > 0 || isNamedAsOwn { hasTests = true }
      guard unlisted == tests.count, unlisted > 0 || isNamedAsOwn else { continue }
      paths.append(path)
      if !isNamedAsOwn, text.containsBytes(".graded(") { ambiguousPaths.append(path) }
    }
  }
}
