import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Submissions", .deadline)
struct SubmissionTests {
  private static let courseFiles = [
    "Labs/1-LeaderElection/Election.swift", "Labs/1-LeaderElection/Quorum.swift", "Labs/1-LeaderElection/README.md",
    "Labs/2-LogReplication/Log.swift", "Sources/1-LeaderElection/Election.swift",
  ]
  private static let electionPath = "Labs/1-LeaderElection/Election.swift"
  private static let logPath = "Labs/2-LogReplication/Log.swift"

  /// Reads the submission in a file with this name and these bytes.
  private func readSubmission(
    _ bytes: [UInt8], named name: String = "alice.zip", limits: ArchiveLimits = ArchiveLimits()
  ) throws -> Submission {
    try withCheckout(of: Self.courseFiles) { course in
      let file = course.url(name)
      try Data(bytes).write(to: file)
      return try Submission(at: file, of: course, limits: limits)
    }
  }

  /// Reads a zip archive of these files, each of which contains its own path.
  private func readSubmission(of paths: String...) throws -> Submission {
    try readSubmission(ZipBuilder.archive(paths.map { ZipBuilder.File(path: $0, bytes: Array($0.utf8)) }))
  }

  /// For each path in the course, the path in the archive that is graded as that file.
  private func archivePaths(_ submission: Submission) -> [String: String] {
    submission.files.mapValues { String(decoding: $0, as: UTF8.self) }
  }

  @Test("a submission is named after its archive, without the extension")
  func isNamedAfterArchive() throws {
    let empty = ZipBuilder.archive([])
    #expect(try readSubmission(empty, named: "alice.zip").name == "alice")
    #expect(try readSubmission(empty, named: "Bob B. 2.TAR.GZ").name == "Bob B. 2")
    #expect(try readSubmission(empty, named: "carol.backup").name == "carol.backup")
  }

  @Test("labs are found in various archive layouts, and a remark reports each guess")
  func findsLabs() throws {
    let standardLayout = try readSubmission(of: Self.electionPath, Self.logPath)
    #expect(archivePaths(standardLayout) == [Self.electionPath: Self.electionPath, Self.logPath: Self.logPath])
    #expect(standardLayout.remarks == [])

    let nestedLayout = try readSubmission(of: "hw/RaftLabs/\(Self.electionPath)", "hw/RaftLabs/\(Self.logPath)")
    #expect(Set(nestedLayout.files.keys) == [Self.electionPath, Self.logPath])
    #expect(nestedLayout.remarks == [])

    let labFolderOnly = try readSubmission(of: "1-LeaderElection/Election.swift", "1-LeaderElection/My/Own.swift")
    #expect(Set(labFolderOnly.files.keys) == [Self.electionPath, "Labs/1-LeaderElection/My/Own.swift"])
    #expect(labFolderOnly.remarks == ["the files in 1-LeaderElection were graded as Labs/1-LeaderElection"])

    let looseFiles = try readSubmission(
      of: "hw/Election.swift", "hw/Own.swift", "hw/Package.swift", "hw/more/Other.swift")
    #expect(Set(looseFiles.files.keys) == [Self.electionPath, "Labs/1-LeaderElection/Own.swift"])
    #expect(looseFiles.remarks.first == "the files in hw were graded as Labs/1-LeaderElection, based on their names")
  }

