import Testing

@testable import Course

@Suite("Limits of builds and tests")
struct LimitTests {
  @Test("one processor and a half may be busy in the long run, and more for a moment")
  func processors() {
    let begin = ContinuousClock.now
    var watch = ProcessorWatch(from: begin)
    let moments: [(second: Int, used: Double, isTooMuch: Bool)] = [
      (1, 4, false), (5, 5, false), (10, 11, false), (15, 21, true), (20, 26, false),
    ]
    for (second, used, isTooMuch) in moments {
      #expect(watch.findsTooMuch(used, at: begin + .seconds(second)) == isTooMuch, "after \(second) s")
    }
  }

  @Test("a build may use most of its share of the memory, but at least what any lab needs")
  func memory() {
    for (share, expected) in [(1000, 4096), (6000, 4500), (20_000, 15_000), (64_000, 16_384)] {
      #expect(Limits().fitting(mebibytes: share).buildMebibytes == expected)
    }
  }
}
