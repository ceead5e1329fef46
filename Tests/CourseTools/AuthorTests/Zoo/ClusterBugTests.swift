import Course
import CourseTestSupport
import KnownBugs
import TestTraits
import Testing

@Suite("Known bugs in the real cluster", .deadline)
struct ClusterBugTests {
  @Test("each bug applies to the sources and names an existing test")
  func fit() throws {
    let checkout = Checkout.own
    let (bugs, files) = (try ClusterBug.all(in: checkout), checkout.files(below: "Tests"))
    #expect(!bugs.isEmpty)
    for known in bugs {
      let names = known.test.split(separator: "/")
      let texts = try files.filter { $0.hasSuffix("/\(names[0]).swift") }.map { try checkout.text(of: $0) }
      #expect(texts.contains { $0.contains("func \(names[1])(") }, "\(known.bug.id)")
    }
  }
}
