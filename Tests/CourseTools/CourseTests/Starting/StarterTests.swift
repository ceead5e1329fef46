import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

/// The starter of a lab's open form is an empty server. Its comments list requirements, each tagged with its tests and
/// their points, as in `[Votes/late: 2 points]`. Set `RAFTLABS_TELL=1` to regenerate those points.
@Suite("The starters' lists of requirements", .deadline)
struct StarterTests {
  private let checkout = Checkout.repository

  @Test("each item names tests of the open form, and states their points", arguments: Lesson.all)
  func points(lesson: Lesson) throws {
    let points = try checkout.pointsTable(of: lesson, in: .open).points
    var listedTests: [String] = []
    for (path, text) in try checkout.sources(in: lesson.emptyServerFolder) {
      let expected = text.replacing(/\[(.+): \d+ points?\]/) { item in
        let tests = item.1.components(separatedBy: ", ")
        listedTests += tests
        let total = tests.reduce(0) { $0 + points[$1, default: 0] }
        return "[\(item.1): \(counted(total, "point"))]"
      }
      if ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1" {
        try checkout.write(expected, to: path)
      } else {
        #expect(text == expected, "The points in \(path) are out of date. Regenerate them with RAFTLABS_TELL=1.")
      }
    }
    #expect(!listedTests.isEmpty)
    #expect(listedTests.filter { points[$0, default: 0] == 0 } == [])
  }
}
