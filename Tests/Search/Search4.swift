import Checkers
import LabSuite
import Persistence
import ScheduleSearch
import Snapshots
import Testing
import Vocabulary

/// The predefined searches of `lab search 4`. Each tries the schedules with at most `faults` faults of one kind,
/// elections up to `term`, and `timeouts` expirations of the other timers. Each of the `requests` reaches a leader at
/// most once.
@Suite("Search: lesson 4", Presets())
struct Search4 {
  private let lab = Lab<Durable<CompactingServer>>(lesson: 4)
  /// A snapshot takes two chunks.
  private let settings = Settings(snapshots: SnapshotSettings(chunkSize: 24))

  /// S1 leads, and has compacted entries that S3 lacks.
  private func compactWithoutS3(_ cluster: inout CheckedCluster<Durable<CompactingServer>>) throws {
    try cluster.elect(1, with: [2, 3])
    try cluster.propose(command("a"), to: 1)
    try cluster.commitLog(of: 1, with: [2])
    try cluster.compact(1)
  }

  @Test("Messages are lost", .exercise("§7"))
  func losses() {
    lab.search(
      SearchBounds(.loss, faults: 3, term: 2, timeouts: 1, requests: [.compact], maxStates: 1_000_000),
      settings: settings)
  }

  @Test("Messages arrive late while S3 installs a snapshot", .exercise("Figure 13"))
  func delays() {
    lab.search(
      SearchBounds(.delay, faults: 2, term: 2, timeouts: 2, requests: [.compact], maxStates: 1_000_000),
      settings: settings, from: compactWithoutS3)
  }

  @Test("Messages arrive twice while S3 installs a snapshot", .exercise("Figure 13"))
  func duplicates() {
    lab.search(
      SearchBounds(.duplicate, faults: 3, term: 2, timeouts: 1, requests: [.propose("b")], maxStates: 1_000_000),
      settings: settings, from: compactWithoutS3)
  }

  @Test("Servers crash while S3 installs a snapshot", .exercise("Figure 13"))
  func crashes() {
    lab.search(
      SearchBounds(.crash, faults: 2, term: 2, timeouts: 2, maxStates: 1_000_000), settings: settings,
      from: compactWithoutS3
    )
  }
}
