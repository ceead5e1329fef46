import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author
@testable import lab

/// `lab handout` generates a student repository, a `Handout`. It includes the solutions of lessons 1 to `through`, and
/// withholds the others.
@Suite(
  "The student repository", .deadline, .requires("git"),
  .disabled(if: Checkout.repository.isRejectedByGit, "git cannot read this checkout"))
struct HandoutTests {
  private static let course = Checkout.repository
  /// Generating a repository is slow, so the tests share one.
  private static let studentRepo = Result { try Handout(of: course, selection: LabSelection(through: 2)) }

  private func sharedStudentRepo() throws -> Handout { try Self.studentRepo.get() }

  private func text(_ path: String, of studentRepo: Handout) throws -> String {
    try #require(studentRepo.files.first { $0.path == path }, "\(path) is not handed out").text
  }

  @Test("a student repository contains the labs, their tests, and their dependencies")
  func includedFiles() throws {
    let paths = Set(try sharedStudentRepo().files.map(\.path))
    for path in [
      "Package.swift", "README.md", ".gitignore", ".swift-format", "Labs/1-LeaderElection/Election.swift",
      "Labs/6-KeyValue/README.md", "Notes/6-key-value-service.md", "Tests/LabSuite/Lab.swift",
      "Tests/1-LeaderElection/Votes.swift", "Sources/CourseTools/lab/main.swift",
      "Sources/Visualization/demo/main.swift",
      "Sources/Analysis/history/main.swift", "Sources/Support/Holes/Hole.swift", "Sources/2-LogReplication/Log.swift",
      ".github/workflows/classroom.yml",
    ] {
      #expect(paths.contains(path), "\(path)")
    }
    #expect(paths.count == (try sharedStudentRepo().files.count), "a file occurs twice")
  }

  @Test("a student repository contains no withheld solution, grader or author tool")
  func withheldFiles() throws {
    let folders = [
      "Sources/3-Persistence/", "Sources/4-Snapshots/", "Sources/5-Membership/", "Sources/6-KeyValue/",
      "Sources/Analysis/bench/",
      "Sources/Analysis/fuzz/", "Sources/Grading/grader/", "Sources/CourseTools/author/", "Tests/Zoo/",
      "Tests/CourseTools/CourseTests/", "Tests/Grading/GraderTests/",
      "Tests/CourseTools/AuthorTests/", "Tests/Support/CourseTestSupport/", "Tests/Simulation/SimulationTests/",
      "Tests/Runtime/FileDiskTests/",
      "Tests/Analysis/HistoryTests/", "Tests/Visualization/DemoTests/", ".ci/", ".build/", ".git/",
      ".github/workflows/ci.yml",
      ".progress.json", "Notes/Answers/",
    ]
    for file in try sharedStudentRepo().files {
      #expect(!folders.contains { file.path.hasPrefix($0) }, "\(file.path)")
    }
  }

  @Test("a student repository has each lab's questions, and none of their answers", arguments: Lesson.all)
  func questions(lesson: Lesson) throws {
    #expect(try text(lesson.answers, of: sharedStudentRepo()).contains("## Question 3\n\n> "))
    let title = String(try Self.course.text(of: lesson.answerKey).lines[0])
    #expect(try sharedStudentRepo().files.filter { $0.text.containsBytes(title) }.map(\.path) == [])
  }

  @Test("labs are generated from the solutions, regardless of the contents of Labs/")
  func generatesLabs() throws {
    try withCourse { course in
      try course.write("my work", to: "Labs/1-LeaderElection/Code.swift")
      try course.write("my notes", to: "Labs/1-LeaderElection/Extra.swift")
      let studentRepo = try Handout(of: course, selection: LabSelection(through: 0))
      #expect(try text("Labs/1-LeaderElection/Code.swift", of: studentRepo) == "func f() {\n  hole(\"1.1\")\n}\n")
      #expect(!studentRepo.files.contains { $0.path.hasSuffix("Extra.swift") })
    }
  }

  @Test("untracked files are omitted")
  func omitsUntrackedFiles() throws {
    try withCourse { course in
      let git = try #require(Git(of: course))
      _ = try git.fields(of: ["init", "--quiet"])
      _ = try git.fields(of: ["add", "."])
      try course.write("the grades of last year", to: "Notes/grades.md")
      let paths = try Handout(of: course, selection: LabSelection(through: 0)).files.map(\.path)
      #expect(paths.contains("Notes/1-leader-election.md") && !paths.contains("Notes/grades.md"))
    }
  }

  @Test("outside a git repository, files that match .gitignore are omitted")
  func omitsIgnoredFiles() throws {
    try withCourse { course in
      try course.write(".build/\nsubmission*.zip\n", to: ".gitignore")
      for path in ["submission-1.zip", ".build/a.swift", "Notes/.build/a.md"] { try course.write("", to: path) }
      let paths = try Handout(of: course, selection: LabSelection(through: 0)).files.map(\.path)
      #expect(paths.contains("Notes/1-leader-election.md"))
      #expect(!paths.contains { $0.contains("submission") || $0.contains(".build") })
    }
  }

