import Console
import Course
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import KnownBugs

/// A known bug's edit finds a piece of code and replaces it. Rewording the code's comments must not break the edit.
@Suite("Known bugs and comments", .deadline)
struct BugCommentTests {
  private static let source = """
    // hole 1.1
    a()
    // Unlike a(), this
    // is second.
    b()  // Why.
    c("\\"//")
    // end of hole 1.1

    """

  private func apply(_ find: String, _ replacement: String) throws -> AppliedEdit {
    try AppliedEdit(.init(file: "A.swift", find: find, replacement: replacement), in: Self.source)
  }

  @Test("an edit matches across comments, and keeps them", arguments: ["a()\nb()\nc", "a()\n// Old.\nb()  // Old.\nc"])
  func matchesAcrossComments(find: String) throws {
    let edit = try apply(find, find.replacing("b()", with: "d()"))
    #expect(edit.text == Self.source.replacing("b()", with: "d()"))
    #expect(edit.originalLine == 5)
    #expect(edit.changedLines == 5...5)
  }

  @Test("a comment that quotes code does not make an edit ambiguous")
  func quotedCode() throws {
    #expect(try apply("a()", "a()\nd()").text == Self.source.replacing("a()\n", with: "a()\nd()\n"))
  }

  @Test("a deleted line takes its comments with it")
  func deletesCommentsWithLine() throws {
    let edit = try apply("b()\n", "")
    #expect(edit.text.lines == [0, 1, 5, 6].map { Self.source.lines[$0] })
    #expect(edit.changedLines == 3...3)
  }

  @Test("string literals and hole markers must match", arguments: [#"c("\"//other")"#, "// hole 1.2\na()"])
  func matchesLiteralsAndMarkers(find: String) {
    #expect(throws: CommandError.self) { try apply(find, "") }
  }

  @Test("an edit that only a comment identifies still applies")
  func anchoredOnComment() throws {
    #expect(try apply("// Unlike", "d()\n// Unlike").text == Self.source.replacing("a()\n", with: "a()\nd()\n"))
  }

  @Test("every known bug applies to sources without comments")
  func appliesWithoutComments() throws {
    try withCheckout(of: []) { copy in
      for (path, text) in try Checkout.repository.sources(in: "Sources") {
        try copy.write(UncommentedCode(text).text, to: path)
      }
      let zoo = try copy.makeFolder("Tests").appending(path: "Zoo")
      try FileManager.default.copyContents(at: Checkout.repository.url("Tests/Zoo"), to: zoo)
      for lesson in Lesson.all { #expect(try !Zoo(lesson: lesson, checkout: copy).bugs().isEmpty) }
      #expect(try !ClusterBug.all(in: copy).isEmpty)
    }
  }
}
