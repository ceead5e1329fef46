import LabSuite
import LogReplication
import Persistence
import ScheduleSearch
import Testing
import Vocabulary

/// The predefined searches of `lab search 3`. Each tries the schedules with at most `faults` faults of one kind,
/// elections up to `term`, and `timeouts` expirations of the other timers. Each of the `requests` reaches a leader at
/// most once.
@Suite("Search: lesson 3", Presets())
struct Search3 {
  private let lab = Lab<Durable<ReplicatingServer>>(lesson: 3)

  @Test("Servers crash between any two effects", .exercise("Figure 2"))
  func crashes() {
    lab.search(SearchBounds(.crash, faults: 2, term: 2, requests: [.propose("a")], maxStates: 1_000_000))
  }

  @Test("Servers crash while a conflicting entry is replaced", .exercise("§5.3"))
  func conflicts() {
    lab.search(SearchBounds(.crash, faults: 2, term: 3, timeouts: 1, maxStates: 1_000_000)) { cluster in
      try cluster.elect(1, with: [2, 3])
      for follower: ServerID in [2, 3] { _ = try cluster.exchangeAppendEntries(between: 1, and: follower) }
      try cluster.propose(command("lost"), to: 1)
    }
  }
}
