import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The course copy used to build submissions", .deadline)
struct CourseCopyTests {
  @Test("stray files in Labs/ are not copied")
  func omitsStrayFiles() throws {
    let files = [
      "Package.swift", "Sources/1-LeaderElection/Election.swift", "Sources/0-Vocabulary/Term.swift",
      "Tests/1-LeaderElection/Votes.swift", "Labs/1-LeaderElection/Election.swift",
    ]
    let strayFiles = [
      "Labs/1-LeaderElection/Attempt.swift", "Labs/1-LeaderElection/Old/Election.swift", "Labs/Notes.swift",
    ]
    try withCheckout(of: files + strayFiles) { checkout in
      try checkout.write("let solved = true", to: "Labs/1-LeaderElection/Election.swift")
      let copy = try CourseCopy(of: checkout)
      #expect(copy.files.keys.sorted() == files.sorted())
      #expect(copy.starterFiles(Lesson.all[0], beside: [:]) == ["Labs/1-LeaderElection/Election.swift": ""])
    }
  }

  @Test(
    "only a change that can affect a lab's results changes its digest",
    arguments: [
      (
        "Tests/1-LeaderElection/Hidden/A.swift", #"@Test("New") func a() {  check(1, "x", "It has failed.") } // b"#,
        true
      ),
      ("Tests/1-LeaderElection/Hidden/A.swift", #"@Test("Old") func a() { check(2, "x", "It is wrong.") }"#, false),
      ("Tests/1-LeaderElection/Hidden/A.swift", #"@Test("Old") func a() { check(1, "y", "It is wrong.") }"#, false),
      ("Tests/1-LeaderElection/points.txt", "# Votes\nA/a   1", true),
      ("Tests/1-LeaderElection/points.txt", "A/a 2", false),
      ("Tests/2-LogReplication/points.txt", "draft", true), ("Sources/2-LogReplication/A.swift", "struct {", true),
      ("Labs/1-LeaderElection/README.md", "Text", true), ("Sources/1-LeaderElection/A.swift", "struct A {}", false),
    ])
  func digestCoversBehavior(path: String, text: String, isSame: Bool) throws {
    try withCheckout(of: ["Package.swift"]) { checkout in
      func digest() throws -> String {
        try CourseCopy(of: checkout, for: [Lesson.all[0]]).behaviorDigest(with: checkout, cache: Folder(checkout.root))
      }
      let test = #"@Test("Old") func a() { check(1, "x", "It is wrong.") }"#
      try checkout.write(test, to: "Tests/1-LeaderElection/Hidden/A.swift")
      try checkout.write("A/a 1", to: "Tests/1-LeaderElection/points.txt")
      let originalDigest = try digest()
      try checkout.write(text, to: path)
      #expect(try (digest() == originalDigest) == isSame)
    }
  }

  @Test("the copy contains every course module that its files import")
  func containsImportedModules() throws {
    let files = try CourseCopy(of: .repository).files
    let imports = files.values.flatMap { $0.matches(of: /(?m)^ *import (\w+)$/).map { String($0.1) } }
    let folders = Set(imports).compactMap { Layout.folders[$0] }
    #expect(folders.count > Lesson.all.count)
    for folder in folders {
      #expect(files.keys.contains { $0.hasPrefix(folder + "/") }, "\(folder) is missing")
    }
  }
}
