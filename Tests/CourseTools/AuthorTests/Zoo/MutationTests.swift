import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import author

/// For mutation testing, `Mutator` lists small edits to a solution. Each has the lines `before` and `after` it, and the
/// whole edited `text`.
@Suite("Mutations", .deadline)
struct MutationTests {
  /// Returns the mutated code for each mutation of one kind.
  private func mutatedLines(_ kind: String, of code: String) -> [String] {
    Mutator(code).mutations.filter { $0.kind == kind }.map { $0.after.joined(separator: " ") }
  }

  @Test("the tokenizer skips comments and white space")
  func tokens() {
    let code = "let a = b.next + 12 // + 1\nprint(\"x < \\(y ? \"}\" : \")\") z\") /* { */ 0..<n !p"
    #expect(
      Tokenizer.tokens(of: code).map { String($0.text) } == [
        "let", "a", "=", "b", ".next", "+", "12", "print", "(", "\"x < \\(y ? \"}\" : \")\") z\"", ")", "0", "..<",
        "n", "!", "p",
      ])
  }

  @Test(
    "unusual literals and comments do not swallow the next line",
    arguments: [##"#"say "hi"#"##, ##"#"\"#"##, "/\"/", "/* a /* b */ \" */", "#\"\"\"\n\"\"\"\n\"\"\"#"])
  func unusualLiterals(literal: String) {
    #expect(Tokenizer.tokens(of: "\(literal)\nreturn x").suffix(2).map(\.text) == ["return", "x"])
  }

  @Test(
    "a bound is shifted by one",
    arguments: [
      ("a = b < c", ["a = b <= c"]),
      ("a = b >= c", ["a = b > c"]),
      ("a = b..<c", ["a = b...c"]),
      ("a = b.next", ["a = b"]),
      ("a = b + 1", ["a = b", "a = b + 2"]),
      ("a = max(b, c)", ["a = min(b, c)"]),
      ("let a: Set<Int>", []),
    ])
  func bounds(code: String, expected: [String]) {
    #expect(mutatedLines("bound", of: code) == expected)
  }

  @Test(
    "each condition is negated",
    arguments: [
      (
        "guard a, let b = c(d, e), f.g else { return }",
        ["guard !(a), let b = c(d, e), f.g else { return }", "guard a, let b = c(d, e), !(f.g) else { return }"]
      ),
      ("if a { b() }", ["if !(a) { b() }"]),
      ("while a() { b() }", ["while !(a()) { b() }"]),
      ("if case .a(let b) = c { d() }", []),
      ("return a.b(c) ? d : e", ["return !(a.b(c)) ? d : e"]),
      ("f(a ? b : c)", ["f(!(a) ? b : c)"]),
      ("a = !b", ["a = b"]),
      ("a = b == c", ["a = b != c"]),
    ])
  func conditions(code: String, expected: [String]) {
    #expect(mutatedLines("condition", of: code) == expected)
  }

  @Test("operators are replaced and arguments are swapped")
  func operators() {
    #expect(mutatedLines("operator", of: "a = b && c") == ["a = b || c"])
    #expect(mutatedLines("arguments", of: "a.b(c: d.e(), f: g)") == ["a.b(c: g, f: d.e())"])
    #expect(mutatedLines("arguments", of: "func a(b: C, d: E) {}") == [])
    #expect(mutatedLines("arguments", of: "a = max(b, c)") == [])
    #expect(
      mutatedLines("name", of: "a = b.voters.first") == [
        "a = b.members.first", "a = b.learners.first", "a = b.voters.last",
      ])
  }

  @Test("a returned Boolean or array is replaced with a constant")
  func constants() {
    #expect(mutatedLines("constant", of: "a = true") == ["a = false"])
    #expect(mutatedLines("constant", of: "var a: Bool { b.c }") == ["var a: Bool { true }", "var a: Bool { false }"])
    #expect(mutatedLines("constant", of: "func a() -> [B] { c() }") == ["func a() -> [B] { [] }"])
    let code = "func a() -> Bool {\n  guard b else { return c }\n  return d\n}"
    #expect(mutatedLines("constant", of: code).contains("return true"))
    #expect(mutatedLines("constant", of: code).contains("guard b else { return false }"))
  }

  private let sampleCode = """
    struct A {
      var b = 1
      func c() {
        let d = e
        f(
          g, h)
        if i {
          j()
        } else {
          k()
        }
        switch l {
        case .m: n()
        case .o:
          p
            .q()
        }
      }
    }
    """

  @Test("each statement is deleted in full, and declarations are kept")
  func statements() {
    let deletions = Mutator(sampleCode).mutations.filter { $0.kind == "statement" }
    #expect(
      deletions.map { $0.before.joined(separator: " ") } == [
        "f( g, h)", "if i { j() } else { k() }", "j()", "k()", "case .m: n()", "p .q()",
      ])
    #expect(deletions.map(\.line) == [5, 7, 8, 10, 13, 15])
    #expect(deletions[4].after == ["case .m: break"])
  }

  @Test("each mutation changes the line that it reports, and no mutation is repeated")
  func mutationsAreDistinct() throws {
    let mutations = Mutator(sampleCode).mutations
    #expect(Set(mutations.map(\.text)).count == mutations.count)
    for mutation in mutations {
      let firstLine = try #require(mutation.before.first)
      #expect(sampleCode.lines[mutation.line - 1].contains(firstLine))
      #expect(mutation.text != sampleCode)
    }
  }

  @Test(
    "every lesson has mutations of every kind", arguments: TestSize.choose(quick: [Lesson.all[1]], full: Lesson.all))
  func lessons(lesson: Lesson) throws {
    let kinds = try Checkout.repository.sources(in: lesson.sourceFolder).flatMap {
      Mutator($0.text).mutations.map(\.kind)
    }
    #expect(Set(kinds) == Set(Mutator.kinds))
  }
}
