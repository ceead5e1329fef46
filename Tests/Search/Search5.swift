import Checkers
import LabSuite
import Membership
import ScheduleSearch
import Testing
import Vocabulary

/// The predefined searches of `lab search 5`. Each tries the schedules with at most `faults` faults of one kind,
/// elections up to `term`, and `timeouts` expirations of the other timers. Each of the `requests` reaches a leader at
/// most once.
@Suite("Search: lesson 5", Presets())
struct Search5 {
  private let lab = Lab<ReconfigurableServer>(lesson: 5).auditing([])

  /// S1 leads, and all voters have its log.
  private func electS1(_ cluster: inout CheckedCluster<ReconfigurableServer>) throws {
    try cluster.fire(.election, of: 1)
    try cluster.run(for: .milliseconds(40))
  }

  @Test("Messages are lost while S4 replaces S1", .exercise("§6"))
  func losses() {
    lab.search(
      SearchBounds(
        .loss, faults: 3, term: 2, timeouts: 1, requests: [.change(.replace(with: [2, 3, 4]))], maxStates: 1_000_000),
      servers: 4, voters: [1, 2, 3], from: electS1)
  }

  @Test("Messages arrive late while S3 is removed", .exercise("§6"))
  func delays() {
    lab.search(
      SearchBounds(.delay, faults: 2, term: 2, timeouts: 1, requests: [.change(.remove(3))], maxStates: 1_000_000),
      from: electS1)
  }

  @Test("Two changes race with messages and elections", .exercise("§6"))
  func races() {
    lab.search(
      SearchBounds(
        .race, faults: 3, term: 2, requests: [.change(.remove(2)), .change(.remove(3))], maxStates: 1_000_000),
      from: electS1)
  }

  @Test("Servers crash while S1 is removed and logs are compacted", .exercise("§6, §7"))
  func crashes() {
    lab.search(
      SearchBounds(
        .crash, faults: 2, term: 2, timeouts: 1, requests: [.change(.remove(1)), .compact], maxStates: 1_000_000),
      from: electS1)
  }
}
