import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

/// The progress file records a student's latest test results, the hints shown, and which labs are broken, meaning that
/// they do not compile.
@Suite("Progress", .deadline)
struct ProgressTests {
  private let lesson = Lesson.all[0]

  private func readProgress(_ json: String) throws -> lab.Progress {
    try withCheckout(of: []) { checkout in
      try checkout.write(json, to: Progress.file)
      return try checkout.progress
    }
  }

  @Test("running only some tests keeps the results of the others")
  func partialSuite() {
    let firstTest = TestResult(test: "A/a", title: "", points: 1, section: "")
    var secondTest = TestResult(test: "A/b", title: "", points: 1, section: "", lastRun: Run(servers: 3, seed: 1))
    var progress = Progress()
    progress.record([firstTest, secondTest], of: lesson, isFullSuite: true)

    secondTest.termination = Termination(kind: .trapped, reason: "")
    progress.record([secondTest], of: lesson, from: .allLabs, isFullSuite: false)
    #expect(progress.tests(of: lesson).map(\.passed) == [true, false])
    #expect(progress.tests(of: lesson).map(\.source) == [.labs, .allLabs])
    #expect(progress.tests(of: lesson)[1].run == Run(servers: 3, seed: 1))

    progress.record([secondTest], of: lesson, isFullSuite: true)
    #expect(progress.tests(of: lesson).map(\.test) == ["A/b"])
  }

  @Test("saved progress can be read back")
  func roundTrip() throws {
    var progress = Progress()
    let test = TestResult(test: "A/a", title: "", points: 1, section: "", lastRun: Run(servers: 3, seed: 1))
    // `files` is the checksum of the student's files.
    progress.record([test], of: lesson, isFullSuite: true, files: 7)
    progress.recordHints(shown: 2, for: "1.3")
    progress.recordBroken(Lesson.all[1], files: 8)
    #expect(try readProgress(progress.json()) == progress)
  }

  @Test("missing and unknown fields are accepted")
  func missingAndUnknownFields() throws {
    let test = #"{"test": "A/a", "points": 2, "passed": true, "mood": "good"}"#
    for json in [#"{"lessons": {"1": [\#(test)]}}"#, #"{"lessons": {"1": [\#(test)]}, "diary": []}"#] {
      let progress = try readProgress(json)
      #expect(progress.tests(of: lesson) == [Progress.Test(test: "A/a", points: 2, passed: true)])
      #expect(progress.hintsShown(for: "1.1") == 0)
    }
  }

  @Test("the number of hints shown never decreases")
  func keepsHints() {
    var progress = Progress()
    progress.recordHints(shown: 3, for: "1.1")
    progress.recordHints(shown: 1, for: "1.1")
    progress.recordHints(shown: 1, for: "1.10")
    #expect(progress.hintsShown(for: "1.1") == 3)
    #expect(progress.hintsShown(in: lesson) == ["1.1": 3, "1.10": 1])
  }

  @Test("files are recorded as not compiling until they change or compile")
  func compileFailure() {
    var progress = Progress()
    progress.recordBroken(lesson, files: 1)
    #expect(progress.isBroken(lesson, files: 1))
    #expect(!progress.isBroken(lesson, files: 2))
    progress.record([], of: lesson, isFullSuite: false, files: 1)
    #expect(!progress.isBroken(lesson, files: 1))
  }

  @Test("the checksum changes when one of the lesson's Swift files changes")
  func checksum() throws {
    try withCheckout(of: ["Labs/1-LeaderElection/A.swift", "Labs/1-LeaderElection/README.md"]) { checkout in
      let originalChecksum = try checkout.checksum(of: lesson)
      try checkout.write("read this", to: "Labs/1-LeaderElection/README.md")
      #expect(try checkout.checksum(of: lesson) == originalChecksum)
      try checkout.write("let a = 1", to: "Labs/1-LeaderElection/A.swift")
      #expect(try checkout.checksum(of: lesson) != originalChecksum)
    }
  }
}
