import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Submissions", .deadline)
struct SubmissionTests {
  private static let course = [
    "Labs/1-LeaderElection/Election.swift", "Labs/1-LeaderElection/Quorum.swift", "Labs/1-LeaderElection/README.md",
    "Labs/2-LogReplication/Log.swift", "Sources/1-LeaderElection/Election.swift",
  ]
  private static let election = "Labs/1-LeaderElection/Election.swift"
  private static let log = "Labs/2-LogReplication/Log.swift"

  /// What is found in a file of this name with these bytes.
  private func submission(
    _ bytes: [UInt8], named name: String = "alice.zip", limits: ArchiveLimits = ArchiveLimits()
  ) throws -> Submission {
    try withCheckout(of: Self.course) { course in
      let file = course.url(name)
      try Data(bytes).write(to: file)
      return try Submission(at: file, of: course, limits: limits)
    }
  }

  /// What is found in a zip archive of these files, each of which holds its own path.
  private func submission(of paths: String...) throws -> Submission {
    try submission(ZipBuilder.archive(paths.map { ZipBuilder.File(path: $0, bytes: Array($0.utf8)) }))
  }

  /// Which file of the submission was taken for each of the course's.
  private func origins(_ submission: Submission) -> [String: String] {
    submission.files.mapValues { String(decoding: $0, as: UTF8.self) }
  }

  @Test("a submission is named after its archive, without the extension")
  func name() throws {
    let empty = ZipBuilder.archive([])
    #expect(try submission(empty, named: "alice.zip").name == "alice")
    #expect(try submission(empty, named: "Bob B. 2.TAR.GZ").name == "Bob B. 2")
    #expect(try submission(empty, named: "carol.backup").name == "carol.backup")
  }

  @Test("labs are found in various archive layouts, and a remark reports each guess")
  func places() throws {
    let plain = try submission(of: Self.election, Self.log)
    #expect(origins(plain) == [Self.election: Self.election, Self.log: Self.log])
    #expect(plain.remarks == [])

    let deep = try submission(of: "hw/RaftLabs/\(Self.election)", "hw/RaftLabs/\(Self.log)")
    #expect(Set(deep.files.keys) == [Self.election, Self.log])
    #expect(deep.remarks == [])

    let folder = try submission(of: "1-LeaderElection/Election.swift", "1-LeaderElection/My/Own.swift")
    #expect(Set(folder.files.keys) == [Self.election, "Labs/1-LeaderElection/My/Own.swift"])
    #expect(folder.remarks == ["the files in 1-LeaderElection were graded as Labs/1-LeaderElection"])

    let loose = try submission(of: "hw/Election.swift", "hw/Own.swift", "hw/Package.swift", "hw/more/Other.swift")
    #expect(Set(loose.files.keys) == [Self.election, "Labs/1-LeaderElection/Own.swift"])
    #expect(loose.remarks.first == "the files in hw were graded as Labs/1-LeaderElection, based on their names")
  }

