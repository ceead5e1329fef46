import Availability
import KeyValue
import Reads
import TestTraits
import Testing
import Vocabulary

@Suite("Failed services", .deadline)
struct FailedServiceTests {
  @Test("a server whose state machine cannot read a snapshot ignores a leadership transfer")
  func ignoresTransfer() throws {
    let voters = Configuration(voters: [1, 2])
    // Lesson 8's key-value server, on top of lesson 7's Raft server.
    var (server, _) = try ReadingServer<Store, AvailableServer>.boot(
      1, in: voters, settings: Settings(), from: DiskImage())
    let metadata = SnapshotMetadata(last: LogPosition(term: 1, index: 5), configuration: voters)
    let chunk = InstallSnapshot(term: 1, snapshot: metadata, offset: 0, data: [1], isLast: true)
    _ = server.receive(.installSnapshot(chunk), from: 2)
    #expect(server.service.failure != nil)
    _ = server.receive(.timeoutNow(TimeoutNow(term: 1)), from: 2)
    #expect(server.status.term == 1)
  }
}
