import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("Open-form submissions", .deadline)
struct OpenFormTests {
  private let lesson = Lesson.all[0]

  @Test("open-form files are found, and the guided files set aside in Labs/.guided are ignored")
  func findsOpenFormFiles() throws {
    let paths = [
      "course/Labs/1-LeaderElection/Open/Server.swift", "course/Labs/.guided/1-LeaderElection/Election.swift",
      "course/Labs/.guided/2-LogReplication/Log.swift",
    ]
    let submittedPaths = try paths.map { try SubmittedPath($0) }
    let locator = LabLocator(of: submittedPaths, fileNames: [:])
    #expect(locator.location(of: submittedPaths[0])?.path == "Labs/1-LeaderElection/Open/Server.swift")
    #expect(locator.location(of: submittedPaths[1]) == nil && locator.location(of: submittedPaths[2]) == nil)
  }

  @Test("component tests are excluded, and the remaining tests are rescaled to the same total")
  func excludesComponentTests() throws {
    func results(_ tests: [String]) -> [TestResult] {
      tests.map { TestResult(test: $0, title: "", points: 1, section: "") }
    }
    // `judged` tests run in the judge, and `reported` tests in the submission's own process.
    let guidedResults = ReferenceResults(
      judged: results(["Calls/once"]), reported: results(["Stores/puts", "Replicas/applies"]))
    try withCheckout(of: []) { course in
      try course.write("Calls/once 1\nStores/puts 1\n", to: "\(lesson.testFolder)/points.txt")
      // The folder `Parts` contains the component tests.
      try course.write("Replicas/applies 1\n", to: "\(lesson.testFolder)/Parts/points.txt")
      #expect(try guidedResults.adjusted(.guided, of: lesson, at: course) == guidedResults)
      let openFormResults = try guidedResults.adjusted(.open, of: lesson, at: course).all
      #expect(openFormResults.map(\.test) == ["Calls/once", "Stores/puts"])
      #expect(openFormResults.map(\.points) == [50, 50])
    }
  }

  @Test("a build omits the guided files of open-form lessons only")
  func omitsGuidedFiles() throws {
    let files = Lesson.all.prefix(2).flatMap { ["\($0.sourceFolder)/A.swift", "\($0.labFolder)/README.md"] }
    try withCheckout(of: files + ["Package.swift"]) { checkout in
      let copy = try CourseCopy(of: checkout)
      let openFormFile = "\(lesson.openFolder)/Server.swift"
      let guidedFiles = ["Labs/1-LeaderElection/A.swift", "Labs/2-LogReplication/A.swift"]
      #expect(
        copy.addingStarterFiles([openFormFile: "mine"], of: Lesson.all).keys.sorted() == [openFormFile, guidedFiles[1]])
      #expect(copy.addingStarterFiles([:], of: Lesson.all).keys.sorted() == guidedFiles)
    }
  }
}