  @Test("no file reveals a withheld solution", arguments: TestSize.choose(quick: [0], full: [0, 5]))
  func showsNoSolution(through: Int) throws {
    let studentRepo = try Handout(of: Self.course, selection: LabSelection(through: through))
    let sources = try studentRepo.withheld.flatMap { lesson in
      try Checkout.repository.sources(in: lesson.sourceFolder).map(\.text)
    }
    let check = LeakCheck(of: sources, given: studentRepo.labs)
    let leaks = studentRepo.files.flatMap(check.leaks) + studentRepo.files.flatMap(NearCopyCheck(of: sources).copies)
    #expect(leaks.isEmpty, "\(leaks.map(\.message).joined(separator: "\n"))")
  }

  // MARK: Texts

  @Test(
    "no document or help text mentions an unavailable command, option or path",
    arguments: TestSize.choose(quick: [8], full: [2, 8]))
  func mentionsOnlyAvailableFeatures(lastLesson: Int) throws {
    let files = try Handout(
      of: Self.course, selection: LabSelection(assigning: Array(Lesson.all.prefix(lastLesson))),
      settings: Self.course.settings
    ).files
    try withCheckout(of: []) { checkout in
      for file in files { try checkout.write(file.text, to: file.path) }
      let commands = Commands(in: checkout)
      var texts = files.filter { $0.path.hasSuffix(".md") }
      for arguments in [["help"]] + commands.all.map({ ["help", $0.name] }) {
        guard case .help(let text) = try commands.invocation(of: arguments) else { continue }
        texts.append(Handout.File(path: "\(arguments)", text: text))
      }
      let unavailableCommands = Set(Commands(in: Self.course).all.map(\.name)).subtracting(commands.all.map(\.name))
      // These assume files that a student repository lacks.
      let phrases = ["--reference", "--compare", "--mine", "if it is here", "if you have it", "your checkout has"]
      for file in texts {
        // One command starts the student's cluster in every kind of repository.
        let text = file.text.replacing("cluster --mine", with: "").replacing("trial --mine", with: "")
        let unavailableMentions = (phrases + unavailableCommands.map { "lab \($0)" }).filter { text.contains($0) }
        let quoted: [String] = file.text.split(separator: "`").flatMap { [String($0), "Notes/\($0)"] }
        let paths: [String] = quoted.filter { $0.contains("/") && $0.count < 80 && !$0.hasPrefix(".") }
        let missingPaths: [String] = paths.filter { Self.course.exists($0) && !checkout.exists($0) }
        #expect(unavailableMentions == [], "\(file.path)")
        #expect(missingPaths == [], "\(file.path)")
      }
    }
  }

  @Test("the README lists the included solutions and the first lesson to solve")
  func readmeStartingPoint() throws {
    func readme(_ through: Int) -> String { HandoutReadme(selection: LabSelection(through: through)).text }
    let lastLesson = Lesson.all.count
    #expect(readme(0).contains("Start with lesson 1:"))
    #expect(readme(1).contains("solutions for lesson 1 are in `Sources/`.\nStart with lesson 2"))
    #expect(readme(lastLesson - 2).contains("solutions for lessons 1 to \(lastLesson - 2) are in"))
    #expect(readme(lastLesson).contains("solutions for all lessons are in"))
  }

  @Test("links to withheld files are marked as such, and other links stay")
  func links() throws {
    try withCourse { course in
      try course.write("[lab](../Labs/1-LeaderElection), [grader](guides/grading.md#a)\n", to: "Notes/a.md")
      try course.write("", to: "Notes/guides/grading.md")
      let note = try Handout(of: course, selection: LabSelection(through: 0)).files.first { $0.path == "Notes/a.md" }
      #expect(note?.text == "[lab](../Labs/1-LeaderElection), grader (link omitted)\n")
    }
  }

  // MARK: The folder

  @Test("the repository is written to a new folder, and its contents are reported")
  func writesNewFolder() throws {
    try withCourse { course in
      let folder = course.root.appending(path: ".build/out").path
      let report = try course.generateStudentRepo(to: folder)
      #expect(report.text.contains("  1  Leader election    assigned in Labs/1-LeaderElection\n"))
      #expect(report.text.contains("the solutions to \(Lesson.all.count) holes, and found no leaks"))
      #expect(report.text.contains("cd \(report.folder)\n"))
      let studentRepo = Checkout(root: URL(fileURLWithPath: folder))
      #expect(studentRepo.exists("Labs/1-LeaderElection/Code.swift"))
      #expect(!studentRepo.exists("Sources/1-LeaderElection"))
    }
  }

