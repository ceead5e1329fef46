import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author
@testable import lab

/// `lab handout` generates a student repository, and `lab handout --update` brings it up to date with the course. A
/// `HandoutRecord` in the repository lists the files that the course wrote, so that an update can detect edits.
@Suite("Updating a student repository", .deadline)
struct UpdateTests {
  private let first = Lesson.all[0]
  private let second = Lesson.all[1]
  private let toolPath = "\(Layout.folder(of: "lab"))/main.swift"
  private let testPath = "Tests/1-LeaderElection/Tests.swift"

  /// A solution file with one hole. `given` is a line outside the hole, so it appears in the lab too.
  private static func code(_ hole: String, given: String = "// given") -> String {
    "\(given)\nfunc f() {\n  // hole \(hole)\n  solve()\n  // end of hole \(hole)\n}\n"
  }

  /// Runs the body with a small course, and with a student repository of these labs.
  func withStudentRepo(labs: String = "1-2", _ body: (_ course: Checkout, _ studentRepo: Checkout) throws -> Void)
    throws
  {
    try withCheckout(of: []) { scratch in
      let course = Checkout(root: scratch.url("course"))
      let studentRepo = Checkout(root: scratch.url("handout"))
      for lesson in Lesson.all {
        let holes = (1...3).map { "\(lesson.number).\($0)" }.filter { !lesson.hasRetired($0) }
        try course.write(Self.code(holes[0]), to: "\(lesson.sourceFolder)/A.swift")
        try course.write(Self.code(holes[1]), to: "\(lesson.sourceFolder)/Server.swift")
        try course.write("| \(holes[0]) | |\n| \(holes[1]) | |\n", to: lesson.handout)
        try course.write("// empty\n", to: "\(lesson.emptyServerFolder)/Server.swift")
        try course.write("// tests\n", to: "\(lesson.testFolder)/Tests.swift")
        try course.write("hints\n", to: lesson.hints)
      }
      for path in ["Package.swift", ".gitignore", Handout.legacyRecord] {
        try course.write(Checkout.repository.text(of: path), to: path)
      }
      try course.write("// tool\n", to: toolPath)
      try course.write("// obsolete\n", to: "\(Layout.folder(of: "lab"))/Old/Old.swift")
      try course.write("guide\n", to: "Notes/guide.md")
      _ = try HandoutCommand(parsing: [studentRepo.root.path, "--labs", labs]).make(from: course)
      try body(course, studentRepo)
    }
  }

  /// Runs `lab handout --update`, for labs 1 and 2 unless the options select others.
  func update(_ studentRepo: Checkout, from course: Checkout, _ options: String...) throws -> HandoutUpdate {
    let labs = options.contains("--labs") ? [] : ["--labs", "1-2"]
    return try HandoutCommand(parsing: [studentRepo.root.path, "--update"] + labs + options).update(from: course)
  }

  /// Every file and folder, with its contents.
  private func contents(of folder: Checkout) -> [String: String] {
    Dictionary(uniqueKeysWithValues: folder.entries(in: "").map { ($0, (try? folder.text(of: $0)) ?? "") })
  }

  @Test("a GitHub workflow that the instructor has deleted stays deleted")
  func leavesOutWorkflow() throws {
    try withStudentRepo { course, studentRepo in
      try FileManager.default.removeItem(at: studentRepo.url(".github"))
      for labs in ["1-3", "1-4"] { _ = try update(studentRepo, from: course, "--labs", labs) }
      #expect(!studentRepo.exists(ClassroomWorkflow.path) && studentRepo.hasLab(Lesson.all[3]))
    }
  }

