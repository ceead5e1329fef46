import LabSuite
import LogReplication
import ScheduleSearch
import Testing
import Vocabulary

/// The predefined searches of `lab search 2`. Each tries the schedules with at most `faults` faults of one kind,
/// elections up to `term`, and `timeouts` expirations of the other timers. Each of the `requests` reaches a leader at
/// most once.
@Suite("Search: lesson 2", Presets())
struct Search2 {
  private let lab = Lab<ReplicatingServer>(lesson: 2)

  @Test("Committed entries survive lost messages and four elections", .exercise("§5.4.2, Figure 8"))
  func figure8() {
    var bounds = SearchBounds(.loss, faults: 4, term: 4, maxStates: 1_000_000)
    // Check only for two leaders in a term and for lost entries, so that the search reaches the harm in Figure 8.
    bounds.checksTransitions = false
    lab.search(bounds)
  }

  @Test("Messages are lost", .exercise("§5.3"))
  func losses() {
    lab.search(SearchBounds(.loss, faults: 3, term: 3, requests: [.propose("a")], maxStates: 1_000_000))
  }

  @Test("Messages arrive late", .exercise("§5.3"))
  func delays() {
    lab.search(SearchBounds(.delay, faults: 2, term: 2, timeouts: 1, requests: [.propose("a")], maxStates: 1_000_000))
  }

  @Test("Messages arrive twice", .exercise("§5.3"))
  func duplicates() {
    lab.search(
      SearchBounds(.duplicate, faults: 2, term: 2, timeouts: 1, requests: [.propose("a")], maxStates: 1_000_000))
  }

  @Test("Timers and requests race with messages", .exercise("§5.4"))
  func races() {
    lab.search(SearchBounds(.race, faults: 3, term: 2, requests: [.propose("a")], maxStates: 1_000_000))
  }

  @Test("Servers crash and restart", .exercise("§5.4"))
  func crashes() {
    lab.search(SearchBounds(.crash, faults: 2, term: 3, timeouts: 1, requests: [.propose("a")], maxStates: 1_000_000))
  }
}
