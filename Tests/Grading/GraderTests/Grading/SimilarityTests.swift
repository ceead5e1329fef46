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
    let sources = try Checkout.repository.sources(in: folder)
    return Files(uniqueKeysWithValues: sources.map { (prefix + $0.path.dropFirst(folder.count + 1), $0.text) })
  }

  private func referenceSolution() throws -> Files { try files(in: Lesson.all[0].sourceFolder) }
  /// An open-form solution that shares no code with the reference solution.
  private func otherDesign() throws -> Files {
    try files(in: "Tests/Grading/Fixtures/OtherDesigns/1-LeaderElection", as: "Open/")
  }

  /// Renames a variable and adds comments and logging, as a student might to hide a copy.
  private func disguised(_ files: Files) -> Files {
    files.mapValues {
      $0.replacing("request", with: "ask").replacing(" term =", with: " self.term /* new */ =")
        .replacing("effects.send", with: "print(\"sending\", 1)\neffects.send")
    }
  }

  /// The output of `lab grade similar` for these submissions, by their names.
  private func similarityReport(_ submissions: [String: Files], format: String = "text") throws -> String {
    try withCheckout(of: []) { folder in
      for (name, files) in submissions {
        for (file, text) in files { try folder.write(text, to: "\(name)/\(Lesson.all[0].labFolder)/\(file)") }
      }
      let printed = CapturedOutput()
      try SimilarCommand(parsing: [folder.root.path, "--format", format])
        .run(in: Context(checkout: .repository, terminal: printed.terminal))
      return printed.standardOutput
    }
  }

  @Test("disguised copies form one group, even if they are most of the class")
  func findsGroups() throws {
    let copy = try disguised(otherDesign())
    let text = try similarityReport([
      "a": otherDesign(), "b": copy, "c": copy, "d": copy, "e": copy, "f": referenceSolution(),
    ])
    #expect(text.contains("Lab 1: a, b, c, d and e: 100 % (5 submissions)"), "\(text)")
  }

  @Test("a single disguised copy of the reference solution is reported")
  func findsReference() throws {
    let submissions = try ["ann": disguised(referenceSolution()), "ben": otherDesign()]
    #expect(try similarityReport(submissions).contains("like the reference solution: ann: 100 %"))
    // In a pair, `one` and `other` are names, and `shared` out of `of` measures their common code.
    let json = try JSONSerialization.jsonObject(with: Data(similarityReport(submissions, format: "json").utf8))
    #expect(
      (json as? [[String: Any]])?.map { $0.keys.sorted() } == [["isReference", "lab", "of", "one", "other", "shared"]])
  }

  @Test("untouched starters and a few identical short holes are not reported")
  func acceptsCommonCode() throws {
    // `Cutter` removes the code from a solution's holes.
    let starter = try referenceSolution().mapValues { Cutter.cut($0) }
    let solvedFiles = try referenceSolution().filter { ["Quorum.swift", "Election.swift"].contains($0.key) }
    let partlySolved = starter.merging(solvedFiles) { _, solved in solved }
    let openFormStarter = try files(in: Lesson.all[0].emptyServerFolder, as: "Open/")
    let text = try similarityReport([
      "a": starter, "b": starter, "c": partlySolved, "d": partlySolved, "e": openFormStarter, "f": openFormStarter,
      "g": otherDesign(),
    ])
    #expect(text.hasPrefix("Found no unusually similar pairs among 7"), "\(text)")
  }
}