  @Test("updating an unedited repository gives the same files as a new one, and lists every change")
  func matchesNewRepository() throws {
    try withStudentRepo { course, studentRepo in
      #expect(try update(studentRepo, from: course).text.hasSuffix("is up to date."))
      try course.write("// corrected\n", to: testPath)
      try course.write(Self.code("1.1", given: "// corrected"), to: "\(first.sourceFolder)/A.swift")
      try course.write(Self.code("2.2", given: "// corrected"), to: "\(second.sourceFolder)/Server.swift")
      let obsolete = "\(Layout.folder(of: "lab"))/Old/Old.swift"
      try FileManager.default.removeItem(at: course.url(obsolete))

      let report = try update(studentRepo, from: course, "--labs", "1-3")
      #expect(report.lessons == [3] && report.removed == [obsolete])
      #expect(
        // Lab 2's server reveals answers to lab 1, so it is hidden: stored encoded until `lab start` unlocks it.
        Set(report.replaced) == [
          testPath, "Package.swift", "\(first.labFolder)/A.swift", "\(second.hiddenFolder)/Server.swift.base64",
        ])
      #expect(report.text.contains("Removed:\n  \(obsolete)\n"))
      let newRepository = Checkout(root: course.url("../fresh").standardized)
      _ = try HandoutCommand(parsing: [newRepository.root.path, "--labs", "1-3"]).make(from: course)
      #expect(contents(of: studentRepo) == contents(of: newRepository))
    }
  }

  @Test("a student's work, deletions and settings are kept")
  func keepsWork() throws {
    try withStudentRepo { course, studentRepo in
      try studentRepo.write("my work", to: "\(first.labFolder)/A.swift")
      try studentRepo.write("my helper", to: "\(first.labFolder)/Mine.swift")
      try FileManager.default.removeItem(at: studentRepo.url("\(second.labFolder)/A.swift"))
      let package = try studentRepo.text(of: "Package.swift").replacing(
        /let mine.*/, with: "let mine: Set<Int> = [\n  1\n]"
      ).replacing("Bool)? = nil", with: "Bool)? = (lesson: 1, isOpen: true)")
      try studentRepo.write(package, to: "Package.swift")
      try course.write(course.text(of: "Package.swift") + "// corrected\n", to: "Package.swift")
      try course.write(Self.code("1.2", given: "// corrected"), to: "\(first.sourceFolder)/Server.swift")

      #expect(try update(studentRepo, from: course).withheld == [])
      #expect(try studentRepo.text(of: "\(first.labFolder)/A.swift") == "my work")
      #expect(try studentRepo.text(of: "\(first.labFolder)/Mine.swift") == "my helper")
      #expect(try studentRepo.text(of: "\(first.labFolder)/Server.swift").hasPrefix("// corrected"))
      #expect(!studentRepo.exists("\(second.labFolder)/A.swift"))
      #expect(try studentRepo.text(of: "Package.swift") == package + "// corrected\n")
    }
  }

  @Test("a lab's corrections are withheld together if one affects the student's work, until `lab reset` installs them")
  func withholdsCorrections() throws {
    try withStudentRepo { course, studentRepo in
      let paths = ["A", "Server"].map { "\(first.labFolder)/\($0).swift" }
      try studentRepo.write("my work", to: paths[0])
      let server = try studentRepo.text(of: paths[1])
      try course.write(Self.code("1.1", given: "// corrected"), to: "\(first.sourceFolder)/A.swift")
      try course.write(Self.code("1.2", given: "// corrected"), to: "\(first.sourceFolder)/Server.swift")
      try course.write("// new\n", to: "\(first.sourceFolder)/New.swift")
      for _ in 1...2 {
        #expect(try update(studentRepo, from: course).withheld == paths)
        #expect(try paths.map(studentRepo.text) == ["my work", server])
      }
      #expect(studentRepo.exists("\(first.labFolder)/New.swift"))

      #expect(
        try ResetCommand(lesson: first).run(in: Context(checkout: studentRepo, terminal: CapturedOutput().terminal)))
      for path in paths { #expect(try studentRepo.text(of: path).hasPrefix("// corrected")) }
      #expect(try update(studentRepo, from: course).withheld == [])
    }
  }

  @Test("a hidden server and a renamed file are withheld together with their lab's other corrections")
  func withholdsHiddenAndRenamedFiles() throws {
    try withStudentRepo { course, studentRepo in
      try studentRepo.write("my work", to: "\(second.labFolder)/A.swift")
      let hiddenFiles = try studentRepo.hiddenServerFiles(of: second)
      try FileManager.default.moveItem(
        at: course.url("\(second.sourceFolder)/A.swift"), to: course.url("\(second.sourceFolder)/B.swift"))
      try course.write(Self.code("2.2", given: "// corrected"), to: "\(second.sourceFolder)/Server.swift")
      #expect(try update(studentRepo, from: course).withheld == ["A", "B"].map { "\(second.labFolder)/\($0).swift" })
      #expect(try studentRepo.hiddenServerFiles(of: second) == hiddenFiles)
      #expect(!studentRepo.exists("\(second.labFolder)/B.swift"))
    }
  }

  @Test("an instructor's file in a solution's folder does not publish the solution")
  func doesNotPublishSolution() throws {
    try withStudentRepo { course, studentRepo throws in
      try studentRepo.write("after the deadline", to: "\(first.sourceFolder)/README.md")
      #expect(try update(studentRepo, from: course).added == [])
    }
  }

  @Test("a symbolic link is never replaced")
  func refusesLinks() throws {
    try withStudentRepo { course, studentRepo in
      try FileManager.default.moveItem(at: studentRepo.url(first.hints), to: studentRepo.url("hints.md"))
      try FileManager.default.createSymbolicLink(
        at: studentRepo.url(first.hints), withDestinationURL: studentRepo.url("hints.md"))
      try course.write("corrected\n", to: first.hints)
      let error = try #require(throws: CommandError.self) { try update(studentRepo, from: course) }
      #expect(error.message.contains("because \(first.hints) in ") && error.message.contains("is a symbolic link"))
    }
  }

  @Test("an unlocked server stays unlocked, and the stashed guided files of an open-form lab are corrected")
  func keepsState() throws {
    try withStudentRepo { course, studentRepo in
      let context = Context(checkout: studentRepo, terminal: CapturedOutput().terminal)
      #expect(try StartCommand(lesson: second, isEarly: true).run(in: context))
      try FormChange(lesson: first, checkout: studentRepo).switchTo(.open)
      try course.write(Self.code("2.2", given: "// corrected"), to: "\(second.sourceFolder)/Server.swift")
      try course.write("// new\n", to: "\(first.sourceFolder)/New.swift")
      try course.write(Self.code("1.1", given: "// corrected"), to: "\(first.sourceFolder)/A.swift")
      _ = try update(studentRepo, from: course)
      #expect(studentRepo.exists("\(first.stashFolder(of: .guided))/New.swift"))
      #expect(try studentRepo.text(of: "\(first.stashFolder(of: .guided))/A.swift").hasPrefix("// corrected"))
      #expect(try studentRepo.text(of: "\(second.labFolder)/Server.swift").hasPrefix("// corrected"))
      #expect(studentRepo.swiftFiles(in: first.labFolder) == [])
    }
  }

  @Test("an instructor's edits are kept, and a conflict with the course's changes requires --force")
  func keepsEdits() throws {
    try withStudentRepo { course, studentRepo in
      let guide = "Notes/guide.md"
      for path in [testPath, toolPath, guide] { try studentRepo.write("edited", to: path) }
      try FileManager.default.removeItem(at: studentRepo.url(first.hints))
      try course.write("corrected\n", to: guide)
      let report = try update(studentRepo, from: course)
      #expect(Set(report.kept) == [testPath, toolPath, guide, first.hints] && report.outdated == [guide])
      #expect(try [testPath, toolPath, guide].map(studentRepo.text) == ["edited", "edited", "edited"])
      #expect(try studentRepo.text(of: "\(report.backups)/course/\(guide)").contains("corrected"))
      #expect(!studentRepo.exists(first.hints))

      try course.write("// corrected\n", to: testPath)
      let originalContents = contents(of: studentRepo)
      let error = try #require(throws: CommandError.self) { try update(studentRepo, from: course, "--labs", "3") }
      #expect(error.message.contains("\n  \(testPath)\nWith --force"))
      #expect(contents(of: studentRepo) == originalContents)

      let forced = try update(studentRepo, from: course, "--force")
      #expect(try studentRepo.text(of: testPath) == "// corrected\n")
      #expect(try studentRepo.text(of: toolPath) == "edited")
      #expect(try studentRepo.text(of: "\(forced.backups)/edited/\(testPath)") == "edited")
    }
  }

  @Test("an update that fails halfway changes nothing")
  func isAtomic() throws {
    try withStudentRepo { course, studentRepo in
      try course.write("// corrected\n", to: testPath)
      try studentRepo.write("in the way of a folder", to: Lesson.all[2].testFolder)
      let originalContents = contents(of: studentRepo)
      let error = try #require(throws: CommandError.self) { try update(studentRepo, from: course, "--labs", "3") }
      #expect(error.message.hasPrefix("nothing was changed"))
      #expect(contents(of: studentRepo) == originalContents)
    }
  }

  @Test("an update that is killed halfway is undone, and later edits are backed up")
  func undoesInterruptedUpdate() throws {
    try withStudentRepo { _, studentRepo in
      let originalContents = contents(of: studentRepo)
      let changes: [String: FileTransaction.Change] = [
        testPath: .write("half"), toolPath: .remove, "New/file": .write("half"), "README.md": .write("never installed"),
      ]
      let interrupted = FileTransaction(in: studentRepo)
      try interrupted.stage(changes)
      for (path, change) in changes where path != "README.md" { try interrupted.install(change, at: path) }
      try studentRepo.writeIfChanged("edited after the crash", to: testPath)

      let backups = try FileTransaction.undoInterrupted(in: studentRepo)
      #expect(try backups.map(studentRepo.text) == ["edited after the crash"])
      try FileManager.default.removeItem(at: studentRepo.url(".replaced"))
      #expect(contents(of: studentRepo) == originalContents)
    }
  }

  @Test("a version 2 repository moves to the current layout, including the instructor's files")
  func migrates() throws {
    try withStudentRepo { course, studentRepo in
      try FileManager.default.removeItem(at: studentRepo.root)
      let fixture = Folder(URL(filePath: #filePath).appending(path: "../../Fixtures/handout-2").standardized)
      for path in fixture.files(below: "") {
        try studentRepo.write(fixture.text(of: path), to: String(path.dropLast(".txt".count)))
      }
      try studentRepo.write("my work", to: "\(first.labFolder)/Election.swift")
      try studentRepo.write("// the instructor's", to: "Sources/lab/Extra.swift")
      // The manifest is too long for a fixture, so this one counts as edited.
      try studentRepo.write("let lessons = 1...1\n", to: "Package.swift")
      #expect(studentRepo.courseVersion == .second)

      let report = try update(studentRepo, from: course, "--force")
      #expect(report.overwritten == ["Package.swift"] && report.lessons == [2])
      #expect(report.removed == ["Sources/Course/CRC32.swift"])
      #expect(try studentRepo.text(of: toolPath) == "// tool\n")
      #expect(try studentRepo.text(of: "\(Layout.folder(of: "lab"))/Extra.swift") == "// the instructor's")
      #expect(try studentRepo.text(of: "\(first.labFolder)/Election.swift") == "my work")
      #expect(studentRepo.files(below: "Sources").allSatisfy { Layout.module(containing: $0) != nil })
      #expect(studentRepo.courseVersion == .current)
    }
  }

  @Test("in a version 3 repository, the scenarios' recorded output moves next to the scenarios")
  func movesRecordings() throws {
    try withStudentRepo { course, studentRepo in
      let oldFolder = "Sources/CourseTools/Generated"
      try studentRepo.write("the instructor's", to: "\(oldFolder)/stories/1-extra.txt")
      let report = try update(studentRepo, from: course)
      #expect(
        try studentRepo.text(of: ScenarioFile.recordingPath(of: "Notes/stories/1-extra.md")) == "the instructor's")
      #expect(!studentRepo.exists(oldFolder))
      #expect(report.text.contains("  \(oldFolder)/stories -> Notes/stories/recordings\n"))
    }
  }

  @Test("a repository from version 1 or a newer version is rejected with a reason, and left unchanged")
  func refusesVersions() throws {
    try withStudentRepo { course, studentRepo in
      func rejectionMessage() throws -> String {
        let originalContents = contents(of: studentRepo)
        let error = try #require(throws: CommandError.self) { try update(studentRepo, from: course, "--labs", "3") }
        #expect(contents(of: studentRepo) == originalContents)
        return error.message
      }
      try studentRepo.write(#"{"courseVersion": 99, "files": 7}"#, to: HandoutRecord.file)
      #expect(try rejectionMessage().contains("from a newer version of RaftLabs (99;"))
      try studentRepo.write("let courseVersion = 100\n", to: "Package.swift")
      #expect(try rejectionMessage().contains("from a newer version of RaftLabs (100;"))
      try studentRepo.write("let lessons = 1...6\n", to: "Package.swift")
      try studentRepo.write("", to: "Sources/Seal/main.swift")
      #expect(try rejectionMessage().contains("make a new handout"))
    }
  }

  @Test("the record of each version can be read", arguments: 3...5)
  func readsRecord(version: Int) throws {
    let fixtures = Checkout(root: URL(filePath: #filePath).appending(path: "../../Fixtures").standardized)
    let record = try #require(try HandoutRecord(in: fixtures, at: "handout-\(version).json"))
    let path = "\(first.labFolder)/A.swift"
    #expect(record.originals(of: first) == [path: "hole(\"1.1\")\n"])
    #expect(record.files[path] == Handout.checksum(of: "hole(\"1.1\")\n", at: path))
  }

  @Test("a version 6 repository keeps the student's work, and loses the unedited files that the course has deleted")
  func updatesVersion6() throws {
    try withStudentRepo(labs: "1") { course, studentRepo in
      let fixtures = Checkout(root: URL(filePath: #filePath).appending(path: "../../Fixtures").standardized)
      let originals = try #require(try HandoutRecord(in: fixtures, at: "handout-6.json")).originals(of: first)
      try FileManager.default.removeItem(at: studentRepo.root)
      try studentRepo.write(fixtures.text(of: "handout-6.json"), to: HandoutRecord.file)
      for (path, text) in originals { try studentRepo.write(text, to: path) }
      try studentRepo.write("my work", to: "\(first.labFolder)/Mine.swift")
      try studentRepo.write("{}", to: CourseSettings.file)
      // The manifest is too long for a fixture, so this one counts as edited.
      try studentRepo.write("let courseVersion = 6\n", to: "Package.swift")

      let report = try update(studentRepo, from: course, "--force")
      #expect(originals.count == 4 && Set(report.removed).isSuperset(of: originals.keys))
      #expect(try studentRepo.text(of: "\(first.labFolder)/Mine.swift") == "my work")
      #expect(studentRepo.courseVersion == .current)
    }
  }

  @Test("an update names the labs that were already assigned, and are now marked differently")
  func reportsChangedMarking() throws {
    try withStudentRepo { course, studentRepo throws in
      func labsMarkedDifferently(after text: String, in path: String) throws -> [Int] {
        try course.write(text, to: path)
        return try update(
          studentRepo, from: course, "--labs", "1-3", "--settings", course.url(CourseSettings.file).path
        )
        .markedDifferently.map(\.lesson)
      }
      #expect(try labsMarkedDifferently(after: "{ rubric: { safetyCap: 50 } }", in: CourseSettings.file) == [1, 2])
      #expect(try labsMarkedDifferently(after: "// only a comment", in: testPath) == [])
      #expect(try labsMarkedDifferently(after: "let other = 1", in: toolPath) == [])
      #expect(try labsMarkedDifferently(after: "let limit = 1", in: "Tests/LabSuite/Lab.swift") == [1, 2, 3])
      try course.write("struct A { func a() {} }", to: "\(second.testFolder)/Tests.swift")
      #expect(try labsMarkedDifferently(after: "A/a 5", in: "\(second.testFolder)/points.txt") == [2])
      #expect(
        try labsMarkedDifferently(
          after: #"{ rubric: { safetyCap: 50, testWeights: { "2": { A: 2 } } } }"#, in: CourseSettings.file)
          == [2])
      try course.write("let seeds = 9", to: testPath)
      #expect(try update(studentRepo, from: course).text.contains("test them again:\n  Lab 1: its tests changed.\n\n"))
    }
  }
}
