import TestTraits
import Testing

@testable import Course

@Suite("Open holes", .deadline)
struct OpenHoleTests {
  @Test("a call to hole counts as an open hole, but a mention in a comment does not")
  func findsCalls() {
    let text = "/// See hole(\"1.1\").\nreturn hole(\"1.10\", false)\n  hole(\"1.2\")\nmyhole(\"1.3\")\n"
    let holes = OpenHole.holes(in: text, of: "A.swift")
    #expect(holes.map(\.number) == ["1.10", "1.2"])
    #expect(holes.map(\.location) == ["A.swift:2", "A.swift:3"])
  }

  @Test("hole 1.9 comes before hole 1.10")
  func comparesNumbers() {
    #expect(OpenHole.precedes("1.9", "1.10"))
    #expect(!OpenHole.precedes("1.10", "1.9"))
    #expect(!OpenHole.precedes("1.9", "1.9"))
  }
}
