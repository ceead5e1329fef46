import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// Grades all hostile submissions in one batch, as an instructor would, and looks at what is written about each.
///
/// This builds the lab some fifty times, so it is run only when it is asked for: `RAFTLABS_HOSTILE=1 swift test
/// --filter HostileTests`, or with the names of some of them: `RAFTLABS_HOSTILE=network,bomb`.
@Suite(
  "Hostile submissions", .deadline(minutes: 60), .enabled(if: Wanted.names != nil, "set RAFTLABS_HOSTILE=1 to run them")
)
struct HostileTests {
  @Test("RAFTLABS_HOSTILE names only known submissions")
  func names() throws {
    let known = ["1"] + HostileSubmission.all.map(\.name) + HostileArchive.all.map(\.submission)
    let names = try #require(Wanted.names).map(String.init)
    #expect(!names.isEmpty && names.allSatisfy(known.contains), "known names: \(known.joined(separator: ", "))")
  }

  @Test(
    "each submission gets the correct grade and a clear message, and causes no damage", .serialized,
    arguments: Wanted.partsOptions)
  func all(countsParts: Bool) throws {
    let clean = HostileSubmission.clean
    let wanted = HostileSubmission.all.filter { Wanted.contains($0.name) && $0.countsParts == countsParts }
    let archives = HostileArchive.all.filter { Wanted.contains($0.submission) && !countsParts }
    // The clean one is always graded with the others, to see that they do it no harm.
    try expectGrades(of: wanted + [clean], archives, countsParts ? ["--parts"] : [])
  }

  private func expectGrades(of hostiles: [HostileSubmission], _ archives: [HostileArchive], _ options: [String]) throws
  {
    let folder = FileManager.default.temporaryDirectory.appending(path: "hostile-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(at: folder) }
    let submissions = Folder(folder.appending(path: "submissions"))
    let solution = try solution()
    for hostile in hostiles {
      for (path, text) in hostile.files(from: solution) { try submissions.write(text, to: "\(hostile.name)/\(path)") }
    }
    for archive in archives {
      try Data(archive.bytes(solution)).write(to: submissions.url(archive.name))
    }
    let output = folder.appending(path: "grades")
    let ending = try grade(submissions.root, into: output, options)
    #expect(ending == .exited(0))

    for hostile in hostiles {
      try expect(hostile.name, in: output, toHold: hostile.expectedPhrases, earning: hostile.points)
    }
    for archive in archives {
      try expect(archive.submission, in: output, toHold: archive.expectedPhrases, earning: archive.points)
    }
    expectNothingLeftBehind()

    // Graded again, nothing is: all of it stands there already.
    let text = try String(contentsOf: output.appending(path: "grades.csv"), encoding: .utf8)
    #expect(try grade(submissions.root, into: output, options) == .exited(0))
    #expect(try String(contentsOf: output.appending(path: "grades.csv"), encoding: .utf8) == text)
  }

  /// The solution of lesson 1, as a student would submit it.
  private func solution() throws -> [String: String] {
    let checkout = Checkout.own
    let names = checkout.files(in: "Sources/1-LeaderElection", endingIn: ".swift")
    return Dictionary(
      uniqueKeysWithValues: try names.map {
        (HostileSubmission.folder + $0, try checkout.text(of: "Sources/1-LeaderElection/\($0)"))
      })
  }

  private func grade(_ submissions: URL, into output: URL, _ options: [String]) throws -> ChildProcess.ExitStatus {
    let grader = builtProgram("grader")
    // The expected points are those without a rubric, where `--parts` decides which tests run.
    let settings = output.deletingLastPathComponent().appending(path: "settings.json")
    try Data("{ rubric: null }".utf8).write(to: settings)
    return try ChildProcess(
      program: grader,
      arguments: [
        submissions.path, "--labs", "1", "--seeds", "5", "--time-limit", "180", "--memory-limit", "512",
        "--settings", settings.path, "--output", output.path,
      ] + options, output: .inherited
    ).run()
  }

  private func expect(
    _ name: String, in output: URL, toHold words: [String], earning points: ClosedRange<Int>
  ) throws {
    let text = try String(contentsOf: output.appending(path: "submissions/\(name)/grade.json"), encoding: .utf8)
    let grade = try JSONDecoder().decode(SubmissionGrade.self, from: Data(text.utf8))
    let share = grade.points * 100 / max(1, grade.of)
    #expect(points.contains(share), "\(name) earns \(share) of 100: \(text.prefix(600))")
    for word in words {
      let isSaid = text.contains(word)
      #expect(isSaid, "nothing is said of \"\(word)\" in \(name)")
    }
  }

  /// No process that a submission has started lives on.
  private func expectNothingLeftBehind() {
    #if os(Linux)
      let processes = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
      let commands = processes.compactMap { try? String(contentsOfFile: "/proc/\($0)/cmdline", encoding: .utf8) }
      #expect(!commands.contains { $0.contains("sleep\0424242") })
    #endif
  }
}

/// Which of them are to be graded.
private enum Wanted {
  /// The names that are asked for; `1` stands for all. Nil if the variable is not set.
  static let names = ProcessInfo.processInfo.environment["RAFTLABS_HOSTILE"]?.split(separator: ",")

  /// Whether to grade without `--parts`, with it, or both.
  static var partsOptions: [Bool] {
    let needed =
      HostileSubmission.all.filter { contains($0.name) }.map(\.countsParts)
      + HostileArchive.all.filter { contains($0.submission) }.map { _ in false }
    return [false, true].filter(needed.contains)
  }

  static func contains(_ name: String) -> Bool {
    names.map { $0.contains { $0 == "1" || $0 == name } } ?? false
  }
}
