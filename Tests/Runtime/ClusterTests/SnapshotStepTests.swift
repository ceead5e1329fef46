import Persistence
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A server transfers, installs and saves a snapshot in small steps, so that its event loop stays responsive. It saves
/// one by writing a *prepared journal*, which replaces the current journal once it has caught up with the log.
@Suite("The steps of a snapshot", .deadline)
struct SnapshotStepTests {
  private static let configuration = Configuration(voters: [1, 2, 3])

  private func chunk(at offset: Int, _ data: [UInt8], term: Term = 1, isLast: Bool = false) -> InstallSnapshot {
    let metadata = SnapshotMetadata(last: LogPosition(term: 1, index: 9), configuration: Self.configuration)
    return InstallSnapshot(term: term, snapshot: metadata, offset: offset, data: data, isLast: isLast)
  }

  private func boot() throws -> (TestCluster.Server, [Effect]) {
    try TestCluster.Server.boot(1, in: Self.configuration, settings: Settings(), from: DiskImage())
  }

  @Test(
    "chunks use a link's bandwidth without delaying a heartbeat by an interval", arguments: [5e5, 1e7, 1e9], [0.0, 0.2])
  func chunkSizes(bytesPerSecond: Double, latency: Double) throws {
    var throttle = SnapshotThrottle(heartbeatInterval: .milliseconds(100))
    var now = MonotonicInstant.now
    var offset = 0
    var size = 0
    let data = [UInt8](repeating: 0, count: 1 << 21)
    for _ in 1...20 {
      throttle.add(chunk(at: offset, data, isLast: true), of: 0, to: 2, at: now)
      let sent = try #require(throttle.takeDue(at: now, bytesPerSecond: 1 << 40).first).chunk
      size = sent.data.count
      let time = Double(size) / bytesPerSecond
      #expect(time < 0.1 && sent.isLast == (size == data.count))
      now = now + .seconds(latency + time)
      offset += size
    }
    #expect(size >= min(data.count, Int(bytesPerSecond / 25)))
  }

  @Test("the host acknowledges consecutive chunks of the current leader's snapshot, and joins them")
  func collection() throws {
    let (server, effects) = try boot()
    let hosted = HostedServer(of: 0, server, effects)
    let chunks = [
      chunk(at: 0, [1, 2]), chunk(at: 0, [1]), chunk(at: 5, [6], isLast: true), chunk(at: 2, [3]),
      chunk(at: 3, [4], term: 2), chunk(at: 0, [7], term: 2), chunk(at: 1, [0]),
      chunk(at: 1, [8], term: 2, isLast: true),
    ]

    for chunk in chunks { hosted.collect(chunk, from: 2) }
    var acknowledgedBytes: [Int?] = []
    for case .send(.installSnapshotReply(let reply), _) in hosted.effects.effects {
      if case .received(_, let bytes) = reply.outcome {
        acknowledgedBytes.append(bytes)
      } else {
        acknowledgedBytes.append(nil)
      }
    }
    #expect(acknowledgedBytes == [2, 2, 2, 3, 0, 1, nil])
    #expect(hosted.snapshots.incoming?.joined == chunk(at: 0, [7, 8], term: 2, isLast: true))
  }

  @Test("an installation shows progress once per retransmission, for a time that depends on its size")
  func installation() {
    let start = 1 << 20
    var progress = InstallationProgress(lastChunk: chunk(at: start, Array(1...9), isLast: true))

    // The follower acknowledges one more byte of the last chunk for each retransmission.
    let acknowledgedBytes = [0, 1, 1, 2, 2].map { offset in
      progress.acknowledgment(of: chunk(at: start + offset, [])).map { $0 - start }
    }
    #expect(acknowledgedBytes == [1, nil, 2, nil, nil])
  }

  @Test("a prepared journal catches up with a growing log in bounded steps", arguments: [0, 1, 100])
  func tail(growth: Int) throws {
    // Each step copies the entries added since the previous one, plus `gain` bytes, which is four of these entries.
    let entry = Entry(term: 1, .command([UInt8](repeating: 0, count: JournalTail.gain / 4)))
    var log = PersistentState(term: 1, entries: Array(repeating: entry, count: 400))
    var tail = JournalTail(after: .zero)
    var copied = Index.zero
    var steps = 0
    while let next = tail.nextStep(in: log) {
      try #require(copied.distance(to: next) <= growth + 4 && steps < 100)
      copied = next
      steps += 1
      log.entries += Array(repeating: entry, count: growth)
    }
    #expect(copied.distance(to: log.last.index) <= growth + 4)
  }

  @Test("a prepared journal follows a new leader that replaces entries between two steps")
  func truncation() throws {
    var (server, _) = try boot()
    var files: [String: [UInt8]] = [:]
    func append(_ count: Int, in term: Term, after previous: LogPosition) {
      let entries = Array(repeating: Entry(term: term, .command([1])), count: count)
      _ = server.receive(
        .appendEntries(AppendEntries(term: term, previous: previous, entries: entries, commitIndex: 2)), from: 2)
    }
    append(9, in: 1, after: .origin)
    // A copy of the server writes the prepared journal, and `compact(like:)` then makes the server adopt it.
    var copy = server
    let (_, preparedWrites) = copy.prepareCompaction(through: 2, Array(repeating: 7, count: 20_000))
    for write in preparedWrites { write.apply(to: &files) }
    copy.extendJournal(through: 7, of: server.persistent)?.apply(to: &files)

    // The leader of term 2 replaces the entries after index 4, some of which the prepared journal already has.
    append(2, in: 2, after: LogPosition(term: 1, index: 4))
    copy.extendJournal(through: 5, of: server.persistent)?.apply(to: &files)
    let (_, effects) = server.compact(like: copy)
    for case .write(let write) in effects { write.apply(to: &files) }

    #expect(try Recovery(of: files[Journal.file]).state == server.persistent)
    #expect(server.base.index == 2 && server.status.last == LogPosition(term: 2, index: 6))
  }

  /// A `KeyPartition` is a hash table with a part of the store's keys. A snapshot is taken from a copy of it.
  @Test("a table of keys uses small buckets, and changing it does not affect a copy")
  func partition() {
    let keys = (0..<3000).map { Array("key\($0)".utf8) }
    var partition = KeyPartition()
    var singleKeyPartition = KeyPartition()
    for key in keys { _ = partition.updateValue(key, forKey: key) }
    #expect(partition.buckets.allSatisfy { $0.count < 3 * KeyPartition.keysPerBucket })
    let copy = partition
    for key in keys.dropFirst() { _ = partition.removeValue(forKey: key) }
    _ = singleKeyPartition.updateValue(keys[0], forKey: keys[0])
    #expect(partition == singleKeyPartition && partition != copy)
    #expect(keys.allSatisfy { copy[$0] == $0 })
  }
}
