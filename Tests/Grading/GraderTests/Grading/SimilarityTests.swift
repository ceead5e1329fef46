import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Similar submissions", .deadline)
struct SimilarityTests {
  /// Lab 1's files, by their names.
  private typealias Files = [String: String]

  private func files(in folder: String, as prefix: String = "") throws -> Files {
    let sources = try Checkout.own.sources(in: folder)
    return Files(uniqueKeysWithValues: sources.map { (prefix + $0.path.dropFirst(folder.count + 1), $0.text) })
  }

  private func reference() throws -> Files { try files(in: Lesson.all[0].sourceFolder) }
  private func design() throws -> Files {
    try files(in: "Tests/Grading/Fixtures/OtherDesigns/1-LeaderElection", as: "Open/")
  }

  private func disguised(_ files: Files) -> Files {
    files.mapValues {
      $0.replacing("request", with: "ask").replacing(" term =", with: " self.term /* new */ =")
        .replacing("effects.send", with: "print(\"sending\", 1)\neffects.send")
    }
  }

  private func report(_ submissions: [String: Files], format: String = "text") throws -> String {
    try withCheckout(of: []) { folder in
      for (name, files) in submissions {
        for (file, text) in files { try folder.write(text, to: "\(name)/\(Lesson.all[0].labFolder)/\(file)") }
      }
      let printed = CapturedOutput()
      try SimilarCommand(parsing: [folder.root.path, "--format", format])
        .run(in: Context(checkout: .own, terminal: printed.terminal))
      return printed.results
    }
  }

  @Test("disguised copies form one group, even if they are most of the class")
  func findsGroups() throws {
    let copy = try disguised(design())
    let text = try report(["a": design(), "b": copy, "c": copy, "d": copy, "e": copy, "f": reference()])
    #expect(text.contains("Lab 1: a, b, c, d and e: 100 % (5 submissions)"), "\(text)")
  }

  @Test("a single disguised copy of the reference solution is reported")
  func findsReference() throws {
    let submissions = try ["ann": disguised(reference()), "ben": design()]
    #expect(try report(submissions).contains("like the reference solution: ann: 100 %"))
    let json = try JSONSerialization.jsonObject(with: Data(report(submissions, format: "json").utf8))
    #expect(
      (json as? [[String: Any]])?.map { $0.keys.sorted() } == [["isReference", "lab", "of", "one", "other", "shared"]])
  }

  @Test("untouched starters and a few identical short holes are not reported")
  func acceptsCommonCode() throws {
    let starter = try reference().mapValues { Cutter.cut($0) }
    let begun = try starter.merging(reference().filter { ["Quorum.swift", "Election.swift"].contains($0.key) }) { $1 }
    let open = try files(in: Lesson.all[0].emptyServerFolder, as: "Open/")
    let text = try report(["a": starter, "b": starter, "c": begun, "d": begun, "e": open, "f": open, "g": design()])
    #expect(text.hasPrefix("Found no unusually similar pairs among 7"), "\(text)")
  }
}