  @Test("existing files are never overwritten")
  func rejectsExistingFolders() throws {
    try withCourse { course in
      try course.write("mine", to: ".build/full/file")
      for suffix in ["", "/Notes", "/Package.swift", "/new", "/.build/full"] {
        let error = try #require(throws: CommandError.self) {
          try course.generateStudentRepo(to: course.root.path + suffix)
        }
        #expect(error.kind == .usage, "\(error.message)")
        #expect(!error.message.contains("\n"))
      }
      #expect(!course.exists("new"))
    }
  }

  @Test("nothing is written if a note reveals a solution")
  func refusesLeaks() throws {
    try withCourse { course in
      let solution = try course.text(of: "Sources/1-LeaderElection/Code.swift").lines[2].trimmed
      try course.write("```swift\n\(solution)\n```\n", to: "Notes/1-leader-election.md")
      let folder = course.root.appending(path: ".build/out").path
      let report = try course.generateStudentRepo(to: folder)
      #expect(report.text.hasPrefix("Notes/1-leader-election.md:2: reveals the solution to hole 1.1: \(solution)\n"))
      #expect(report.text.contains("so nothing was written"))
      #expect(!course.exists(".build/out"))
      let leaks = try course.generateStudentRepo(to: folder, through: 1).leaks
      #expect(leaks.isEmpty, "the solution is handed out, so it may be shown")
    }
  }

  @Test("invalid markers and missing solutions are reported before anything is written")
  func rejectsInvalidSources() throws {
    try withCourse { course in
      let folder = course.root.appending(path: ".build/out").path
      try course.write("// hole 2.1\nlet a = 1\n", to: "Sources/2-LogReplication/Code.swift")
      let markerError = try #require(throws: CommandError.self) { try course.generateStudentRepo(to: folder) }
      #expect(markerError.message.contains("Sources/2-LogReplication/Code.swift:1: hole 2.1 has no"))
      try FileManager.default.removeItem(at: course.url("Sources/2-LogReplication"))
      let missingSolutionError = try #require(throws: CommandError.self) { try course.generateStudentRepo(to: folder) }
      #expect(missingSolutionError.kind == .environment)
      #expect(missingSolutionError.message.contains("Sources/2-LogReplication is not in this checkout"))
    }
  }

  // MARK: The student's first steps

  @Test("a lab's README has a row for each of its holes", arguments: Lesson.all)
  func countsHoles(lesson: Lesson) throws {
    let holes = try Checkout.repository.sources(in: lesson.sourceFolder).flatMap { HoleMarkers(in: $0.text).holes }
    #expect(try Self.course.holeCount(of: lesson) == holes.count)
  }

  @Test("students begin with the first lesson whose solution they are not given")
  func firstAssignedLesson() throws {
    try withCourse { course in
      let folder = course.root.appending(path: ".build/out")
      _ = try course.generateStudentRepo(to: folder.path, through: 2)
      let map = try CourseMap(of: Checkout(root: folder))
      #expect(map.missingFolders.isEmpty)
      #expect(map.next == "start lesson 3 with `swift run lab start 3`")
    }
  }

  @Test("the workflow needs no secret, and can parse the output of `lab test --format json`")
  func workflow() throws {
    #expect(!ClassroomWorkflow.text.contains("secrets"))

    // The workflow recognizes the placeholder of a server that is still hidden by its first line.
    let pattern = try #require(ClassroomWorkflow.text.firstMatch(of: /grep -qs '\^(.*?)'/)).1
    #expect(try text("Labs/4-Snapshots/CompactingServer.swift", of: sharedStudentRepo()).hasPrefix(pattern))

    let result = TestResult(test: "A/b", title: "", points: 3, section: "")
    let json = try GradeDocument(Grade(lesson: Lesson.all[0], source: .labs, results: [result]), compiler: "").json()
    for line in ["  \"points\" : 3,", "  \"of\" : 3,", "  \"compiler\" : \"\","] {
      #expect(json.lines.contains { $0 == line }, "\(line)")
    }
  }
}

/// Runs the body with a small temporary course that has one hole per lesson.
private func withCourse(_ body: (Checkout) throws -> Void) throws {
  try withCheckout(of: ["Package.swift", ".swift-format"]) { course in
    for lesson in Lesson.all {
      let hole = "\(lesson.number).\(lesson.hasRetired("\(lesson.number).1") ? 2 : 1)"
      let solution = "let solution = \(lesson.number) + \"a student that reads this does not learn it any more\".count"
      let code = "func f() {\n  // hole \(hole)\n  \(solution)\n  // end of hole \(hole)\n}\n"
      try course.write(code, to: "\(lesson.sourceFolder)/Code.swift")
      try course.write("| \(hole) | … |\n", to: "\(lesson.labFolder)/README.md")
      try course.write("", to: "\(lesson.testFolder)/Tests.swift")
      try course.write("", to: "\(lesson.zooFolder)/E01.bug")
    }
    try course.write("What is good about it.\n", to: "Notes/1-leader-election.md")
    try course.write(".build/\n", to: ".gitignore")
    _ = try Git(of: course)?.fields(of: ["init", "--quiet"])
    try body(course)
  }
}

extension Checkout {
  /// Generates a student repository and returns the report.
  fileprivate func generateStudentRepo(to folder: String, through: Int = 0) throws -> HandoutReport {
    try HandoutCommand(folder: folder, through: through).make(from: self)
  }
}