  @Test("a lab folder nested in itself is found, and a duplicate lab is skipped with a remark")
  func skipsDuplicateLabs() throws {
    let nested = try readSubmission(of: "1-LeaderElection/1-LeaderElection/Election.swift")
    #expect(Set(nested.files.keys) == [Self.electionPath])
    let copies = try readSubmission(of: "old/of/\(Self.electionPath)", "new/\(Self.electionPath)")
    #expect(archivePaths(copies) == [Self.electionPath: "new/\(Self.electionPath)"])
    #expect(
      copies.remarks.first
        == "Labs/1-LeaderElection was found more than once; skipped: old/of/Labs/1-LeaderElection")
  }

  @Test("loose files whose names match several labs are not assigned to any lab")
  func skipsAmbiguousFiles() throws {
    let loose = try readSubmission(of: "Election.swift", "Log.swift")
    #expect(loose.files.isEmpty)
    #expect(try readSubmission(of: "a/Election.swift", "b/Quorum.swift").files.isEmpty)
    #expect(loose.remarks.first?.contains("no lab folder that shows which files to grade") == true)
  }

  @Test("the course's solutions and tests are not mistaken for a lab")
  func ignoresCourseFiles() throws {
    let solutions = try readSubmission(
      of: "Sources/1-LeaderElection/Election.swift", "Tests/1-LeaderElection/Votes.swift")
    #expect(solutions.files.isEmpty)
    #expect(
      solutions.remarks == [
        "the submission contains no lab, only Sources/1-LeaderElection/Election.swift,"
          + " Tests/1-LeaderElection/Votes.swift"
      ])
  }

  @Test("skipped files are listed in one remark per reason, except for system and tool files")
  func listsSkippedFiles() throws {
    let submission = try readSubmission(
      of: "R/\(Self.electionPath)", "R/Labs/1-LeaderElection/README.md", "R/Labs/1-LeaderElection/a.out",
      "R/Package.swift",
      "R/Tests/Zoo/a.swift", "R/Tests/Zoo/b.swift", "R/Sources/CourseTools/lab/main.swift", "R/Labs/README.md",
      "R/.git/config",
      "R/.build/Labs/1-LeaderElection/Election.swift", "__MACOSX/R/Labs/1-LeaderElection/Election.swift",
      "R/Labs/1-LeaderElection/._Election.swift", "R/.DS_Store", "submission.json")
    #expect(archivePaths(submission) == [Self.electionPath: "R/\(Self.electionPath)"])
    #expect(
      submission.remarks == [
        "R/Labs/1-LeaderElection/a.out: skipped because only Swift sources are graded",
        "R/Package.swift, R/Tests, R/Sources and 1 more: skipped because only files in the lab folders are graded",
      ])
  }

  @Test("absolute paths, paths outside the submission and invalid names are rejected")
  func rejectsUnsafePaths() throws {
    let paths: [(String, String)] = [
      ("../Labs/1-LeaderElection/Election.swift", "points outside"),
      ("Labs/1-LeaderElection/../../../x.swift", "points outside"),
      ("Labs\\1-LeaderElection\\..\\..\\..\\x.swift", "points outside"),
      ("/Labs/1-LeaderElection/Election.swift", "the path is absolute"),
      ("C:\\Labs\\1-LeaderElection\\Election.swift", "the path is absolute"),
      ("Labs/1-LeaderElection/\u{1B}[2J.swift", "�[2J.swift: skipped because the name is not allowed"),
      ("Labs/2-LogReplication/A.swift/B.swift", "the name is not allowed"),
      ("Labs/2-LogReplication/README.md/B.swift", "the name is not allowed"),
      ("Labs/1-LeaderElection/\(String(repeating: "a", count: 300)).swift", "the name is not allowed"),
    ]
    for (path, remark) in paths {
      let submission = try readSubmission(of: Self.logPath, path)
      #expect(Set(submission.files.keys) == [Self.logPath], "\(path.debugDescription)")
      #expect(submission.remarks.count == 1, "\(path.debugDescription)")
      #expect(submission.remarks.first?.contains(remark) == true)
    }
  }

  @Test("Windows paths are accepted, and the folders that enclose the course may have any name")
  func acceptsWindowsPaths() throws {
    #expect(Set(try readSubmission(of: "\u{FFFD}bung\u{7} 1/\(Self.electionPath)").files.keys) == [Self.electionPath])
    #expect(Set(try readSubmission(of: "R\\Labs\\1-LeaderElection\\Election.swift").files.keys) == [Self.electionPath])
  }

  @Test("hidden tool folders do not count toward the limits")
  func ignoresToolFolders() throws {
    let paths =
      [Self.electionPath] + (0..<50).flatMap { ["R/.build/debug/\($0)", "__MACOSX/\($0)", "DerivedData/\($0)"] }
    let files = paths.map { ZipBuilder.File(path: $0, bytes: Array($0.utf8)) }
    let tar = files.flatMap { TarBuilder.entry($0.path, $0.bytes) }
    for archive in [ZipBuilder.archive(files), tar] {
      let submission = try readSubmission(archive, limits: ArchiveLimits(entries: 1))
      #expect(Set(submission.files.keys) == [Self.electionPath])
      #expect(submission.remarks == [])
    }
  }

  @Test("links in an archive are not followed, and files below them are skipped")
  func skipsLinks() throws {
    let code = Array("struct Log {}".utf8)
    // The mode 0o120777 is a symbolic link, and 0o010644 is a named pipe.
    let archive = [
      ZipBuilder.File(path: Self.logPath, bytes: code),
      ZipBuilder.File(path: "Labs/1-LeaderElection", bytes: Array("/etc".utf8), mode: 0o120777),
      ZipBuilder.File(path: Self.electionPath, bytes: code),
      ZipBuilder.File(path: "Labs/2-LogReplication/Progress.swift", bytes: Array("/etc/passwd".utf8), mode: 0o120777),
      ZipBuilder.File(path: "Labs/2-LogReplication/Pipe.swift", mode: 0o010644),
    ]
    let submission = try readSubmission(ZipBuilder.archive(archive))
    #expect(submission.files == [Self.logPath: code])
    #expect(submission.remarks.count == 2)
    #expect(
      submission.remarks.contains(
        "Labs/2-LogReplication/Pipe.swift: skipped because it is not a regular file or folder")
    )
    #expect(
      submission.remarks.contains(
        "Labs/1-LeaderElection, \(Self.electionPath), Labs/2-LogReplication/Progress.swift: skipped because"
          + " links are never followed"))
  }

  @Test("duplicate, non-text, oversized and damaged files are reported")
  func reportsInvalidFiles() throws {
    let files = [
      ZipBuilder.File(path: Self.electionPath, bytes: [65]), ZipBuilder.File(path: Self.electionPath, bytes: [66]),
      ZipBuilder.File(path: Self.logPath, bytes: [65]),
      ZipBuilder.File(path: "Labs/2-LogReplication/LOG.swift", bytes: [66]),
      ZipBuilder.File(path: "Labs/1-LeaderElection/Latin.swift", bytes: [0xE4, 65]),
      ZipBuilder.File(path: "Labs/1-LeaderElection/Large.swift", bytes: [UInt8](repeating: 65, count: 101)),
      ZipBuilder.File(path: "Labs/1-LeaderElection/Broken.swift", bytes: [65], checksum: 1),
    ]
    let submission = try readSubmission(ZipBuilder.archive(files), limits: ArchiveLimits(fileBytes: 100))
    #expect(submission.files == [Self.electionPath: [66], Self.logPath: [65]])
    #expect(
      submission.remarks == [
        "\(Self.electionPath): submitted more than once; the last copy is graded",
        "Labs/2-LogReplication/LOG.swift: skipped in favor of a file whose name has the correct capitalization",
        "Labs/1-LeaderElection/Latin.swift: skipped because it is not UTF-8 text",
        "Labs/1-LeaderElection/Large.swift: skipped because it is too large (the limit is 100 bytes)",
        "Labs/1-LeaderElection/Broken.swift: skipped because it is damaged (checksum mismatch)",
      ])
  }

  @Test("files that are read and then skipped still count toward the limits")
  func countsSkippedFiles() throws {
    let latin1Files = (1...5).map { ZipBuilder.File(path: "Labs/1-LeaderElection/\($0).swift", bytes: [0xE4, 0xF6]) }
    let oversized = try readSubmission(ZipBuilder.archive(latin1Files), limits: ArchiveLimits(totalBytes: 8))
    #expect(oversized.remarks == ["alice.zip cannot be read: it is too large (the limit is 8 bytes)"])
    let damagedFiles = (1...101).map {
      ZipBuilder.File(path: "Labs/1-LeaderElection/\($0).swift", bytes: [65], checksum: 1)
    }
    #expect(
      try readSubmission(ZipBuilder.archive(damagedFiles)).remarks == [
        "alice.zip cannot be read: it contains more than 100 unreadable files (last error: it is damaged (checksum"
          + " mismatch))"
      ])
    #expect(try readSubmission(ZipBuilder.archive(damagedFiles.dropLast())).remarks.count == 1)
  }

  @Test("file names match case-insensitively")
  func matchesFileNames() throws {
    let submission = try readSubmission(of: "labs/1-leaderelection/election.swift", "Own.swift")
    #expect(archivePaths(submission) == [Self.electionPath: "labs/1-leaderelection/election.swift"])
    #expect(submission.remarks == ["Own.swift: skipped because only files in the lab folders are graded"])
    let caseVariants = try readSubmission(of: "Labs/1-LeaderElection/Own.swift", "Labs/1-LeaderElection/OWN.swift")
    #expect(archivePaths(caseVariants) == ["Labs/1-LeaderElection/OWN.swift": "Labs/1-LeaderElection/OWN.swift"])
  }

  @Test("Swift files that SwiftPM does not compile are skipped", arguments: ["Scratch.playground", "Notes.docc"])
  func skipsBundles(bundle: String) throws {
    let submission = try readSubmission(of: Self.electionPath, "Labs/1-LeaderElection/\(bundle)/Contents.swift")
    #expect(Array(submission.files.keys) == [Self.electionPath])
  }

  @Test(
    "answers in any encoding are graded with the code",
    arguments: [(String.Encoding.utf16, "Jiří"), (.windowsCP1250, "Ji\u{FFFD}")])
  func readsAnswers(encoding: String.Encoding, shown: String) throws {
    try withCheckout(of: ["ann/\(Self.electionPath)"]) { folder in
      let data = try #require(NSString(string: "1. Jiří votes twice.").data(using: encoding.rawValue))
      try data.write(to: folder.url("ann/\(Lesson.all[0].answers)"))
      let submission = try Submission(at: folder.url("ann"), of: .repository)
      #expect(submission.files.count == 1 && submission.answers[1]?.contains(shown) == true)
      #expect(submission.remarks.isEmpty == (encoding == .utf16))
    }
  }

  @Test("an invalid or oversized archive becomes an empty submission, with a remark that explains why")
  func explainsUnreadableArchive() throws {
    let essay = try readSubmission(Array("%PDF-1.7".utf8), named: "essay.pdf")
    #expect(essay.files.isEmpty)
    #expect(
      essay.remarks == ["essay.pdf cannot be read: it is neither a folder nor a .zip, .tar, .tar.gz or .tgz archive"])
    let archive = ZipBuilder.archive(
      [Self.electionPath, Self.logPath].map { ZipBuilder.File(path: $0, bytes: [65, 66]) })
    let tightLimits = [ArchiveLimits(archiveBytes: 100), ArchiveLimits(entries: 1), ArchiveLimits(totalBytes: 3)]
    for limits in tightLimits {
      let submission = try readSubmission(archive, limits: limits)
      #expect(submission.files.isEmpty)
      #expect(submission.remarks.first?.hasPrefix("alice.zip cannot be read: ") == true)
    }
    #expect(try readSubmission(ZipBuilder.archive([])).remarks == ["the submission contains no lab"])
  }

  @Test("a nonexistent path is an error")
  func refusesMissingPath() throws {
    try withCheckout(of: []) { course in
      _ = #expect(throws: CommandError.self) { try Submission(at: course.url("missing.zip"), of: course) }
    }
  }

  @Test("a folder is read like an archive, without following links or reading hidden files")
  func readsFolder() throws {
    try withCheckout(of: Self.courseFiles + ["bob/R/\(Self.electionPath)", "secret/Log.swift"]) { course in
      let fileManager = FileManager.default
      let labs = course.url("bob/R/Labs")
      try fileManager.createSymbolicLink(
        at: labs.appending(path: "2-LogReplication"), withDestinationURL: course.url("secret"))
      try fileManager.createSymbolicLink(
        at: labs.appending(path: "1-LeaderElection/Quorum.swift"), withDestinationURL: course.url("secret/Log.swift"))
      #expect(mkfifo(labs.appending(path: "1-LeaderElection/Pipe.swift").path, 0o600) == 0)
      for name in 0..<20 { try course.write("", to: "bob/.build/\(name)") }

      let bob = try Submission(at: course.url("bob"), of: course, limits: ArchiveLimits(entries: 10))
      #expect(bob.name == "bob")
      #expect(bob.files == [Self.electionPath: []])
      #expect(
        bob.remarks.sorted() == [
          "R/Labs/1-LeaderElection/Pipe.swift: skipped because it is not a regular file or folder",
          "R/Labs/1-LeaderElection/Quorum.swift, R/Labs/2-LogReplication: skipped because links are never followed",
        ])

      try fileManager.createSymbolicLink(at: course.url("eve"), withDestinationURL: course.url("bob"))
      let eve = try Submission(at: course.url("eve"), of: course)
      #expect(eve.remarks == ["eve cannot be read: it is a symbolic link, and links are never followed"])
    }
  }

  @Test("the digest depends on the files, not on how they are archived")
  func digestIgnoresArchiveFormat() throws {
    let files = [Self.electionPath, Self.logPath].map { ZipBuilder.File(path: $0, bytes: Array($0.utf8)) }
    let zipDigest = try readSubmission(ZipBuilder.archive(files)).digest
    let tar = files.reversed().flatMap { TarBuilder.entry("R/" + $0.path, $0.bytes) }
    #expect(zipDigest.count == 64)
    #expect(try readSubmission(gzipped(tar), named: "other.tgz").digest == zipDigest)
    #expect(try readSubmission(of: Self.electionPath).digest != zipDigest)
    #expect(try readSubmission(ZipBuilder.archive([])).digest != zipDigest)
  }

  @Test("Windows line endings are converted to line feeds")
  func convertsLineEndings() throws {
    let text = "func f() {}\r\nfunc g() {}\r\n"
    let submission = try readSubmission(
      ZipBuilder.archive([ZipBuilder.File(path: Self.electionPath, bytes: Array(text.utf8))]))
    #expect(submission.files(of: Lesson.all[0]) == [Self.electionPath: "func f() {}\nfunc g() {}\n"])
  }
}
