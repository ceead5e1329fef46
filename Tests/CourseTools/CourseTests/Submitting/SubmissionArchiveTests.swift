import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Submitting", .deadline)
struct SubmissionArchiveTests {
  private let lesson = Lesson.all[0]
  private let files = ["Labs/1-LeaderElection/A.swift", "Labs/1-LeaderElection/Deep/B.swift"]

  /// Runs the body in a checkout with a student's files for labs 1 and 2.
  private func withWork<Result>(_ body: (Checkout) throws -> Result) throws -> Result {
    try withCheckout(of: files + ["Labs/1-LeaderElection/README.md", "Labs/2-LogReplication/C.swift"]) { checkout in
      try checkout.write("let ä = \"†\"\n", to: files[0])
      return try body(checkout)
    }
  }

  @Test("the CRC-32 checksum matches its test vector")
  func checksum() {
    #expect(CRC32.of(Array("123456789".utf8)) == 0xCBF4_3926)
    #expect(CRC32.of([]) == 0)
  }

  @Test("the archive contains the lessons' code and a manifest")
  func containsCode() throws {
    try withWork { checkout in
      let archive = try SubmissionArchive(of: [lesson], in: checkout)
      #expect(archive.files.map(\.path) == files)
      #expect(archive.manifest.files == files)
      #expect(archive.manifest.lessons == [1])
      #expect(archive.manifest.version == nil)
    }
  }

  @Test("the archive's bytes depend only on its files")
  func isReproducible() throws {
    let firstArchive = try withWork { try SubmissionArchive(of: [lesson], in: $0).zip() }
    let secondArchive = try withWork { try SubmissionArchive(of: [lesson], in: $0).zip() }
    #expect(firstArchive == secondArchive)
    let editedArchive = try withWork { checkout in
      try checkout.write("// other\n", to: files[1])
      return try SubmissionArchive(of: [lesson], in: checkout).zip()
    }
    #expect(firstArchive != editedArchive)
  }

  @Test("written answers are included, and any other file is reported")
  func containsAnswers() throws {
    try withWork { checkout in
      try checkout.write(WrittenQuestions(of: lesson, in: checkout).template, to: lesson.answers)
      #expect(try SubmissionArchive(of: [lesson], in: checkout).manifest.files == files)
      for path in [lesson.answers, lesson.answers + ".txt"] { try checkout.write("Because.", to: path) }
      let archive = try SubmissionArchive(of: [lesson], in: checkout)
      #expect(archive.manifest.files == files + [lesson.answers] && archive.omitted == [lesson.answers + ".txt"])
    }
  }

  @Test(
    "answers are packed as UTF-8, and a file that is not Unicode is reported",
    arguments: [String.Encoding.utf16, .isoLatin1])
  func convertsAnswers(encoding: String.Encoding) throws {
    try withWork { checkout in
      try #require("Zoë votes.".data(using: encoding)).write(to: checkout.url(lesson.answers))
      let archive = try SubmissionArchive(of: [lesson], in: checkout)
      #expect(archive.files.last?.bytes == Array((encoding == .utf16 ? "Zoë votes." : "Zo\u{FFFD} votes.").utf8))
      #expect(archive.unreadable == (encoding == .utf16 ? [] : [lesson.answers]))
    }
  }

