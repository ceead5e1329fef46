import CourseTestSupport
import Testing

@testable import Course
@testable import grader

@Suite("The course that submissions are built with")
struct CourseCopyTests {
  @Test("of Labs/ only the files of the course are copied: no build holds a stray file")
  func takesNothingElse() throws {
    let files = [
      "Package.swift", "Sources/1-LeaderElection/Election.swift", "Sources/0-Vocabulary/Term.swift",
      "Tests/1-LeaderElection/Votes.swift", "Labs/1-LeaderElection/README.md", "Labs/1-LeaderElection/Election.swift",
    ]
    let strays = [
      "Labs/1-LeaderElection/Attempt.swift", "Labs/1-LeaderElection/Old/Election.swift", "Labs/Notes.swift",
    ]
    try withCheckout(of: files + strays) { checkout in
      try checkout.write("let solved = true", to: "Labs/1-LeaderElection/Election.swift")
      let copy = try CourseCopy(of: checkout)
      #expect(copy.files.keys.sorted() == files.sorted())
      #expect(copy.untouched(Lesson.all[0], beside: [:]) == ["Labs/1-LeaderElection/Election.swift": ""])
    }
  }

  @Test("the file of one submission is gone for the next, also if their names differ only in how an umlaut is written")
  func forgets() throws {
    try withCheckout(of: ["Package.swift"]) { checkout in
      let copy = try CourseCopy(of: checkout)
      let package = Checkout(root: try checkout.makeFolder("copy"))
      let names = ["Wa\u{308}hler", "W\u{E4}hler"].map { "Labs/1-LeaderElection/\($0).swift" }
      for name in names {
        try copy.lay([name: "struct Voter {}"], in: package)
        #expect(package.files(below: "Labs") == [name])
      }
    }
  }

  @Test("the suites find every module of the course that they import")
  func isWhole() throws {
    let files = try CourseCopy(of: .own).files
    let imports = files.values.flatMap { $0.matches(of: /(?m)^ *import (\w+)$/).map { String($0.1) } }
    let folders = Set(imports).compactMap { Layout.folders[$0] }
    #expect(folders.count > Lesson.all.count)
    for folder in folders {
      #expect(files.keys.contains { $0.hasPrefix(folder + "/") }, "\(folder) is missing")
    }
  }
}
