import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Open-form submissions", .deadline)
struct OpenFormTests {
  private let lesson = Lesson.all[0]

  @Test("open-form files are found, and shelved guided files are ignored")
  func isFound() throws {
    let paths = [
      "course/Labs/1-LeaderElection/Open/Server.swift", "course/Labs/.guided/1-LeaderElection/Election.swift",
      "course/Labs/.guided/2-LogReplication/Log.swift",
    ]
    let submitted = try paths.map { try SubmittedPath($0) }
    let locator = LabLocator(of: submitted, fileNames: [:])
    #expect(locator.location(of: submitted[0])?.path == "Labs/1-LeaderElection/Open/Server.swift")
    #expect(locator.location(of: submitted[1]) == nil && locator.location(of: submitted[2]) == nil)
  }

  @Test("component tests are excluded, and the remaining tests are rescaled to the same total")
  func hasNoParts() throws {
    func results(_ tests: [String]) -> [TestResult] {
      tests.map { TestResult(test: $0, title: "", points: 1, section: "") }
    }
    let all = ReferenceResults(judged: results(["Calls/once"]), reported: results(["Stores/puts", "Replicas/applies"]))
    try withCheckout(of: []) { course in
      try course.write("Calls/once 1\nStores/puts 1\n", to: "\(lesson.testFolder)/points.txt")
      try course.write("Replicas/applies 1\n", to: "\(lesson.testFolder)/Parts/points.txt")
      #expect(try all.adjusted(.guided, of: lesson, at: course) == all)
      let fitting = try all.adjusted(.open, of: lesson, at: course).all
      #expect(fitting.map(\.test) == ["Calls/once", "Stores/puts"])
      #expect(fitting.map(\.points) == [50, 50])
    }
  }

  @Test("a build omits the guided files of open-form lessons only")
  func isBuiltAlone() throws {
    let files = Lesson.all.prefix(2).flatMap { ["\($0.sourceFolder)/A.swift", "\($0.labFolder)/README.md"] }
    try withCheckout(of: files + ["Package.swift"]) { checkout in
      let copy = try CourseCopy(of: checkout)
      let open = "\(lesson.openFolder)/Server.swift"
      let guided = ["Labs/1-LeaderElection/A.swift", "Labs/2-LogReplication/A.swift"]
      #expect(copy.addingStarterFiles([open: "mine"], of: Lesson.all).keys.sorted() == [open, guided[1]])
      #expect(copy.addingStarterFiles([:], of: Lesson.all).keys.sorted() == guided)
    }
  }
}
