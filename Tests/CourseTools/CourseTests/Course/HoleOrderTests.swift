import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The way to a first working cluster", .deadline)
struct HoleOrderTests {
  private let lesson = Lesson.all[5]

  private func open(except filled: some Sequence<Int>) -> [OpenHole] {
    (1...21).filter { !filled.contains($0) }.map { OpenHole(number: "6.\($0)", file: "A.swift", line: $0) }
  }

  @Test("a student who fills the holes by number is always sent to the next number", arguments: 1...20)
  func byNumber(count: Int) {
    let open = open(except: 1...count)
    let order = HoleOrder(of: lesson, open: open)
    #expect(open.next(in: lesson)?.number == "6.\(count + 1)" && order.lastFilled == "6.\(count)")
    #expect((order.suggestion != nil) == (count <= 6) && order.hasReachedFirstRun == (count == 20))
  }

  @Test("a student who skips ahead is led to the first run, and then back")
  func skipsAhead() {
    #expect(open(except: [1, 2, 3, 4, 5, 6, 9]).next(in: lesson)?.number == "6.19")
    #expect(HoleOrder(of: lesson, open: open(except: [1, 2, 3, 4, 5, 6, 9])).lastFilled == "6.9")
    let reached = open(except: [1, 2, 3, 4, 5, 6, 9, 19, 20])
    #expect(HoleOrder(of: lesson, open: reached).hasReachedFirstRun && reached.next(in: lesson)?.number == "6.7")
    #expect(!HoleOrder(of: lesson, open: Array(reached.dropFirst())).hasReachedFirstRun)
  }

  @Test("a handout names its first run and that run's holes", arguments: Lesson.all.filter { $0.firstRun != nil })
  func handouts(lesson: Lesson) throws {
    let text = try Checkout.own.text(of: lesson.handout).replacing("\n", with: " ")
    let test = try #require(lesson.firstRun?.test)
    #expect(text.contains("--only \(test)`") && text.contains(lesson.firstRunHoles.dropLast().joined(separator: ", ")))
  }
}
