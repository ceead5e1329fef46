import Console

/// The files that a student has added to a lesson's test folder.
///
/// A test is the student's own if no points table lists it. A file is their own if it has only such tests, or if its
/// name or its folder's starts with `My`, which also covers files of helpers. The sources are only scanned for `@Test`,
/// so the exact names of the tests come from the built program.
package struct OwnTestFiles: Sendable {
  /// The files, by their paths in the checkout.
  package private(set) var paths: [String] = []
  /// Those that may instead be an instructor's graded tests, whose points have been forgotten.
  package private(set) var ambiguousPaths: [String] = []
  /// Whether the student has any tests, in these files or in the course's.
  package private(set) var hasTests = false
  /// The names that the course's tests can have.
  private(set) var courseTests: Set<String>

  package init(of lesson: Lesson, in checkout: Checkout) throws {
    courseTests = Set(try checkout.pointsTable(of: lesson).tests)
    for name in checkout.files(in: lesson.testFolder, endingIn: ".swift") {
      let path = "\(lesson.testFolder)/\(name)"
      guard !lesson.isHiddenTest(path) else { continue }
      let text = String(decoding: try checkout.bytes(of: path), as: UTF8.self)
      let isNamedAsOwn = name.split(separator: "/").contains { $0.hasPrefix("My") }
      let tests = Declaration.all(in: text)
      for test in tests where test.statesPoints && !isNamedAsOwn { courseTests.formUnion(test.possibleNames) }
      let unlisted = tests.count { courseTests.isDisjoint(with: $0.possibleNames) }
      if unlisted > 0 || isNamedAsOwn { hasTests = true }
      guard unlisted == tests.count, unlisted > 0 || isNamedAsOwn else { continue }
      paths.append(path)
      if !isNamedAsOwn, text.containsBytes(".graded(") { ambiguousPaths.append(path) }
    }
  }
}

/// A function with the attribute `@Test`.
private struct Declaration {
  /// The function's name after that of each type in its file.
  let possibleNames: [String]
  /// Whether it was written for course version 2, whose tests state their points themselves.
  let statesPoints: Bool

  static func all(in text: String) -> [Declaration] {
    func name(after keyword: Range<String.Index>) -> Substring {
      text[keyword.upperBound...].prefix { $0.isLetter || $0.isNumber || $0 == "_" }
    }
    let types = ["struct ", "class ", "enum ", "actor ", "extension "].flatMap { text.byteRanges(of: $0) }.map(name)
    let functions = text.byteRanges(of: "func ")
    let points = text.byteRanges(of: ".graded(").filter { Int(name(after: $0)) != nil }
    return text.byteRanges(of: "@Test").compactMap { attribute in
      guard let function = functions.first(where: { $0.lowerBound > attribute.lowerBound }) else { return nil }
      return Declaration(
        possibleNames: types.map { "\($0)/\(name(after: function))" },
        statesPoints: points.contains { $0.overlaps(attribute.lowerBound..<function.lowerBound) })
    }
  }
}
