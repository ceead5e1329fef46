import Console
import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import KnownBugs
@testable import author

/// Known bugs whose edits do not conflict are applied together, so that one compilation checks them all.
@Suite("Compiling bugs in groups", .deadline)
struct BugGroupTests {
  @Test("conflicting bugs go into different groups, and a group contains the edits of all its bugs")
  func groups() throws {
    let lesson = Lesson.all[0]
    let source = "\(lesson.sourceFolder)/A.swift"
    try withCheckout(of: []) { checkout in
      try checkout.write("let a = 1\nlet b = 2\n", to: source)
      for (id, find, replacement) in [("E1", "a = 1", "a = 3"), ("E2", "a = 1", "a = 4"), ("E3", "b = 2", "b = 5")] {
        let edit = "file: ../LeaderElection/A.swift\n---- find\n\(find)\n---- replace\n\(replacement)\n"
        try checkout.write("\(id): A\nproperty: P\n\(edit)", to: "\(lesson.zooFolder)/\(id)-a.bug")
      }
      let zoo = Zoo(lesson: lesson, checkout: checkout)
      let groups = BugGroup.groups(of: try zoo.entries(), in: zoo)
      #expect(groups.map { $0.entries.map(\.id) } == [["E1", "E3"], ["E2"]])
      #expect(groups.map { $0.texts[source] } == ["let a = 3\nlet b = 5\n", "let a = 4\nlet b = 2\n"])
    }
  }
}
