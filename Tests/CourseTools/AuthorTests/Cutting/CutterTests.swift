import Console
import TestTraits
import Testing

@testable import Course
@testable import author

/// `Cutter` turns a solution into a starter, by replacing the code between hole markers with a call to `hole`.
@Suite("Generating labs from solutions", .deadline)
struct CutterTests {
  private let cutter = Cutter(lesson: Lesson.all[0])

  @Test("a solution becomes a call to hole, with its placeholder value and indentation")
  func cutsValue() {
    let source = """
      func wins() -> Bool {
          // hole 1.1: return Reply(term: term, granted: false)
          let half = count / 2
          return votes > half
          // end of hole 1.1
      }

      """
    #expect(
      Cutter.cut(source) == """
        func wins() -> Bool {
            return hole("1.1", Reply(term: term, granted: false))
        }

        """)
  }

  @Test("a solution that returns nothing becomes a call with no placeholder value")
  func cutsVoid() {
    #expect(Cutter.cut("  // hole 1.2\n  x()\n  // end of hole 1.2\n") == "  hole(\"1.2\")\n")
  }

  @Test("every solution in a file is removed, and everything else is copied verbatim")
  func copiesTheRest() {
    let source = "a\n\n// hole 1.1\nx\n// end of hole 1.1\n\tb\n// hole 1.2: return 3\ny\nz\n// end of hole 1.2\nc"
    #expect(Cutter.cut(source) == "a\n\nhole(\"1.1\")\n\tb\nreturn hole(\"1.2\", 3)\nc")
    #expect(Cutter.cut("no markers\r\n\n") == "no markers\r\n\n")
    #expect(Cutter.cut("") == "")
  }

  @Test("a file with a hole imports Holes, in alphabetical order")
  func importsHoles() {
    let hole = "// hole 1.1\nx\n// end of hole 1.1\n"
    #expect(
      Cutter.cut("import Bytes\nimport Vocabulary\n\n" + hole).hasPrefix(
        "import Bytes\nimport Holes\nimport Vocabulary\n"))
    #expect(Cutter.cut("import Bytes\n\n" + hole).hasPrefix("import Bytes\nimport Holes\n\n"))
    #expect(Cutter.cut("import Bytes\n\nx\n") == "import Bytes\n\nx\n")
  }

  @Test(
    "an invalid marker is reported with its line number",
    arguments: [
      ("// hole 1.1\nx\n", 1, "has no \"// end of hole 1.1\""),
      ("x\n// end of hole 1.1\n", 2, "no hole is open"),
      ("// hole 1.1\nx\n// end of hole 1.2\n", 3, "but hole 1.1 is open"),
      ("// hole 1.1\nx\n// hole 1.2\n", 3, "begins before hole 1.1 ends"),
      ("// hole 1.1\n// end of hole 1.1\n", 1, "is empty"),
      ("// hole 1.1: false\nx\n// end of hole 1.1\n", 1, "is not a valid marker"),
      ("// Hole 1.1\nx\n// end of hole 1.1\n", 1, "is not a valid marker"),
      ("// hole 2.1\nx\n// end of hole 2.1\n", 1, "not a valid number in this lesson"),
      ("// hole 1.0\nx\n// end of hole 1.0\n", 1, "not a valid number in this lesson"),
      ("// hole 1.2\nx\n// end of hole 1.2\n", 1, "no hole 1.1"),
    ])
  func reportsInvalidMarker(text: String, line: Int, message: String) {
    let diagnostics = cutter.diagnostics(in: [("A.swift", text)])
    #expect(
      diagnostics.contains { $0.file == "A.swift" && $0.line == line && $0.message.contains(message) }, "\(diagnostics)"
    )
  }

  @Test("hole numbers are unique across a lesson's files")
  func findsDuplicates() {
    let text = "// hole 1.1\nx\n// end of hole 1.1\n"
    let diagnostics = cutter.diagnostics(in: [("A.swift", text), ("B.swift", text)])
    #expect(diagnostics.map(\.file) == ["B.swift"])
    #expect(diagnostics.first?.message == "hole 1.1 is already at A.swift:1; hole numbers must be unique")
  }

  @Test("a retired number leaves a gap, and cannot be used again")
  func retiredNumbers() {
    func messages(forHoles numbers: [Int]) -> [String] {
      let text = numbers.map { "// hole 3.\($0)\nx\n// end of hole 3.\($0)\n" }.joined()
      return Cutter(lesson: Lesson.all[2]).diagnostics(in: [("A.swift", text)]).map(\.message)
    }
    #expect(messages(forHoles: [2, 3]) == [])
    #expect(messages(forHoles: [1, 2]) == ["hole 3.1 is retired; hole numbers are never reused"])
    #expect(messages(forHoles: [3]) == ["there is a hole 3.3 but no hole 3.2; hole numbers must be consecutive"])
  }

  @Test("comments that mention holes are not markers")
  func ignoresOrdinaryComments() {
    #expect(
      HoleMarkers(in: "// hole in the log\n/// A hole is 1.2 lines long\n// the end of hole\n") == HoleMarkers(in: ""))
  }

  @Test("holes may appear in any order within a file")
  func acceptsAnyOrder() {
    let text = "// hole 1.2\nx\n// end of hole 1.2\n// hole 1.1\nx\n// end of hole 1.1\n"
    #expect(cutter.diagnostics(in: [("A.swift", text)]) == [])
  }
}
