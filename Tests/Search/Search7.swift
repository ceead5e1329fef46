import Availability
import Checkers
import LabSuite
import ScheduleSearch
import Testing
import Vocabulary

/// The predefined searches of `lab search 7`. Each tries the schedules with at most `faults` faults of one kind,
/// elections up to `term`, and `timeouts` expirations of the other timers. With PreVote, an election timeout need not
/// change the term, so `elections` limits their number. Each of the `requests` reaches a leader at most once.
@Suite("Search: lesson 7", Presets())
struct Search7 {
  private let lab = Lab<AvailableServer>(lesson: 7).auditing(.availability)

  /// S1 leads, and all voters have its log.
  private func electS1(_ cluster: inout CheckedCluster<AvailableServer>) throws {
    try cluster.fire(.election, of: 1)
    try cluster.run(for: .milliseconds(40))
  }

  @Test("Messages are lost", .exercise("Thesis §9.6"))
  func losses() {
    lab.search(SearchBounds(.loss, faults: 3, term: 2, elections: 2, timeouts: 1, maxStates: 1_000_000))
  }

  @Test("Messages arrive late during a leadership transfer", .exercise("Thesis §3.10"))
  func delays() {
    lab.search(
      SearchBounds(
        .delay, faults: 2, term: 2, elections: 2, timeouts: 1, requests: [.transfer(to: 2), .propose("a")],
        maxStates: 1_000_000), from: electS1)
  }

  @Test("Messages arrive twice during a leadership transfer", .exercise("Thesis §3.10"))
  func duplicates() {
    lab.search(
      SearchBounds(.duplicate, faults: 2, term: 3, elections: 2, requests: [.transfer(to: 2)], maxStates: 1_000_000),
      from: electS1)
  }

  @Test("Servers crash during a leadership transfer", .exercise("Thesis §3.10"))
  func crashes() {
    let bounds = SearchBounds(
      .crash, faults: 2, term: 3, elections: 1, timeouts: 1, requests: [.transfer(to: 2)], maxStates: 1_000_000)
    lab.search(bounds, from: electS1)
  }

  @Test("A transfer races with a change of the learners", .exercise("Thesis §3.10, §4.2.1"))
  func races() {
    lab.search(
      SearchBounds(
        .race, faults: 2, term: 2, elections: 2, requests: [.transfer(to: nil), .change(.setLearners([4]))],
        maxStates: 1_000_000), servers: 4, voters: [1, 2, 3], from: electS1)
  }
}