  @Test("the archive has exactly the sources that SwiftPM finds")
  func agreesWithSwiftPM() throws {
    let others = [
      "A.playground/B", "A.docc/C", "A.xcassets/D", "A.xcodeproj/E", ".old/F", "v1.0/G", "Tests/H", "I.swift/J",
    ]
    try withCheckout(of: files + others.map { "\(lesson.labFolder)/\($0).swift" } + ["Shared/K.swift"]) { checkout in
      for (link, destination) in [("Linked", "../../Shared"), ("Broken.swift", "nowhere")] {
        try FileManager.default.createSymbolicLink(
          atPath: checkout.url("\(lesson.labFolder)/\(link)").path, withDestinationPath: destination)
      }
      let package = #"let package = Package(name: "P", targets: [.target(name: "T", path: "\#(lesson.labFolder)")])"#
      try checkout.write("// swift-tools-version: 6.2\nimport PackageDescription\n\(package)", to: "Package.swift")
      let describe = ChildProcess(
        program: try Toolchain.find().swift, arguments: ["package", "--package-path", checkout.root.path, "describe"],
        environment: PackageBuild.inheritedEnvironment, output: .stdoutFile(checkout.url("log")))
      #expect(try describe.run() == .exited(0))
      let sources = try checkout.text(of: "log").lines.filter { $0.hasSuffix(".swift") }
      let archive = try SubmissionArchive(of: [lesson], in: checkout)
      #expect(archive.manifest.files == sources.map { "\(lesson.labFolder)/\($0.trimmed)" }.sorted())
      #expect(archive.omitted.contains("\(lesson.labFolder)/A.playground/B.swift"))
    }
  }

  @Test("unzip reads the archive", .requires("unzip"))
  func isValidZip() throws {
    try withWork { checkout in
      try SubmissionArchive(of: [lesson], in: checkout).write(to: checkout.url("mine.zip"), force: false)
      let unzip = ChildProcess(
        program: try #require(Toolchain.onPath("unzip")),
        arguments: ["-q", checkout.url("mine.zip").path, "-d", checkout.url("out").path],
        output: .file(checkout.url("log.txt")))
      #expect(try unzip.run() == .exited(0))
      for file in files { #expect(try checkout.text(of: "out/\(file)") == checkout.text(of: file)) }
      let manifest = Data(try checkout.text(of: "out/submission.json").utf8)
      #expect(try JSONDecoder().decode(SubmissionArchive.Manifest.self, from: manifest).files == files)
    }
  }

  @Test("an earlier submission is overwritten, but any other file requires --force")
  func overwritesOnlySubmissions() throws {
    try withWork { checkout in
      let archive = try SubmissionArchive(of: [lesson], in: checkout)
      let file = checkout.url("mine.zip")
      try archive.write(to: file, force: false)
      try archive.write(to: file, force: false)

      try checkout.write("precious", to: "mine.zip")
      let error = try #require(throws: CommandError.self) { try archive.write(to: file, force: false) }
      #expect(error.message.contains("add --force"))
      #expect(try checkout.text(of: "mine.zip") == "precious")

      try archive.write(to: file, force: true)
      #expect(SubmissionArchive.isSubmission(try checkout.bytes(of: "mine.zip")))
      #expect(throws: CommandError.self) { try archive.write(to: checkout.url("Labs"), force: true) }
    }
  }

  @Test("the output of `lab submit` warns about open holes and untested code")
  func warns() throws {
    let hole = OpenHole(number: "1.3", file: "A.swift", line: 1)
    let test = Progress.Test(test: "A/a", points: 2, passed: true)
    func warnings(
      _ open: [OpenHole], _ tests: [lab.Progress.Test], changed: Bool = false, hasCompileError: Bool = false
    )
      -> [String]
    {
      let status = LessonStatus(
        lesson: lesson, open: open, holes: 3, tests: tests, hasChanged: changed, isBroken: hasCompileError,
        mark: Mark(of: [], inLab: 1, by: Rubric()))
      let manifest = SubmissionArchive.Manifest(version: nil, lessons: [1], files: files)
      return SubmissionReceipt(archive: "a.zip", manifest: manifest, statuses: [status]).document.warnings
    }
    let command = "`swift run lab test 1`"
    #expect(warnings([], [test]) == [])
    #expect(warnings([hole, hole], [test]) == ["lesson 1: hole 1.3 is still open, along with 1 other"])
    #expect(warnings([], []) == ["lesson 1 has not been tested; run \(command)"])
    #expect(warnings([], [test], changed: true) == ["lesson 1 has changed since it was tested; run \(command)"])
    #expect(warnings([], [test], hasCompileError: true) == ["lesson 1 does not compile; run \(command)"])
  }
}
