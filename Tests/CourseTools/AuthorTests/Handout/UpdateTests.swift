import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author
@testable import lab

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
  func withHandout(labs: String = "1-2", _ body: (_ course: Checkout, _ handout: Checkout) throws -> Void) throws {
    try withCheckout(of: []) { scratch in
      let course = Checkout(root: scratch.url("course"))
      let handout = Checkout(root: scratch.url("handout"))
      for lesson in Lesson.all {
        try course.write(Self.code("\(lesson.number).1"), to: "\(lesson.sourceFolder)/A.swift")
        try course.write(Self.code("\(lesson.number).2"), to: "\(lesson.sourceFolder)/Server.swift")
        try course.write("| \(lesson.number).1 | |\n| \(lesson.number).2 | |\n", to: lesson.handout)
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
      _ = try HandoutCommand(parsing: [handout.root.path, "--labs", labs]).make(from: course)
      try body(course, handout)
    }
  }

  /// Runs `lab handout --update`, for labs 1 and 2 unless the options select others.
  func update(_ handout: Checkout, from course: Checkout, _ options: String...) throws -> HandoutUpdate {
    let labs = options.contains("--labs") ? [] : ["--labs", "1-2"]
    return try HandoutCommand(parsing: [handout.root.path, "--update"] + labs + options).update(from: course)
  }

  /// Every file and folder, with its contents.
  private func contents(of folder: Checkout) -> [String: String] {
    Dictionary(uniqueKeysWithValues: folder.entries(in: "").map { ($0, (try? folder.text(of: $0)) ?? "") })
  }

  @Test("a workflow that the instructor has deleted stays deleted")
  func leavesOutWorkflow() throws {
    try withHandout { course, handout in
      try FileManager.default.removeItem(at: handout.url(".github"))
      for labs in ["1-3", "1-4"] { _ = try update(handout, from: course, "--labs", labs) }
      #expect(!handout.exists(ClassroomWorkflow.path) && handout.hasLab(Lesson.all[3]))
    }
  }

  @Test("updating an unedited repository gives the same files as a new one, and lists every change")
  func matchesNewRepository() throws {
    try withHandout { course, handout in
      #expect(try update(handout, from: course).text.hasSuffix("is up to date."))
      try course.write("// corrected\n", to: testPath)
      try course.write(Self.code("1.1", given: "// corrected"), to: "\(first.sourceFolder)/A.swift")
      try course.write(Self.code("2.2", given: "// corrected"), to: "\(second.sourceFolder)/Server.swift")
      let obsolete = "\(Layout.folder(of: "lab"))/Old/Old.swift"
      try FileManager.default.removeItem(at: course.url(obsolete))

      let report = try update(handout, from: course, "--labs", "1-3")
      #expect(report.lessons == [3] && report.removed == [obsolete])
      #expect(
        Set(report.replaced) == [
          testPath, "Package.swift", "\(first.labFolder)/A.swift", "\(second.hiddenFolder)/Server.swift.base64",
        ])
      #expect(report.text.contains("Removed:\n  \(obsolete)\n"))
      let newRepository = Checkout(root: course.url("../fresh").standardized)
      _ = try HandoutCommand(parsing: [newRepository.root.path, "--labs", "1-3"]).make(from: course)
      #expect(contents(of: handout) == contents(of: newRepository))
    }
  }

  @Test("a student's work, deletions and settings are kept")
  func keepsWork() throws {
    try withHandout { course, handout in
      try handout.write("my work", to: "\(first.labFolder)/A.swift")
      try handout.write("my helper", to: "\(first.labFolder)/Mine.swift")
      try FileManager.default.removeItem(at: handout.url("\(second.labFolder)/A.swift"))
      let package = try handout.text(of: "Package.swift").replacing(
        /let mine.*/, with: "let mine: Set<Int> = [\n  1\n]"
      ).replacing("Bool)? = nil", with: "Bool)? = (lesson: 1, isOpen: true)")
      try handout.write(package, to: "Package.swift")
      try course.write(course.text(of: "Package.swift") + "// corrected\n", to: "Package.swift")
      try course.write(Self.code("1.2", given: "// corrected"), to: "\(first.sourceFolder)/Server.swift")

      #expect(try update(handout, from: course).withheld == [])
      #expect(try handout.text(of: "\(first.labFolder)/A.swift") == "my work")
      #expect(try handout.text(of: "\(first.labFolder)/Mine.swift") == "my helper")
      #expect(try handout.text(of: "\(first.labFolder)/Server.swift").hasPrefix("// corrected"))
      #expect(!handout.exists("\(second.labFolder)/A.swift"))
      #expect(try handout.text(of: "Package.swift") == package + "// corrected\n")
    }
  }

  @Test("a lab's corrections are withheld together if one affects work, until `lab reset` installs them")
  func withholdsCorrections() throws {
    try withHandout { course, handout in
      let paths = ["A", "Server"].map { "\(first.labFolder)/\($0).swift" }
      try handout.write("my work", to: paths[0])
      let server = try handout.text(of: paths[1])
      try course.write(Self.code("1.1", given: "// corrected"), to: "\(first.sourceFolder)/A.swift")
      try course.write(Self.code("1.2", given: "// corrected"), to: "\(first.sourceFolder)/Server.swift")
      try course.write("// new\n", to: "\(first.sourceFolder)/New.swift")
      for _ in 1...2 {
        #expect(try update(handout, from: course).withheld == paths)
        #expect(try paths.map(handout.text) == ["my work", server])
      }
      #expect(handout.exists("\(first.labFolder)/New.swift"))

      #expect(try ResetCommand(lesson: first).run(in: Context(checkout: handout, terminal: CapturedOutput().terminal)))
      for path in paths { #expect(try handout.text(of: path).hasPrefix("// corrected")) }
      #expect(try update(handout, from: course).withheld == [])
    }
  }

  @Test("a hidden server and a renamed file are withheld together with their lab's other corrections")
  func withholdsHiddenAndRenamedFiles() throws {
    try withHandout { course, handout in
      try handout.write("my work", to: "\(second.labFolder)/A.swift")
      let hiddenFiles = try handout.hiddenServerFiles(of: second)
      try FileManager.default.moveItem(
        at: course.url("\(second.sourceFolder)/A.swift"), to: course.url("\(second.sourceFolder)/B.swift"))
      try course.write(Self.code("2.2", given: "// corrected"), to: "\(second.sourceFolder)/Server.swift")
      #expect(try update(handout, from: course).withheld == ["A", "B"].map { "\(second.labFolder)/\($0).swift" })
      #expect(try handout.hiddenServerFiles(of: second) == hiddenFiles)
      #expect(!handout.exists("\(second.labFolder)/B.swift"))
    }
  }

  @Test("an instructor's file in a solution's folder does not publish the solution")
  func doesNotPublishSolution() throws {
    try withHandout { course, handout throws in
      try handout.write("after the deadline", to: "\(first.sourceFolder)/README.md")
      #expect(try update(handout, from: course).added == [])
    }
  }

  @Test("a symbolic link is never replaced")
  func refusesLinks() throws {
    try withHandout { course, handout in
      try FileManager.default.moveItem(at: handout.url(first.hints), to: handout.url("hints.md"))
      try FileManager.default.createSymbolicLink(
        at: handout.url(first.hints), withDestinationURL: handout.url("hints.md"))
      try course.write("corrected\n", to: first.hints)
      let error = try #require(throws: CommandError.self) { try update(handout, from: course) }
      #expect(error.message.contains("because \(first.hints) in ") && error.message.contains("is a symbolic link"))
    }
  }

  @Test("an unlocked server stays unlocked, and the shelved guided files of an open-form lab are corrected")
  func keepsState() throws {
    try withHandout { course, handout in
      let context = Context(checkout: handout, terminal: CapturedOutput().terminal)
      #expect(try StartCommand(lesson: second, isEarly: true).run(in: context))
      try FormChange(lesson: first, checkout: handout).switchTo(.open)
      try course.write(Self.code("2.2", given: "// corrected"), to: "\(second.sourceFolder)/Server.swift")
      try course.write("// new\n", to: "\(first.sourceFolder)/New.swift")
      try course.write(Self.code("1.1", given: "// corrected"), to: "\(first.sourceFolder)/A.swift")
      _ = try update(handout, from: course)
      #expect(handout.exists("\(first.stashFolder(of: .guided))/New.swift"))
      #expect(try handout.text(of: "\(first.stashFolder(of: .guided))/A.swift").hasPrefix("// corrected"))
      #expect(try handout.text(of: "\(second.labFolder)/Server.swift").hasPrefix("// corrected"))
      #expect(handout.files(in: first.labFolder, endingIn: ".swift") == [])
    }
  }

  @Test("an instructor's edits are kept, and a conflict with the course's changes requires --force")
  func keepsEdits() throws {
    try withHandout { course, handout in
      let guide = "Notes/guide.md"
      for path in [testPath, toolPath, guide] { try handout.write("edited", to: path) }
      try FileManager.default.removeItem(at: handout.url(first.hints))
      try course.write("corrected\n", to: guide)
      let report = try update(handout, from: course)
      #expect(Set(report.kept) == [testPath, toolPath, guide, first.hints] && report.outdated == [guide])
      #expect(try [testPath, toolPath, guide].map(handout.text) == ["edited", "edited", "edited"])
      #expect(try handout.text(of: "\(report.backups)/course/\(guide)").contains("corrected"))
      #expect(!handout.exists(first.hints))

      try course.write("// corrected\n", to: testPath)
      let originalContents = contents(of: handout)
      let error = try #require(throws: CommandError.self) { try update(handout, from: course, "--labs", "3") }
      #expect(error.message.contains("\n  \(testPath)\nWith --force"))
      #expect(contents(of: handout) == originalContents)

      let forced = try update(handout, from: course, "--force")
      #expect(try handout.text(of: testPath) == "// corrected\n")
      #expect(try handout.text(of: toolPath) == "edited")
      #expect(try handout.text(of: "\(forced.backups)/edited/\(testPath)") == "edited")
    }
  }

  @Test("an update that fails halfway changes nothing")
  func isAtomic() throws {
    try withHandout { course, handout in
      try course.write("// corrected\n", to: testPath)
      try handout.write("in the way of a folder", to: Lesson.all[2].testFolder)
      let originalContents = contents(of: handout)
      let error = try #require(throws: CommandError.self) { try update(handout, from: course, "--labs", "3") }
      #expect(error.message.hasPrefix("nothing was changed"))
      #expect(contents(of: handout) == originalContents)
    }
  }

  @Test("an update that is killed halfway is undone, and later edits are backed up")
  func undoesInterruptedUpdate() throws {
    try withHandout { _, handout in
      let originalContents = contents(of: handout)
      let changes: [String: FileTransaction.Change] = [
        testPath: .write("half"), toolPath: .remove, "New/file": .write("half"), "README.md": .write("never installed"),
      ]
      let interrupted = FileTransaction(in: handout)
      try interrupted.stage(changes)
      for (path, change) in changes where path != "README.md" { try interrupted.install(change, at: path) }
      try handout.writeIfChanged("edited after the crash", to: testPath)

      let backups = try FileTransaction.undoInterrupted(in: handout)
      #expect(try backups.map(handout.text) == ["edited after the crash"])
      try FileManager.default.removeItem(at: handout.url(".replaced"))
      #expect(contents(of: handout) == originalContents)
    }
  }

  @Test("a version 2 repository moves to the current layout, including the instructor's files")
  func migrates() throws {
    try withHandout { course, handout in
      try FileManager.default.removeItem(at: handout.root)
      let fixture = Folder(URL(filePath: #filePath).appending(path: "../../Fixtures/handout-2").standardized)
      for path in fixture.files(below: "") {
        try handout.write(fixture.text(of: path), to: String(path.dropLast(".txt".count)))
      }
      try handout.write("my work", to: "\(first.labFolder)/Election.swift")
      try handout.write("// the instructor's", to: "Sources/lab/Extra.swift")
      // The manifest is too long for a fixture, so this one counts as edited.
      try handout.write("let lessons = 1...1\n", to: "Package.swift")
      #expect(handout.courseVersion == .second)

      let report = try update(handout, from: course, "--force")
      #expect(report.overwritten == ["Package.swift"] && report.lessons == [2])
      #expect(report.removed == ["Sources/Course/CRC32.swift"])
      #expect(try handout.text(of: toolPath) == "// tool\n")
      #expect(try handout.text(of: "\(Layout.folder(of: "lab"))/Extra.swift") == "// the instructor's")
      #expect(try handout.text(of: "\(first.labFolder)/Election.swift") == "my work")
      #expect(handout.files(below: "Sources").allSatisfy { Layout.module(containing: $0) != nil })
      #expect(handout.courseVersion == .current)
    }
  }

  @Test("the recordings of a version 3 repository move next to their scenarios")
  func movesRecordings() throws {
    try withHandout { course, handout in
      let oldFolder = "Sources/CourseTools/Generated"
      try handout.write("the instructor's", to: "\(oldFolder)/stories/1-extra.txt")
      let report = try update(handout, from: course)
      #expect(try handout.text(of: ScenarioFile.recordingPath(of: "Notes/stories/1-extra.md")) == "the instructor's")
      #expect(!handout.exists(oldFolder))
      #expect(report.text.contains("  \(oldFolder)/stories -> Notes/stories/recordings\n"))
    }
  }

  @Test("a repository from version 1 or a newer version is rejected with a reason, and left unchanged")
  func refusesVersions() throws {
    try withHandout { course, handout in
      func rejectionMessage() throws -> String {
        let originalContents = contents(of: handout)
        let error = try #require(throws: CommandError.self) { try update(handout, from: course, "--labs", "3") }
        #expect(contents(of: handout) == originalContents)
        return error.message
      }
      try handout.write(#"{"courseVersion": 99, "files": 7}"#, to: HandoutRecord.file)
      #expect(try rejectionMessage().contains("from a newer version of RaftLabs (99;"))
      try handout.write("let courseVersion = 100\n", to: "Package.swift")
      #expect(try rejectionMessage().contains("from a newer version of RaftLabs (100;"))
      try handout.write("let lessons = 1...6\n", to: "Package.swift")
      try handout.write("", to: "Sources/Seal/main.swift")
      #expect(try rejectionMessage().contains("make a new handout"))
    }
  }

  @Test("the record of each version can be read", arguments: [3, 4])
  func readsRecord(version: Int) throws {
    let fixtures = Checkout(root: URL(filePath: #filePath).appending(path: "../../Fixtures").standardized)
    let record = try #require(try HandoutRecord(in: fixtures, at: "handout-\(version).json"))
    let path = "\(first.labFolder)/A.swift"
    #expect(record.originals(of: first) == [path: "hole(\"1.1\")\n"])
    #expect(record.files[path] == Handout.checksum(of: "hole(\"1.1\")\n", at: path))
  }

  @Test("an update names the labs that were already assigned, and are now marked differently")
  func reportsChangedMarking() throws {
    try withHandout { course, handout throws in
      func labsMarkedDifferently(after text: String, in path: String) throws -> [Int] {
        try course.write(text, to: path)
        return try update(handout, from: course, "--labs", "1-3", "--settings", course.url(CourseSettings.file).path)
          .markedDifferently.map(\.lesson)
      }
      #expect(try labsMarkedDifferently(after: "{ rubric: {} }", in: CourseSettings.file) == [1, 2])
      #expect(try labsMarkedDifferently(after: "// only a comment", in: testPath) == [])
      #expect(try labsMarkedDifferently(after: "let other = 1", in: toolPath) == [])
      #expect(try labsMarkedDifferently(after: "let limit = 1", in: "Tests/LabSuite/Lab.swift") == [1, 2, 3])
      try course.write("struct A { func a() {} }", to: "\(second.testFolder)/Tests.swift")
      #expect(try labsMarkedDifferently(after: "A/a 5", in: "\(second.testFolder)/points.txt") == [2])
      #expect(
        try labsMarkedDifferently(after: #"{ rubric: { testWeights: { "2": { A: 2 } } } }"#, in: CourseSettings.file)
          == [2])
      try course.write("let seeds = 9", to: testPath)
      #expect(try update(handout, from: course).text.contains("test them again:\n  Lab 1: its tests changed.\n\n"))
    }
  }
}