  @Test("a lab folder nested in itself is found, and a duplicate lab is skipped with a remark")
  func copies() throws {
    let nested = try submission(of: "1-LeaderElection/1-LeaderElection/Election.swift")
    #expect(Set(nested.files.keys) == [Self.election])
    let copies = try submission(of: "old/of/\(Self.election)", "new/\(Self.election)")
    #expect(origins(copies) == [Self.election: "new/\(Self.election)"])
    #expect(
      copies.remarks.first
        == "Labs/1-LeaderElection was found more than once; skipped: old/of/Labs/1-LeaderElection")
  }

  @Test("loose files whose names match several labs are not assigned to any lab")
  func ambiguous() throws {
    let loose = try submission(of: "Election.swift", "Log.swift")
    #expect(loose.files.isEmpty)
    #expect(try submission(of: "a/Election.swift", "b/Quorum.swift").files.isEmpty)
    #expect(loose.remarks.first?.contains("no lab folder that shows which files to grade") == true)
  }

  @Test("the course's solutions and tests are not mistaken for a lab")
  func solutions() throws {
    let solutions = try submission(of: "Sources/1-LeaderElection/Election.swift", "Tests/1-LeaderElection/Votes.swift")
    #expect(solutions.files.isEmpty)
    #expect(
      solutions.remarks == [
        "the submission contains no lab, only Sources/1-LeaderElection/Election.swift,"
          + " Tests/1-LeaderElection/Votes.swift"
      ])
  }

  @Test("skipped files are listed in one remark per reason, except for system and tool files")
  func omissions() throws {
    let found = try submission(
      of: "R/\(Self.election)", "R/Labs/1-LeaderElection/README.md", "R/Labs/1-LeaderElection/a.out", "R/Package.swift",
      "R/Tests/Zoo/a.swift", "R/Tests/Zoo/b.swift", "R/Sources/CourseTools/lab/main.swift", "R/Labs/README.md",
      "R/.git/config",
      "R/.build/Labs/1-LeaderElection/Election.swift", "__MACOSX/R/Labs/1-LeaderElection/Election.swift",
      "R/Labs/1-LeaderElection/._Election.swift", "R/.DS_Store", "submission.json")
    #expect(origins(found) == [Self.election: "R/\(Self.election)"])
    #expect(
      found.remarks == [
        "R/Labs/1-LeaderElection/a.out: skipped because only Swift files are graded",
        "R/Package.swift, R/Tests, R/Sources and 1 more: skipped because only files in the lab folders are graded",
        "submission.json: skipped because it is damaged, so the marks that the student saw are unknown",
      ])
  }

  @Test("absolute paths, paths outside the submission and invalid names are rejected")
  func paths() throws {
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
      let found = try submission(of: Self.log, path)
      #expect(Set(found.files.keys) == [Self.log], "\(path.debugDescription)")
      #expect(found.remarks.count == 1, "\(path.debugDescription)")
      #expect(found.remarks.first?.contains(remark) == true)
    }
  }

  @Test("Windows paths are accepted, and the folders that enclose the course may have any name")
  func windows() throws {
    #expect(Set(try submission(of: "\u{FFFD}bung\u{7} 1/\(Self.election)").files.keys) == [Self.election])
    #expect(Set(try submission(of: "R\\Labs\\1-LeaderElection\\Election.swift").files.keys) == [Self.election])
  }

  @Test("hidden tool folders do not count toward the limits")
  func hiddenFiles() throws {
    let paths = [Self.election] + (0..<50).flatMap { ["R/.build/debug/\($0)", "__MACOSX/\($0)", "DerivedData/\($0)"] }
    let files = paths.map { ZipBuilder.File(path: $0, bytes: Array($0.utf8)) }
    let tar = files.flatMap { TarBuilder.entry($0.path, $0.bytes) }
    for archive in [ZipBuilder.archive(files), tar] {
      let found = try submission(archive, limits: ArchiveLimits(entries: 1))
      #expect(Set(found.files.keys) == [Self.election])
      #expect(found.remarks == [])
    }
  }

  @Test("links in an archive are not followed, and files below them are skipped")
  func links() throws {
    let code = Array("struct Log {}".utf8)
    let archive = [
      ZipBuilder.File(path: Self.log, bytes: code),
      ZipBuilder.File(path: "Labs/1-LeaderElection", bytes: Array("/etc".utf8), mode: 0o120777),
      ZipBuilder.File(path: Self.election, bytes: code),
      ZipBuilder.File(path: "Labs/2-LogReplication/Progress.swift", bytes: Array("/etc/passwd".utf8), mode: 0o120777),
      ZipBuilder.File(path: "Labs/2-LogReplication/Pipe.swift", mode: 0o010644),
    ]
    let found = try submission(ZipBuilder.archive(archive))
    #expect(found.files == [Self.log: code])
    #expect(found.remarks.count == 2)
    #expect(
      found.remarks.contains("Labs/2-LogReplication/Pipe.swift: skipped because it is not a regular file or folder")
    )
    #expect(
      found.remarks.contains(
        "Labs/1-LeaderElection, \(Self.election), Labs/2-LogReplication/Progress.swift: skipped because links are never"
          + " followed"))
  }

  @Test("duplicate, non-text, oversized and damaged files are reported")
  func contents() throws {
    let files = [
      ZipBuilder.File(path: Self.election, bytes: [65]), ZipBuilder.File(path: Self.election, bytes: [66]),
      ZipBuilder.File(path: Self.log, bytes: [65]),
      ZipBuilder.File(path: "Labs/2-LogReplication/LOG.swift", bytes: [66]),
      ZipBuilder.File(path: "Labs/1-LeaderElection/Latin.swift", bytes: [0xE4, 65]),
      ZipBuilder.File(path: "Labs/1-LeaderElection/Large.swift", bytes: [UInt8](repeating: 65, count: 101)),
      ZipBuilder.File(path: "Labs/1-LeaderElection/Broken.swift", bytes: [65], checksum: 1),
    ]
    let found = try submission(ZipBuilder.archive(files), limits: ArchiveLimits(fileBytes: 100))
    #expect(found.files == [Self.election: [66], Self.log: [65]])
    #expect(
      found.remarks == [
        "\(Self.election): submitted more than once; the last copy is graded",
        "Labs/2-LogReplication/LOG.swift: skipped in favor of a file whose name has the correct capitalization",
        "Labs/1-LeaderElection/Latin.swift: skipped because it is not UTF-8 text",
        "Labs/1-LeaderElection/Large.swift: skipped because it is too large (the limit is 100 bytes)",
        "Labs/1-LeaderElection/Broken.swift: skipped because it is damaged (checksum mismatch)",
      ])
  }

  @Test("files that are read and then skipped still count toward the limits")
  func endsReading() throws {
    let latin = (1...5).map { ZipBuilder.File(path: "Labs/1-LeaderElection/\($0).swift", bytes: [0xE4, 0xF6]) }
    let many = try submission(ZipBuilder.archive(latin), limits: ArchiveLimits(totalBytes: 8))
    #expect(many.remarks == ["alice.zip cannot be read: it is too large (the limit is 8 bytes)"])
    let broken = (1...101).map {
      ZipBuilder.File(path: "Labs/1-LeaderElection/\($0).swift", bytes: [65], checksum: 1)
    }
    #expect(
      try submission(ZipBuilder.archive(broken)).remarks == [
        "alice.zip cannot be read: it contains more than 100 unreadable files (last error: it is damaged (checksum"
          + " mismatch))"
      ])
    #expect(try submission(ZipBuilder.archive(broken.dropLast())).remarks.count == 1)
  }

  @Test("file names match case-insensitively, and look-alike letters from other alphabets are reported")
  func spelling() throws {
    let found = try submission(of: "labs/1-leaderelection/election.swift", "Own.swift")
    #expect(origins(found) == [Self.election: "labs/1-leaderelection/election.swift"])
    #expect(found.remarks == ["Own.swift: skipped because only files in the lab folders are graded"])
    let own = try submission(of: "Labs/1-LeaderElection/Own.swift", "Labs/1-LeaderElection/OWN.swift")
    #expect(origins(own) == ["Labs/1-LeaderElection/OWN.swift": "Labs/1-LeaderElection/OWN.swift"])
    let cyrillic = "Labs/1-LeaderElection/\u{415}lection.swift"
    #expect(
      try submission(of: cyrillic).remarks == [
        "\(cyrillic): looks like \(Self.election), but its \"\u{415}\" is from another alphabet (U+0415)"
      ])
  }

  @Test("an invalid or oversized archive becomes an empty submission, with a remark that explains why")
  func unreadable() throws {
    let word = try submission(Array("%PDF-1.7".utf8), named: "essay.pdf")
    #expect(word.files.isEmpty)
    #expect(
      word.remarks == ["essay.pdf cannot be read: it is neither a folder nor a .zip, .tar, .tar.gz or .tgz archive"])
    let archive = ZipBuilder.archive([Self.election, Self.log].map { ZipBuilder.File(path: $0, bytes: [65, 66]) })
    let small = [ArchiveLimits(archiveBytes: 100), ArchiveLimits(entries: 1), ArchiveLimits(totalBytes: 3)]
    for limits in small {
      let found = try submission(archive, limits: limits)
      #expect(found.files.isEmpty)
      #expect(found.remarks.first?.hasPrefix("alice.zip cannot be read: ") == true)
    }
    #expect(try submission(ZipBuilder.archive([])).remarks == ["the submission contains no lab"])
  }

  @Test("a nonexistent path is an error")
  func nothingThere() throws {
    try withCheckout(of: []) { course in
      _ = #expect(throws: CommandError.self) { try Submission(at: course.url("missing.zip"), of: course) }
    }
  }

  @Test("a folder is read like an archive, without following links or reading hidden files")
  func folder() throws {
    try withCheckout(of: Self.course + ["bob/R/\(Self.election)", "secret/Log.swift"]) { course in
      let files = FileManager.default
      let labs = course.url("bob/R/Labs")
      try files.createSymbolicLink(
        at: labs.appending(path: "2-LogReplication"), withDestinationURL: course.url("secret"))
      try files.createSymbolicLink(
        at: labs.appending(path: "1-LeaderElection/Quorum.swift"), withDestinationURL: course.url("secret/Log.swift"))
      #expect(mkfifo(labs.appending(path: "1-LeaderElection/Pipe.swift").path, 0o600) == 0)
      for name in 0..<20 { try course.write("", to: "bob/.build/\(name)") }

      let bob = try Submission(at: course.url("bob"), of: course, limits: ArchiveLimits(entries: 10))
      #expect(bob.name == "bob")
      #expect(bob.files == [Self.election: []])
      #expect(
        bob.remarks.sorted() == [
          "R/Labs/1-LeaderElection/Pipe.swift: skipped because it is not a regular file or folder",
          "R/Labs/1-LeaderElection/Quorum.swift, R/Labs/2-LogReplication: skipped because links are never followed",
        ])

      try files.createSymbolicLink(at: course.url("eve"), withDestinationURL: course.url("bob"))
      let eve = try Submission(at: course.url("eve"), of: course)
      #expect(eve.remarks == ["eve cannot be read: it is a symbolic link, and links are never followed"])
    }
  }

  @Test("the digest depends on the files, not on how they are archived")
  func digest() throws {
    let files = [Self.election, Self.log].map { ZipBuilder.File(path: $0, bytes: Array($0.utf8)) }
    let one = try submission(ZipBuilder.archive(files)).digest
    let tar = files.reversed().flatMap { TarBuilder.entry("R/" + $0.path, $0.bytes) }
    #expect(one.count == 64)
    #expect(try submission(gzipped(tar), named: "other.tgz").digest == one)
    #expect(try submission(of: Self.election).digest != one)
    #expect(try submission(ZipBuilder.archive([])).digest != one)
  }

  @Test("Windows line endings are converted to line feeds")
  func lineEnds() throws {
    let text = "func f() {}\r\nfunc g() {}\r\n"
    let submission = try submission(
      ZipBuilder.archive([ZipBuilder.File(path: Self.election, bytes: Array(text.utf8))]))
    #expect(submission.files(of: Lesson.all[0]) == [Self.election: "func f() {}\nfunc g() {}\n"])
  }
}
