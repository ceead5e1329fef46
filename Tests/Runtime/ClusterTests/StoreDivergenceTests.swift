import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

@Suite("Comparing the replicas of the key-value store", .deadline, .serialized, .blocking)
struct StoreDivergenceTests {
  /// Restarts S3 after changing one byte in its log, as a bug or a fault in its memory could.
  private func corruptS3(in cluster: TestCluster) throws {
    var state = try #require(cluster.nodes[3]).server.persistent
    cluster.kill(3)
    state.entries = state.entries.map { entry in
      guard case .command(let bytes) = entry.content else { return entry }
      return Entry(term: entry.term, .command(bytes.replacing("amount=100".utf8, with: "amount=900".utf8)))
    }
    guard case .bytes(let journal, _, _)? = try CourseJournal.write(of: state) else { throw CancellationError() }
    try Data(journal).write(to: cluster.folder(of: 3).appending(path: "journal"))
    try cluster.editOwnerFile(of: 3) { $0.fingerprints = [:] }
    try cluster.start(3)
  }

  private func divergentPeers(in cluster: TestCluster) -> [ServerSet?] {
    cluster.servers.map { cluster.nodes[$0]?.divergentPeers }
  }

  @Test("idle replicas report a different value without a snapshot, until it is overwritten")
  func idle() throws {
    let cluster = try TestCluster.ledByS1(of: 3)
    #expect(try cluster.reply(from: 1, to: "SET balance amount=100") == "+OK")
    try cluster.run(eventLoopTurns: 300)
    #expect(divergentPeers(in: cluster) == [[], [], []])
    try corruptS3(in: cluster)
    try cluster.run(until: { divergentPeers(in: cluster) == [[3], [3], [1, 2]] }, "the comparison")
    #expect(try cluster.reply(from: 3, to: "INFO").contains("diverged:1"))
    #expect(try cluster.reply(from: 1, to: "SET balance 0") == "+OK")
    try cluster.run(until: { divergentPeers(in: cluster) == [[], [], []] }, "the next comparison")
  }

  @Test("busy replicas take their digests after the same entries")
  func busy() throws {
    let cluster = try TestCluster.ledByS1(of: 3)
    let leader = try #require(cluster.nodes[1])
    for _ in 1...1100 { _ = leader.propose([0], expecting: leader.server.status.term) }
    try cluster.run(
      until: {
        cluster.nodes.values.allSatisfy { $0.servers[0].snapshots.digests.own.contains { $0.position == 1024 } }
      },
      "a digest after entry 1024")
  }

  @Test("the checksum depends on the contents, and not on how they came about")
  func checksum() throws {
    var keys = KeySpace()
    var seen: Set<UInt64> = [keys.checksum]
    for length in 0...20 {
      keys.append(Array(repeating: UInt8(length % 3), count: length), to: [1])
      keys.set([2], to: [UInt8(length)])
      if length % 4 == 3 { keys.remove([2]) }
      #expect(try KeySpace(serialized: keys.serialized()).checksum == keys.checksum)
      #expect(seen.insert(keys.checksum).inserted)
    }
    keys.removeAll()
    keys.set(Array("key".utf8), to: Array("a longer value".utf8))
    // Servers of different releases compare this number.
    #expect(keys.checksum == 0xD20E_0480_F0D9_AD48)
  }
}
