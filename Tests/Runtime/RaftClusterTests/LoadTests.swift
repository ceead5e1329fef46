import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster
@testable import RaftCluster

/// Decoding a command or answering a query takes longer than the time slice of one step of the server's work.
private struct SlowCounter: ReplicatedStateMachine, Codable {
  struct Command: Codable {
    init() {}
    init(from decoder: any Decoder) { SlowCounter.pause(counting: "decode") }
  }

  /// How often "decode" and "answer" have run.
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

/// An encoded batch of `count` commands.
private func commands(_ count: Int) throws -> [UInt8] {
  try batch(.commands, repeatElement(SlowCounter.Command(), count: count))
}

/// Runs a test with fresh counters, and passes it a function that reads a counter by name.
private func withCallCounts(_ test: (_ calls: (String) -> Int) throws -> Void) rethrows {
  try SlowCounter.$calls.withValue(Locked([:])) { try test { name in SlowCounter.calls.withLock { $0[name] ?? 0 } } }
}

@Suite("A typed server under load", .deadline)
struct LoadTests {
  @Test("replay and catch-up run one slow command per step", arguments: [true, false])
  func replay(asLeader: Bool) throws {
    var node = try SteppedServer<SlowCounter>(log: logOfOneSession([commands(5), commands(5)]))
    if asLeader { node.becomeLeader() } else { node.commit(through: 3) }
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
    try withCallCounts { calls in
      var node = try SteppedServer<SlowCounter>(log: logOfOneSession([]))
      node.becomeLeader()
      node.finishWork()
      let last = node.server.status.last.index
      node.send(try commands(4), number: 2)
      #expect(calls("decode") == 1)

      while node.answers.isEmpty {
        node.send(try commands(4), number: 2)
        node.step()
      }
      // Each command is decoded twice: to validate it, and to apply it.
      #expect((node.server.status.last.index, calls("decode")) == (last.next, 8))
      node.send(try commands(4), number: 2)
      node.finishWork()
      #expect(try node.answers.map { try $0.answer.results() } == [[1, 2, 3, 4], [1, 2, 3, 4]])
      #expect(node.state.count == 4)
    }
  }

  @Test("each query runs once, in a step of its own, and clients take turns")
  func queries() throws {
    try withCallCounts { calls in
      var node = try SteppedServer<SlowCounter>()
      node.becomeLeader()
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
      #expect(try node.answers.flatMap { try $0.answer.results() as [Int] }.count == calls("answer"))
    }
  }

  @Test("a query waits for the committed commands, whose effects a follower may already have published")
  func readIndex() throws {
    var node = try SteppedServer<SlowCounter>(log: logOfOneSession([]))
    node.becomeLeader()
    node.send(try commands(6), number: 2)
    while node.state.count == 0 { node.step() }
    node.send(try batch(.queries, [1]), from: 2)
    node.finishWork()
    #expect(try node.answers.first { $0.to == 2 }?.answer.results() == [6])
  }

  @Test("a snapshot that begins during a batch contains all of it, with its results")
  func snapshotDuringBatch() throws {
    var node = try SteppedServer<SlowCounter>(log: logOfOneSession([commands(3), commands(3)]))
    node.commit(through: 3)
    while node.state.count == 0 { node.step() }
    let snapshot = try node.server.checkedSnapshot()
    let (outcome, _) = node.server.compact(through: snapshot.last, snapshot.data)
    #expect(outcome == .done(through: LogPosition(term: 1, index: 2)))
    node.finishWork()
    #expect(node.state.count == 6)

    var restarted = try SteppedServer<SlowCounter>(snapshot: node.server.persistent.snapshot)
    restarted.becomeLeader()
    restarted.send(try commands(3), number: 2)
    restarted.finishWork()
    #expect(try restarted.answers.map { try $0.answer.results() } == [[1, 2, 3]])
    #expect(restarted.state.count == 3)
  }

  @Test("batches grow while they are fast, even on a slow network, and shrink after a slow one", arguments: [1, 400])
  func batchLimit(roundTrip: Int) {
    // The maximum number of calls in a batch, which adapts to the time that each batch takes.
    var limit = BatchLimit()
    for _ in 1...5 { limit.record(limit.count, in: .milliseconds(roundTrip)) }
    #expect(limit.count == 256)
    limit.record(256, in: .milliseconds(roundTrip + 1280))
    #expect(limit.count == 40)
  }
}
