import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import RaftCluster

/// Every call takes longer than a time slice, and so does decoding a command.
private struct Slow: ReplicatedStateMachine, Codable {
  struct Command: Codable {
    init() {}
    init(from decoder: any Decoder) { Slow.pause(counting: "decode") }
  }

  @TaskLocal static var calls = Locked<[String: Int]>([:])
  var count = 0

  static func pause(counting name: String) {
    calls.withLock { $0[name, default: 0] += 1 }
    usleep(3000)
  }

  mutating func apply(_ command: Command, at position: Int) -> Int {
    count += 1
    return position
  }

  func answer(_ query: Int) -> Int {
    Self.pause(counting: "answer")
    return count
  }
}

private func commands(_ count: Int) throws -> [UInt8] {
  try batch(.commands, repeatElement(Slow.Command(), count: count))
}

/// Runs a test with its own counts of calls.
private func counting(_ test: (_ calls: (String) -> Int) throws -> Void) rethrows {
  try Slow.$calls.withValue(Locked([:])) { try test { name in Slow.calls.withLock { $0[name] ?? 0 } } }
}

@Suite("A typed server under load", .deadline)
struct LoadTests {
  @Test("replay and catch-up run one slow command per step", arguments: [true, false])
  func replay(asLeader: Bool) throws {
    var node = try SteppedServer<Slow>(log: sessionLog([commands(5), commands(5)]))
    if asLeader { node.lead() } else { node.commit(through: 3) }
    #expect((node.state.count, node.server.status.commitIndex) == (0, 0))
    var counts: Set<Int> = []
    while node.hasWork {
      node.step()
      counts.insert(node.state.count)
    }
    #expect(counts == Set(0...10))
    #expect(node.server.status.commitIndex == node.server.status.last.index)
  }

  @Test("a batch is validated in steps, and its retries add no entry and no execution")
  func retries() throws {
    try counting { calls in
      var node = try SteppedServer<Slow>(log: sessionLog([]))
      node.lead()
      node.finishWork()
      let last = node.server.status.last.index
      node.send(try commands(4), number: 2)
      #expect(calls("decode") == 1)
      while node.answers.isEmpty {
        node.send(try commands(4), number: 2)
        node.step()
      }
      #expect((node.server.status.last.index, calls("decode")) == (last.next, 8))
      node.send(try commands(4), number: 2)
      node.finishWork()
      #expect(try node.answers.map { try $0.0.results() } == [[1, 2, 3, 4], [1, 2, 3, 4]])
      #expect(node.state.count == 4)
    }
  }

  @Test("each query runs once, in a step of its own, and clients take turns")
  func queries() throws {
    try counting { calls in
      var node = try SteppedServer<Slow>()
      node.lead()
      node.finishWork()
      for _ in 1...2 { node.send(try batch(.queries, 1...256), from: 1) }
      node.send(try batch(.queries, [1]), from: 2)
      for step in 1...2 {
        node.step()
        #expect(calls("answer") == step)
      }
      #expect(node.answers.contains { $0.to == 2 })
      node.finishWork()
      node.send(try batch(.queries, 1...256), from: 1)
      node.finishWork()
      #expect(node.answers.count == 2)
      #expect(try node.answers.flatMap { try $0.0.results() as [Int] }.count == calls("answer"))
    }
  }

  @Test("a query waits for the committed commands, which a follower's observer may already have seen")
  func readIndex() throws {
    var node = try SteppedServer<Slow>(log: sessionLog([]))
    node.lead()
    node.send(try commands(6), number: 2)
    while node.state.count == 0 { node.step() }
    node.send(try batch(.queries, [1]), from: 2)
    node.finishWork()
    #expect(try node.answers.first { $0.to == 2 }?.0.results() == [6])
  }

  @Test("a snapshot that begins during a batch contains all of it, with its results")
  func snapshotDuringBatch() throws {
    var node = try SteppedServer<Slow>(log: sessionLog([commands(3), commands(3)]))
    node.commit(through: 3)
    while node.state.count == 0 { node.step() }
    let taken = try node.server.checkedSnapshot()
    #expect(node.server.compact(through: taken.last, taken.data).0 == .done(through: LogPosition(term: 1, index: 2)))
    node.finishWork()
    #expect(node.state.count == 6)
    var restarted = try SteppedServer<Slow>(snapshot: node.server.persistent.snapshot)
    restarted.lead()
    restarted.send(try commands(3), number: 2)
    restarted.finishWork()
    #expect(try restarted.answers.map { try $0.0.results() } == [[1, 2, 3]])
    #expect(restarted.state.count == 3)
  }

  @Test("batches grow while they are fast, even on a slow network, and shrink after a slow one", arguments: [1, 400])
  func batchLimit(roundTrip: Int) {
    var limit = BatchLimit()
    for _ in 1...5 { limit.record(limit.count, in: .milliseconds(roundTrip)) }
    #expect(limit.count == 256)
    limit.record(256, in: .milliseconds(roundTrip + 1280))
    #expect(limit.count == 40)
  }
}
