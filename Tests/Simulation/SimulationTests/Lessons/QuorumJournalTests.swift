import Checkers
import JournalProtocol
import JournalRules
import LessonPlaygrounds
import LogReplication
import Persistence
import Playground
import QuorumJournal
import Simulator
import TestTraits
import Testing
import Vocabulary

/// Tests the provided code and the tooling of lesson 9, a journal that one writer replicates to a quorum of nodes, as
/// in HDFS.
@Suite("The quorum journal's provided code and tooling", .deadline)
struct QuorumJournalTests {
  private static let segment = Segment(first: 3, epoch: 2, state: .accepted, edits: [[], [0, 255]])

  private func expectRoundTrip<Value: JournalValue & Equatable>(_ values: Value...) throws {
    for value in values {
      let bytes = value.encoding
      #expect(try Value(encoding: bytes) == value)
      #expect((try? Value(encoding: bytes + [0])) == nil)
      for length in bytes.indices { #expect((try? Value(encoding: Array(bytes.prefix(length)))) == nil) }
    }
  }

  @Test("every message decodes to itself, and a truncated or extended one is rejected")
  func encodings() throws {
    let segment = Self.segment
    let edits = Self.segment.edits
    try expectRoundTrip(JournalRequest.lastPromise, .newEpoch(4), .read, .segment(3, .start, in: 4))
    try expectRoundTrip(SegmentOperation.append(edits, at: 5), .finalize(end: 7), .prepare, .accept(edits))
    try expectRoundTrip(
      JournalReply.promise(2), .granted(lastSegment: nil), .granted(lastSegment: 3), .prepared(nil), .prepared(segment),
      .segments([segment, segment]), .done, .fenced(by: 9), .outOfSync)
    try expectRoundTrip(JournalCommand.takeOver, .write(edits), .roll, .read)
    try expectRoundTrip(JournalResult.started(3, in: 2), .written(at: 4), .log([segment]))
    #expect(JournalRequest(Request(number: 1, journal: .newEpoch(Epoch(.max)))) == nil)
  }

  @Test("a node refuses other services' requests, and does not start from a Raft server's disk")
  func otherServices() throws {
    var cluster = CheckedCluster<JournalNode>(journalOf: 1, seed: 1)
    try cluster.startAll()
    let answer = try cluster.send(Request(number: 1, .open), from: 1, to: 1).responses.first?.response.answer
    #expect(answer == .refused("this is not a request for a journal node"))

    var raft = CheckedCluster<Durable<ReplicatingServer>>(of: 1, seed: 1)
    try raft.startAll()
    let failure = try #require(throws: BootFailure.self) {
      try JournalNode.boot(1, in: .none, settings: Settings(), from: raft.simulation.world.disk(of: 1).image)
    }
    #expect(failure.description.contains("not written by a journal node"))
  }

  @Test("an edit that only one node has is reported at the moment when it is acknowledged")
  func checksClientEvents() throws {
    var cluster = CheckedCluster<JournalNode>(journalOf: 3, seed: 1)
    try cluster.startAll()
    cluster.simulation.add([JournalClient(of: cluster.servers)])
    cluster.simulation.call(JournalCommand.takeOver.bytes, by: 1)
    try cluster.run(for: .milliseconds(100))
    cluster.simulation.call(JournalCommand.write([[1]]).bytes, by: 1)
    // S2 and S3 crash before they store the edit. The client gets the reply that S2 would have sent.
    for envelope in cluster.simulation.world.inFlightOfClients {
      cluster.world { $0.withhold(envelope) }
      if envelope.server != 1 { cluster.world { $0.crash(envelope.server, afterEffects: 0) } }
      var clusterWithoutCrash = cluster
      clusterWithoutCrash.world { $0.heal() }
      try cluster.deliver(envelope)
      try clusterWithoutCrash.deliver(envelope)
      if let reply = clusterWithoutCrash.simulation.world.inFlightOfClients.last, envelope.server == 2 {
        try cluster.deliver(reply)
      }
    }
    let violation = try #require(throws: Violation.self) { try cluster.run(for: .seconds(1)) }
    #expect(violation.property == .acknowledgedEdits)
    // `moment` is the time of the offending event.
    #expect(violation.moment == cluster.simulation.clients.calls.last?.end && cluster.now == violation.moment)
  }

  @Test("playground commands address a client, and invalid ones do nothing")
  func commands() {
    var playground = Playground<JournalNode>.ofLesson(servers: 3, seed: 1, trace: Trace(servers: 3))
    // `takeover` makes a client the writer. `execute` returns 1 if it performed a command, and 0 if not.
    for command in ["takeover S1", "takeover C4", "takeover C0", "write C1", "read C1 x", "put C1 x"] {
      #expect(playground.execute(command) == 0, "\(command)")
    }
    for command in ["start all", "takeover C2", "deliver all", "write C2 a b", "deliver all", "roll C2", "deliver all"]
    {
      #expect(playground.execute(command) == 1, "\(command)")
    }
    // The line ends with the epoch of each edit, and a bar after the last finalized one.
    #expect(playground.cluster.line(of: 3) == "  S3 journal node  epoch 1   1 1|")
  }

  @Test("a node's log shows a gap where it lacks a segment or has only an outdated copy")
  func gaps() {
    let segments = [
      Segment(first: 1, epoch: 1, state: .open, edits: [[1], [2], [3]]),
      Segment(first: 4, epoch: 2, state: .finalized, edits: [[4]]),
      Segment(first: 6, epoch: 3, state: .open, edits: [[6]]),
    ]
    #expect(PersistentState(promise: 3, segments: segments).entries.map(\.term) == [0, 0, 0, 2, 0, 3])
    #expect(Status(promise: 3, segments: segments).commitIndex == 4)
  }
}
