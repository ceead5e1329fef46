import CourseTestSupport
import TestTraits
import Testing

@testable import Course
@testable import lab

/// A lesson's "first run" is the first test in which the student's servers work as a cluster. It needs only some of the
/// holes, so a student may fill those first. Lesson 6 has 21 holes, and its first run needs 1 to 6, 9, 19 and 20.
@Suite("The order in which holes are suggested", .deadline)
struct HoleOrderTests {
  private let lesson = Lesson.all[5]

  private func openHoles(except filled: some Sequence<Int>) -> [OpenHole] {
    (1...21).filter { !filled.contains($0) }.map { OpenHole(number: "6.\($0)", file: "A.swift", line: $0) }
  }

  @Test("a student who fills the holes by number is always pointed to the next one", arguments: 1...20)
  func byNumber(filledCount: Int) {
    let openHoles = openHoles(except: 1...filledCount)
    let order = HoleOrder(of: lesson, open: openHoles)
    #expect(openHoles.next(in: lesson)?.number == "6.\(filledCount + 1)" && order.lastFilled == "6.\(filledCount)")
    #expect((order.suggestion != nil) == (filledCount <= 6) && order.hasReachedFirstRun == (filledCount == 20))
  }

  @Test("a student who skips ahead is pointed to the first run's holes, and then to the skipped ones")
  func skipsAhead() {
    #expect(openHoles(except: [1, 2, 3, 4, 5, 6, 9]).next(in: lesson)?.number == "6.19")
    #expect(HoleOrder(of: lesson, open: openHoles(except: [1, 2, 3, 4, 5, 6, 9])).lastFilled == "6.9")
    let holesAfterFirstRun = openHoles(except: [1, 2, 3, 4, 5, 6, 9, 19, 20])
    #expect(
      HoleOrder(of: lesson, open: holesAfterFirstRun).hasReachedFirstRun
        && holesAfterFirstRun.next(in: lesson)?.number == "6.7")
    #expect(!HoleOrder(of: lesson, open: Array(holesAfterFirstRun.dropFirst())).hasReachedFirstRun)
  }

  @Test("a handout names its first run and that run's holes", arguments: Lesson.all.filter { $0.firstRun != nil })
  func handouts(lesson: Lesson) throws {
    let text = try Checkout.repository.text(of: lesson.handout).replacing("\n", with: " ")
    let test = try #require(lesson.firstRun?.test)
    #expect(text.contains("--only \(test)`") && text.contains(lesson.firstRunHoles.dropLast().joined(separator: ", ")))
  }
}
