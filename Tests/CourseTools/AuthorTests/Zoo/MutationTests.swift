import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import author

@Suite("Mutations", .deadline)
struct MutationTests {
  /// The lines that take the place of others, as all mutations of a kind leave them.
  private func edits(_ kind: String, of code: String) -> [String] {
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
    #expect(edits("bound", of: code) == expected)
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
    #expect(edits("condition", of: code) == expected)
  }

  @Test("operators are replaced and arguments are swapped")
  func operators() {
    #expect(edits("operator", of: "a = b && c") == ["a = b || c"])
    #expect(edits("arguments", of: "a.b(c: d.e(), f: g)") == ["a.b(c: g, f: d.e())"])
    #expect(edits("arguments", of: "func a(b: C, d: E) {}") == [])
    #expect(edits("arguments", of: "a = max(b, c)") == [])
    #expect(
      edits("name", of: "a = b.voters.first") == ["a = b.members.first", "a = b.learners.first", "a = b.voters.last"])
  }

  @Test("a returned Boolean or array is replaced with a constant")
  func constants() {
    #expect(edits("constant", of: "a = true") == ["a = false"])
    #expect(edits("constant", of: "var a: Bool { b.c }") == ["var a: Bool { true }", "var a: Bool { false }"])
    #expect(edits("constant", of: "func a() -> [B] { c() }") == ["func a() -> [B] { [] }"])
    let code = "func a() -> Bool {\n  guard b else { return c }\n  return d\n}"
    #expect(edits("constant", of: code).contains("return true"))
    #expect(edits("constant", of: code).contains("guard b else { return false }"))
  }

  private let function = """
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
    let dropped = Mutator(function).mutations.filter { $0.kind == "statement" }
    #expect(
      dropped.map { $0.before.joined(separator: " ") } == [
        "f( g, h)", "if i { j() } else { k() }", "j()", "k()", "case .m: n()", "p .q()",
      ])
    #expect(dropped.map(\.line) == [5, 7, 8, 10, 13, 15])
    #expect(dropped[4].after == ["case .m: break"])
  }

  @Test("each mutation changes the line that it reports, and no mutation is repeated")
  func isWhole() throws {
    let mutations = Mutator(function).mutations
    #expect(Set(mutations.map(\.text)).count == mutations.count)
    for mutation in mutations {
      let first = try #require(mutation.before.first)
      #expect(function.lines[mutation.line - 1].contains(first))
      #expect(mutation.text != function)
    }
  }

  @Test(
    "every lesson has mutations of every kind", arguments: TestSize.choose(quick: [Lesson.all[1]], full: Lesson.all))
  func lessons(lesson: Lesson) throws {
    let kinds = try Checkout.own.sources(in: lesson.sourceFolder).flatMap { Mutator($0.text).mutations.map(\.kind) }
    #expect(Set(kinds) == Set(Mutator.kinds))
  }
}
