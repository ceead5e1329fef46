import TestTraits
import Testing

@testable import Course

@Suite("Resource limits", .deadline)
struct LimitTests {
  @Test("sustained CPU usage is limited to 1.5 cores, and short bursts are allowed")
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

  @Test("a build may use most of its share of memory, and always enough for any lab")
  func memory() {
    for (share, expected) in [(1000, 4096), (6000, 4500), (20_000, 15_000), (64_000, 16_384)] {
      #expect(Limits().fitting(mebibytes: share).buildMebibytes == expected)
    }
  }
}
