import LabSuite
import LeaderElection
import ScheduleSearch
import Testing
import Vocabulary

/// The predefined searches of `lab search 1`. Each tries the schedules with at most `faults` faults of one kind,
/// elections up to `term`, and `timeouts` expirations of the other timers.
@Suite("Search: lesson 1", Presets())
struct Search1 {
  private let lab = Lab<ElectingServer>(lesson: 1)

  @Test("Messages are lost", .exercise("§5.2"))
  func losses() {
    lab.search(SearchBounds(.loss, faults: 8, term: 4, timeouts: 2, maxStates: 1_000_000))
  }

  @Test("Messages arrive late", .exercise("§5.2"))
  func delays() {
    lab.search(SearchBounds(.delay, faults: 4, term: 4, timeouts: 1, maxStates: 1_000_000))
  }

  @Test("Messages arrive twice", .exercise("§5.2"))
  func duplicates() {
    lab.search(SearchBounds(.duplicate, faults: 3, term: 3, timeouts: 1, maxStates: 1_000_000), servers: 4)
  }

  @Test("Timers race with messages", .exercise("§5.2"))
  func races() {
    lab.search(SearchBounds(.race, faults: 4, term: 3, timeouts: 1, maxStates: 1_000_000))
  }

  @Test("Servers crash and restart", .exercise("§5.2"))
  func crashes() {
    lab.search(SearchBounds(.crash, faults: 4, term: 4, timeouts: 1, maxStates: 1_000_000))
  }
}
