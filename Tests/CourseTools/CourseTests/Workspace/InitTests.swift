import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import lab

/// `lab init` creates a student's workspace: a new git repository with a copy of the course.
@Suite("Creating a workspace", .deadline, .requires("git", "tar", "gzip"))
struct InitTests {
  private static let labFile = "Labs/1-LeaderElection/Election.swift"

  /// Runs the body in a folder that holds `my course`, a small student repository with build products and a progress file.
  private func withCourse(_ body: (Checkout) throws -> Void) throws {
    try withCheckout(of: ["my course/.build/a.o", "my course/.progress.json"]) { folder in
      try folder.write("Package(name: \"RaftLabs\")", to: "my course/Package.swift")
      try folder.write(".build/\n.progress.json\n", to: "my course/.gitignore")
      try folder.write("original", to: "my course/\(Self.labFile)")
      try body(folder)
    }
  }

  private func shell(_ script: String, in folder: Checkout) throws {
    let output = try ChildProcess.output(
      of: URL(filePath: "/bin/sh"), ["-ec", "cd \"$0\"; \(script)", folder.root.path])
    try #require(output != nil, "\(script)")
  }

  private static let commitScript =
    "cd 'my course'; git init; git add -A; git -c user.name=a -c user.email=a@b commit -m a"

  /// Runs `lab init` to create `new/raft`. In `source`, `$` stands for the folder's path.
  @discardableResult
  private func initialize(from source: String, in folder: Checkout) throws -> CapturedOutput {
    let printed = CapturedOutput()
    let source = source.replacing("$", with: folder.root.path)
    try InitCommand(parsing: [folder.url("new/raft").path, "--from", source]).run(on: printed.terminal)
    return printed
  }

  @Test(
    "every kind of source produces a repository with the course, but no build products or progress",
    arguments: [
      ("true", "$/my course"), ("cd 'my course'; git init", "$/my course/"), (commitScript, "$/my course"),
      (commitScript, "file://$/my course"), ("tar -czf c.tar.gz 'my course'", "$/c.tar.gz"),
      ("tar -cf c.tar -C 'my course' .", "$/c.tar"), ("\(commitScript); git clone --bare . ../c.git", "$/c.git"),
    ])
  func creates(preparation: String, source: String) throws {
    try withCourse { folder in
      try shell(preparation, in: folder)
      #expect(try initialize(from: source, in: folder).standardOutput.contains("lab test 1"))
      let workspace = Checkout(root: folder.url("new/raft"))
      #expect(try workspace.text(of: Self.labFile) == "original")
      #expect(try Git(of: workspace)?.output(of: ["show", "HEAD:\(Self.labFile)"]) == "original")
      #expect(!workspace.exists(".build") && !workspace.exists(".progress.json"))
      #expect(folder.exists("my course/.progress.json"))
    }
  }

  @Test("a read-only folder becomes a writable workspace, with its links and executable files")
  func readOnly() throws {
    try withCourse { folder in
      try shell("cd 'my course'; touch run; chmod +x run; ln -s Labs link; chmod -R a-w .", in: folder)
      defer { try? shell("chmod -R u+w .", in: folder) }
      try initialize(from: "$/my course", in: folder)
      try shell("cd new/raft; test -x run; test ! -x Package.swift; test -L link", in: folder)
      try shell("test -z \"$(find new/raft/Labs ! -perm -u+w)\"", in: folder)
    }
  }

  @Test("uncommitted changes of a repository are left out, with a note")
  func uncommitted() throws {
    try withCourse { folder in
      try shell("\(Self.commitScript); echo changed >\(Self.labFile)", in: folder)
      #expect(try initialize(from: "$/my course", in: folder).standardError.contains("uncommitted changes"))
      #expect(try folder.text(of: "new/raft/\(Self.labFile)") == "original")
    }
  }

  @Test(
    "an unusable source is reported with the cause, and nothing is created",
    arguments: [
      ("true", "$/missing", "there is no file or folder"), ("true", "file://$/missing", "git cannot read"),
      ("echo a >c.tar.gz", "$/c.tar.gz", "tar cannot read"), ("echo a >c.rar", "$/c.rar", "is not a folder or an"),
      ("rm 'my course/Package.swift'", "$/my course", "is not a RaftLabs course"),
    ])
  func refusesSource(preparation: String, source: String, cause: String) throws {
    try withCourse { folder in
      try shell(preparation, in: folder)
      let error = try #require(throws: CommandError.self) { try initialize(from: source, in: folder) }
      #expect(error.message.contains(cause))
      #expect(!folder.exists("new"))
    }
  }

  @Test("a nonempty folder is not modified")
  func refusesFolder() throws {
    try withCourse { folder in
      try folder.write("mine", to: "new/raft/.notes")
      let error = try #require(throws: CommandError.self) { try initialize(from: "$/my course", in: folder) }
      #expect(error.message.contains("already exists"))
      #expect(folder.files(below: "new") == ["new/raft/.notes"])
    }
  }
}
