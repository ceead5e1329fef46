import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course

@Suite("Unmatched braces", .deadline)
struct UnmatchedBraceTests {
  private static let code = """
    struct A {
      func a() {
        if x &&
          y {
          print("{")  // {
        }
        for z in all {
          if z {
            b()
          }
        }
      }
      func b() {}
    }
    """

  private func code(without line: Int) -> String {
    Self.code.lines.enumerated().filter { $0.offset != line - 1 }.map(\.element).joined(separator: "\n")
  }

  @Test("the indentation locates the brace", arguments: [(6, 4), (10, 8), (11, 7), (12, 2), (14, 1), (8, 9)])
  func locatesBrace(deletedLine: Int, reportedLine: Int) {
    #expect(UnmatchedBrace.find(in: code(without: deletedLine))?.line == reportedLine)
  }

  @Test("braces in strings and comments do not count")
  func acceptsBalanced() {
    #expect(UnmatchedBrace.find(in: Self.code) == nil)
  }

  @Test(
    "only the cause is shown",
    arguments: [
      ("cannot find 'b' in scope", "Labs/A.swift:8:12: error: missing '}'"),
      ("unterminated string literal", "Labs/A.swift:2:1: error: unterminated"),
    ])
  func showsOneError(firstError: String, expectedError: String) throws {
    try withCheckout(of: []) { checkout in
      try checkout.write(code(without: 10), to: "Labs/A.swift")
      let log = "/p/Labs/A.swift:2:1: error: \(firstError)\n/p/Labs/A.swift:13:1: error: expected '}' in struct\n"
      var output = CompilerOutput(log, of: "/p")
      output.locateUnmatchedBrace(in: checkout)
      // `screenful` has as many errors as fit on a screen.
      #expect(output.screenful.hasPrefix(expectedError) && !output.screenful.contains("in struct"))
    }
  }
}
