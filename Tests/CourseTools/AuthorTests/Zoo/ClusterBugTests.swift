import Course
import CourseTestSupport
import KnownBugs
import TestTraits
import Testing

@Suite("Known bugs in the real cluster", .deadline)
struct ClusterBugTests {
  @Test("each bug applies to the sources and names an existing test")
  func appliesAndNamesTest() throws {
    let checkout = Checkout.repository
    let bugs = try ClusterBug.all(in: checkout)
    let files = checkout.files(below: "Tests")
    #expect(!bugs.isEmpty)
    for clusterBug in bugs {
      let nameParts = clusterBug.test.split(separator: "/")
      let suite = nameParts[0]
      let function = nameParts[1]
      let texts = try files.filter { $0.hasSuffix("/\(suite).swift") }.map { try checkout.text(of: $0) }
      #expect(texts.contains { $0.contains("func \(function)(") }, "\(clusterBug.bug.id)")
    }
  }
}
