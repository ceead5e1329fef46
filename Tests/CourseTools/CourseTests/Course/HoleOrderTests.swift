import CourseTestSupport
import TestTraits
import Testing

@testable import Course

@Suite("The order in which holes are filled", .deadline)
struct HoleOrderTests {
  private func holes(of lesson: Lesson) throws -> [OpenHole] { try Checkout.repository.openHoles(of: lesson) }

  @Test("the leading holes come first, and then the others by number")
  func order() {
    let holes = ["3.2", "2.12", "2.2", "2.11", "2.10", "2.3", "1.16"]
    #expect(holes.sorted(by: OpenHole.precedes) == ["1.16", "2.3", "2.11", "2.2", "2.10", "2.12", "3.2"])
  }

  @Test("a student who follows the order is told which hole they have just filled", arguments: Lesson.all)
  func justFilled(lesson: Lesson) throws {
    let holes = try holes(of: lesson)
    let reported = holes.indices.map { lesson.hole(before: Array(holes[$0...])) }
    #expect(reported == [nil] + holes.dropLast().map(\.number))
  }

  @Test("a handout lists the leading holes in their order, and names the first run", arguments: Lesson.all)
  func handouts(lesson: Lesson) throws {
    let text = try Checkout.repository.text(of: lesson.handout)
    let route = text.lines.filter { $0.hasPrefix("| ") && $0.contains("--only") }.flatMap { row in
      row.split(separator: "|")[0].matches(of: /\d+\.\d+/).map { String($0.output) }
    }
    let order = try holes(of: lesson).map(\.number)
    #expect(!route.isEmpty && order.starts(with: route) && route.count >= lesson.leadingHoles.count, "\(route)")
    if let test = lesson.firstRun?.test { #expect(text.contains("--only \(test)`")) }
  }
}
