import TestTraits
import Testing

@testable import Course

@Suite("Resource limits", .deadline)
struct LimitTests {
  @Test("a build may use most of the memory that is available to it, and always enough for any lab")
  func memory() {
    // In MiB: the limit is three quarters of the available memory, clamped to between 4096 and 16,384.
    for (available, expected) in [(1000, 4096), (6000, 4500), (20_000, 15_000), (64_000, 16_384)] {
      #expect(Limits().fitting(mebibytes: available).buildMebibytes == expected)
    }
  }
}
