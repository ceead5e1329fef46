import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Scanning declarations", .deadline)
struct DeclarationTests {
  /// The qualified names of the declarations in some code.
  private func names(in code: String) -> [String] {
    Declaration.all(in: code).map { ($0.owners + [$0.name]).joined(separator: ".") }
  }

  @Test("types and their members are found with their lines, but local declarations are not")
  func outline() {
    let code = """
      import struct Foundation.Date
      public struct Log<Entry> {
        enum Kind { case noop }
        @inlinable
        public private(set) var count = 0
        init?(case value: Int, let: Int) { let local = 1; func helper() {} }
        func last(
          or other: () -> Int = { 0 }
        ) -> Int {
          other()
        }

      }
      extension Log.Kind { static let `default` = if let a = b { c } else { d } }
      """
    let declarations = Declaration.all(in: code)
    #expect(
      names(in: code) == [
        "Log", "Log.Kind", "Log.Kind.noop", "Log.count", "Log.init", "Log.last", "Log.Kind", "Log.Kind.`default`",
      ])
    #expect(declarations.map(\.lines) == [2...13, 3...3, 3...3, 5...5, 6...6, 7...11, 14...14, 14...14])
    #expect(declarations[3].has("public") && !declarations[3].has("private"))
    #expect([5, 8, 11, 12].map { declarations.function(containing: $0...$0)?.name } == [nil, "last", "last", nil])
  }

  @Test(
    "keywords that are modifiers, names or text declare nothing",
    arguments: [
      ("class A { class func f() {}; final class B {} }", ["A", "A.f", "A.B"]),
      ("actor A { var actor = 1; var copy = actor\n func f() {} }", ["A", "A.actor", "A.copy", "A.f"]),
      ("let a = \"func f() {\" // func g()\n/* func h() /* } */ */ let b = 1", ["a", "b"]),
    ])
  func lookAlikes(code: String, expected: [String]) { #expect(names(in: code) == expected) }

  @Test(
    "an extension is named after its type",
    arguments: [("[UInt8]", "[UInt8]"), ("[Int: Log]: P", "[Int:Log]"), ("Log<Int>", "Log"), ("A.B where C: D", "A.B")])
  func extensions(header: String, name: String) {
    #expect(names(in: "extension \(header) { func f() {} }") == [name, name + ".f"])
  }

  @Test("code that does not compile is scanned as far as possible")
  func brokenCode() {
    #expect(names(in: "struct A { func f(a: Int { } func g() {} ") == ["A", "A.f", "A.g"])
    #expect(names(in: "} ) ) func f() { } } func") == ["f"])
    #expect(names(in: String(repeating: "struct A { ", count: 20_000)).count == 33)
  }

  /// `lab search` explores many schedules. Its presets are the test functions of the lesson's suite in `Tests/Search`.
  @Test(
    "lab search lists exactly the tests of the lesson's suite",
    arguments: [
      ("@Test func bare() {}", ["bare"]),
      ("@Testing.Test\n@MainActor private func qualified() throws {}", ["qualified"]),
      ("@Test(\"func a()\", .enabled { true }, arguments: [1]) func sized(n: Int) {}", ["sized"]),
      ("// @Test(\"Slow\")\n// func slow() {}\nfunc helper() {}", []), ("/* @Test(\"Slow\") func slow() {} */", []),
      ("let text = \"\"\"\n@Test(\"A\") func quoted() {}\n\"\"\"", []),
      (
        "#if false\n@Test func off() {}\n#if true\n@Test func inner() {}\n#endif\n#else\n@Test func on() {}\n#endif",
        ["on"]
      ),
      ("#if true\n@Test func on() {}\n#elseif DEBUG\n@Test func off() {}\n#endif", ["on"]),
      ("#if DEBUG\n@Test func both() {}\n#else\n@Test func both() {}\n#endif", ["both"]),
      ("@Test func `two leaders`() {}", ["`two leaders`"]),
      ("}\nstruct Other { @Test(\"A\") func other() {}", []),
    ])
  func presets(code: String, expected: [String]) throws {
    try withCheckout(of: []) { checkout in
      try checkout.write("struct Search1 {\n@Test(\"A\") func first() {}\n\(code)\n}", to: "Tests/Search/Search1.swift")
      try checkout.write("extension Search1 { @Test func added() {} }", to: "Tests/Search/My.swift")
      let presets = try checkout.presets(of: Lesson.all[0])
      #expect(presets == ["first"] + expected + ["added"])
    }
  }

  @Test("the command that repeats a preset quotes a name in backticks")
  func quotedPreset() throws {
    let command = try SearchCommand(parsing: ["1"])
    #expect(command.commandLine(for: "losses").hasSuffix("--only losses"))
    #expect(command.commandLine(for: "`S1's vote`").hasSuffix(#"--only '`S1'\''s vote`'"#))
  }
}
