import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("Data from other versions", .deadline)
struct VersionTests {
  private let lesson = Lesson.all[0]
  private let fixtures = Folder(URL(filePath: #filePath).appending(path: "../../Fixtures").standardized)

  /// Runs the body in a checkout with the tests of lesson 1, a lab without open holes, and this progress file.
  private func withProgress(_ json: String, _ body: (Checkout) throws -> Void) throws {
    try withCheckout(of: ["\(lesson.labFolder)/A.swift"]) { checkout in
      for path in Checkout.repository.files(below: lesson.testFolder) {
        try checkout.write(Checkout.repository.text(of: path), to: path)
      }
      try checkout.write(json, to: Progress.file)
      try body(checkout)
    }
  }

  @Test(
    "progress files from every version are read, and only results for the current tests count", arguments: 1...6)
  func readsEveryVersion(version: Int) throws {
    try withProgress(fixtures.text(of: "progress-\(version).json")) { checkout in
      #expect(try checkout.progress.tests(of: lesson).map(\.test) == ["Quorums/majority", "LongRuns/faults"])
      #expect(try checkout.progress.hintsShown(for: "1.1") == 2)
      // Violations are recorded from version 4 on. Only the results of version 2 match the current tests.
      #expect(try (checkout.progress.tests(of: lesson)[1].violation == .safety) == (version >= 4))
      let status = try LessonStatus(of: lesson, in: checkout)
      #expect(status.earned == (version == 2 ? 5 : 0))
      #expect((status.state == .outdated) == (version != 2))
    }
  }

  @Test("changing the tests invalidates earlier results")
  func changedTests() throws {
    try withProgress("{}") { checkout in
      var progress = Progress()
      let passed = TestResult(test: "Quorums/majority", title: "", points: 2, section: "")
      progress.record([passed], of: lesson, isFullSuite: true, suite: try checkout.suiteChecksum(of: lesson))
      try checkout.save(progress)
      #expect(CourseVersion(recordedIn: Data(try checkout.bytes(of: Progress.file))) == .current)
      #expect(try LessonStatus(of: lesson, in: checkout).earned == 2)

      try checkout.write("// corrected", to: "\(lesson.testFolder)/Helper.swift")
      let status = try LessonStatus(of: lesson, in: checkout)
      #expect(status.earned == 0)
      #expect(status.next == "run `swift run lab test 1` again, because the tests have changed")
    }
  }

  @Test("a progress file from a newer version is rejected, and is not overwritten")
  func refusesNewer() throws {
    let json = #"{"courseVersion": 99, "lessons": "in another shape"}"#
    try withProgress(json) { checkout in
      let context = Context(checkout: checkout, terminal: CapturedOutput().terminal)
      let error = try #require(throws: CommandError.self) { try MapCommand().run(in: context) }
      #expect(error.message.hasPrefix(".progress.json is from a newer version of RaftLabs (99;"))
      #expect(throws: error) { try context.updateProgress { $0.start(lesson) } }
      #expect(try checkout.text(of: Progress.file) == json)
    }
  }

  @Test("a damaged progress file is set aside before a new one is written")
  func keepsDamaged() throws {
    try withProgress("<<<<<<< HEAD") { checkout in
      let printed = CapturedOutput()
      let context = Context(checkout: checkout, terminal: printed.terminal)
      #expect(try MapCommand().run(in: context))
      #expect(printed.standardError.contains("no results are shown"))
      try context.updateProgress { $0.start(lesson) }
      #expect(try checkout.text(of: ".replaced/progress/1/.progress.json") == "<<<<<<< HEAD")
      #expect(printed.standardError.contains("It was moved to .replaced/progress/1"))
      #expect(try checkout.progress.hasStarted(lesson))
    }
  }

  @Test("a recorded run in format 1 is shown in full, and a newer format is rejected")
  func recordingFormats() throws {
    try withCheckout(of: []) { folder in
      let run = try fixtures.text(of: "run-1.jsonl")
      let view = ViewCommand(recording: folder.url("run.jsonl").path, output: folder.url("run.html"))
      let context = Context(checkout: .repository, terminal: CapturedOutput().terminal)
      try folder.write(run, to: "run.jsonl")
      #expect(try view.run(in: context))
      #expect(try folder.text(of: "run.html").contains(run.trimmed))

      try folder.write(run.replacing(#""format":1"#, with: #""format":2"#), to: "run.jsonl")
      #expect(try #require(throws: CommandError.self) { try view.run(in: context) }.message.contains("newer version"))
    }
  }

  @Test("lab prints its version, and a submission records it")
  func recordsVersion() throws {
    #expect(try ChildProcess.output(of: builtProgram("lab"), ["--version"]) == "RaftLabs \(CourseVersion.current)\n")
    try withProgress("{}") { checkout in
      let manifest = try SubmissionArchive(of: [lesson], in: checkout).manifest.json()
      #expect(CourseVersion(recordedIn: Data(manifest.utf8)) == .current)
    }
  }
}
