import Course
import CourseTestSupport
import TestTraits
import Testing

@testable import book

@Suite("The README's animation", .deadline)
struct PictureTests {
  @Test("the committed animation is the generated one")
  func isCurrent() throws {
    let path = "Notes/images/cluster.svg"
    let isCurrent = try Checkout.repository.text(of: path) == ClusterPicture(in: .repository).svg
    #expect(isCurrent, "\(path) is out of date; run `swift run lab book --picture \(path)`")
  }

  @Test("vote requests travel together, and the replies leave when they arrive")
  func schedule() throws {
    // A flight is a message in transit. The first eight are four vote requests and their replies.
    let flights = try ClusterPicture(in: .repository).timeline.flights.prefix(8)
    let departures = flights.map { $0.departure - flights[0].departure }
    #expect(departures == [0, 0, 0, 0] + Array(repeating: Timeline.flightTime, count: 4))
  }
}
