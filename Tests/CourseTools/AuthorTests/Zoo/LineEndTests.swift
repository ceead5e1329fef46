import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import KnownBugs
@testable import author

@Suite("Files with Windows line endings", .deadline)
struct LineEndTests {
  private let lesson = Lesson.all[0]

  @Test("bug files, lists of surviving mutations, and labs are read correctly")
  func reads() throws {
    let texts = [
      "Sources/1-LeaderElection/A.swift": "// hole 1.1: return false\nreturn true\n// end of hole 1.1\n",
      "Labs/1-LeaderElection/A.swift": "return hole(\"1.1\", false)\n",
      "Tests/Zoo/1-LeaderElection/E01.bug":
        "E01: A\nproperty: P\nfile: A.swift\n---- find\nreturn true\n// end\n---- replace\nreturn 1 == 1\n// end\n",
      lesson.survivors: "file: A.swift\n- return true\n+ return false\nwhy: nothing\n  asks\n",
    ]
    try withCheckout(of: []) { checkout in
      for (path, text) in texts { try checkout.write(text.replacing("\n", with: "\r\n"), to: path) }
      let zoo = Zoo(lesson: lesson, checkout: checkout)
      let edited = try zoo.edited(try #require(zoo.bugs().first))
      #expect(edited.values.first?.contains("return 1 == 1\n// end of hole") == true)
      #expect(try checkout.survivors(of: lesson).entries.map(\.why) == ["nothing asks"])
      #expect(try LabFiles(lesson: lesson, checkout: checkout).differences().isEmpty)
    }
  }
}
