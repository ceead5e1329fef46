import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// Grades all hostile submissions in one batch, as an instructor would, and checks the report of each.
///
/// This builds the lab about fifty times, so it runs only on request: `RAFTLABS_HOSTILE=1 swift test --filter
/// HostileTests`. A list of names selects a subset, as in `RAFTLABS_HOSTILE=network,bomb`.
@Suite(
  "Hostile submissions", .deadline(minutes: 60),
  .enabled(if: Selection.names != nil, "set RAFTLABS_HOSTILE=1 to run them")
)
struct HostileTests {
  @Test("RAFTLABS_HOSTILE names only known submissions")
  func selectionIsValid() throws {
    let knownNames = ["1"] + HostileSubmission.all.map(\.name) + HostileArchive.all.map(\.submission)
    let names = try #require(Selection.names).map(String.init)
    #expect(
      !names.isEmpty && names.allSatisfy(knownNames.contains), "known names: \(knownNames.joined(separator: ", "))")
  }

  @Test(
    "each submission gets the correct grade and a clear message, and causes no damage", .serialized,
    arguments: Selection.componentTestChoices)
  func gradesSubmissions(runsComponentTests: Bool) throws {
    let clean = HostileSubmission.clean
    let selected = HostileSubmission.all.filter {
      Selection.contains($0.name) && $0.runsComponentTests == runsComponentTests
    }
    let archives = HostileArchive.all.filter { Selection.contains($0.submission) && !runsComponentTests }
    // A harmless submission is always graded with the others, to check that they do not affect its grade.
    try expectGrades(of: selected + [clean], archives: archives, rubric: "onlyUnforgeable: \(!runsComponentTests)")
  }

  private func expectGrades(
    of hostileSubmissions: [HostileSubmission], archives: [HostileArchive], rubric: String
  ) throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "hostile-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: folder) }
    let submissions = Folder(folder.appending(path: "submissions"))
    let solution = try solution()
    for hostile in hostileSubmissions {
      for (path, text) in hostile.files(from: solution) { try submissions.write(text, to: "\(hostile.name)/\(path)") }
    }
    for archive in archives {
      try Data(archive.bytes(solution)).write(to: submissions.url(archive.name))
    }
    let output = folder.appending(path: "grades")
    let exitStatus = try runGrader(on: submissions.root, into: output, rubric: rubric)
    #expect(exitStatus == .exited(0))

    for hostile in hostileSubmissions {
      try expectGrade(of: hostile.name, in: output, containing: hostile.expectedPhrases, earning: hostile.points)
    }
    for archive in archives {
      try expectGrade(of: archive.submission, in: output, containing: archive.expectedPhrases, earning: archive.points)
    }
    expectNoLeftoverProcesses()

    // A second run reuses the stored grades, so the table does not change.
    let text = try String(contentsOf: output.appending(path: "grades.csv"), encoding: .utf8)
    #expect(try runGrader(on: submissions.root, into: output, rubric: rubric) == .exited(0))
    #expect(try String(contentsOf: output.appending(path: "grades.csv"), encoding: .utf8) == text)
  }

  /// The solution of lesson 1, as a student would submit it.
  private func solution() throws -> [String: String] {
    let checkout = Checkout.repository
    let names = checkout.swiftFiles(in: "Sources/1-LeaderElection")
    return Dictionary(
      uniqueKeysWithValues: try names.map {
        (HostileSubmission.folder + $0, try checkout.text(of: "Sources/1-LeaderElection/\($0)"))
      })
  }

  private func runGrader(on submissions: URL, into output: URL, rubric: String) throws -> ChildProcess.ExitStatus {
    let grader = builtProgram("grader")
    let settings = output.deletingLastPathComponent().appending(path: "settings.json")
    try Data("{ rubric: { \(rubric) } }".utf8).write(to: settings)
    return try ChildProcess(
      program: grader,
      arguments: [
        submissions.path, "--labs", "1", "--seeds", "5", "--time-limit", "180", "--memory-limit", "512",
        "--settings", settings.path, "--output", output.path,
      ], output: .inherited
    ).run()
  }

  private func expectGrade(
    of name: String, in output: URL, containing phrases: [String], earning points: ClosedRange<Int>
  ) throws {
    let text = try String(contentsOf: output.appending(path: "submissions/\(name)/grade.json"), encoding: .utf8)
    let grade = try JSONDecoder().decode(SubmissionGrade.self, from: Data(text.utf8))
    let percent = grade.points * 100 / max(1, grade.of)
    #expect(points.contains(percent), "\(name) earns \(percent) of 100: \(text.prefix(600))")
    // The file also contains the submission's name, which must not count as a match.
    let report = text.replacing("\"\(name)\"", with: "")
    for phrase in phrases {
      let isReported = report.contains(phrase)
      #expect(isReported, "the report of \(name) does not contain \"\(phrase)\"")
    }
  }

  /// Checks that no `sleep 424242`, which some submissions start, is still running.
  private func expectNoLeftoverProcesses() {
    #if os(Linux)
      let processes = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
      let commands = processes.compactMap { try? String(contentsOfFile: "/proc/\($0)/cmdline", encoding: .utf8) }
      #expect(!commands.contains { $0.contains("sleep\0424242") })
    #endif
  }
}

/// The submissions that `RAFTLABS_HOSTILE` selects.
private enum Selection {
  /// The selected names; `1` selects all. Nil if the variable is not set.
  static let names = ProcessInfo.processInfo.environment["RAFTLABS_HOSTILE"]?.split(separator: ",")

  /// Whether to grade without the component tests, with them, or both.
  static var componentTestChoices: [Bool] {
    let neededOptions =
      HostileSubmission.all.filter { contains($0.name) }.map(\.runsComponentTests)
      + HostileArchive.all.filter { contains($0.submission) }.map { _ in false }
    return [false, true].filter(neededOptions.contains)
  }

  static func contains(_ name: String) -> Bool {
    names?.contains { $0 == "1" || $0 == name } ?? false
  }
}
