import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Recognizing a student's own tests", .deadline)
struct OwnTestFilesTests {
  private let lesson = Lesson.all[0]
  private let courseTest = #"struct Votes { @Test(.graded("§5")) func late() {} }"#

  private func withCourse(_ body: (Checkout) throws -> Void) throws {
    try withCheckout(of: []) { checkout in
      try checkout.write("Votes/late 100\n", to: "\(lesson.testFolder)/points.txt")
      try checkout.write(courseTest, to: "\(lesson.testFolder)/Votes.swift")
      try body(checkout)
    }
  }

  @Test("none of the course's tests counts as a student's", arguments: Lesson.all)
  func courseHasNone(lesson: Lesson) throws {
    #expect(try OwnTestFiles(of: lesson, in: .repository).paths.allSatisfy { $0.contains("/My") })
  }

  @Test(
    "only a student's files are left out of the checksum that recorded progress depends on",
    arguments: [
      ("Extra.swift", "// café\r\n@Test\r\nfunc late() {}", true),
      ("Parts/More.swift", "extension Votes { @Test func early() {} }", true),
      ("Copy.swift", #"struct Copy { @Test(.graded("§5")) func late() {} }"#, true),
      ("MyHelpers.swift", "func helper() {}", true), ("Helpers.swift", "func helper() {}", false),
      ("Hidden/Secret.swift", "struct Secret { @Test func late() {} }", false),
    ])
  func classifies(name: String, text: String, isOwn: Bool) throws {
    try withCourse { checkout in
      let originalChecksum = try checkout.suiteChecksum(of: lesson)
      try checkout.write(text, to: "\(lesson.testFolder)/\(name)")
      let files = try OwnTestFiles(of: lesson, in: checkout)
      #expect(files.hasTests == isOwn)
      #expect(files.ambiguousPaths.isEmpty == (name != "Copy.swift"))
      #expect(try (checkout.suiteChecksum(of: lesson) == originalChecksum) == isOwn)
    }
  }

  @Test("a test that is added to one of the course's files can be selected, and the file stays the course's")
  func addedFunction() throws {
    try withCourse { checkout in
      #expect(throws: CommandError.self) { try TestSelection("mine", of: lesson, in: .guided, checkout) }
      try checkout.write(courseTest + "\n@Test func mine() {}", to: "\(lesson.testFolder)/Votes.swift")
      #expect(try TestSelection("mine", of: lesson, in: .guided, checkout).hasOnlyStudentTests)
      #expect(try OwnTestFiles(of: lesson, in: checkout).paths.isEmpty)
    }
  }

  @Test("a compile error inside #expect is attributed to the file that uses it")
  func macroError() {
    let log =
      "macro expansion #expect:1:43: error: ambiguous\n`- /p/Tests/My.swift:8:5: note: expanded code originates here\n"
    #expect(CompilerOutput(log, of: "/p").summary == "Tests/My.swift:8:5: error: ambiguous")
  }

  @Test("a name with backticks and quotes is quoted for the shell in a suggested command")
  func quotesNames() {
    let command = Run(servers: 3, seed: 1).replayCommand(lesson: 1, test: "My/`it's late`", sourceOption: "")
    #expect(command == #"swift run lab replay 1 'My/`it'\''s late`' --servers 3 --seed 1"#)
  }
}
