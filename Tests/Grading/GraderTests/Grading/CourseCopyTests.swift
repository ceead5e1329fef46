import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The course copy used to build submissions", .deadline)
struct CourseCopyTests {
  @Test("a submission with only some files of an earlier release gets the others with that release's names")
  func formerNames() throws {
    let (component, server) = ("Labs/7-Availability/Tenure.swift", "Labs/7-Availability/AvailableServer.swift")
    let copy = try CourseCopy(of: .own)
    try withCheckout(of: []) { package in
      try copy.lay([component: "public struct Tenure {}"], in: package)
      #expect(try package.text(of: server).contains("var tenure: Tenure?"))
      try copy.lay([component: try #require(copy.files[component])], in: package)
      #expect(try package.text(of: server) == copy.files[server])
    }
  }

  @Test("stray files in Labs/ are not copied")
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

  @Test("the previous submission's files are removed, even if names differ only in Unicode normalization")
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

  @Test("the copy contains every course module that its files import")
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
