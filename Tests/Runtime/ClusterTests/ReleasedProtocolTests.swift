import Foundation
import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// Servers of different releases share a cluster during an upgrade. Add lines to these fixtures, but never change one.
@Suite("The released peer protocol", .deadline)
struct ReleasedProtocolTests {
  // The fields of a sample have different values, so that exchanging two of them changes its bytes.
  private static let position = LogPosition(term: 2, index: 258)
  private static let joint = Configuration(groups: [[1, 2, 3], [3, 64]], learners: [7])
  private static let read = ReadID(client: 99, number: 6)
  private static let identity = ClusterIdentity(
    founders: [1, 2], folders: [1: 5, 64: 6], isEstablished: true, reset: .init(time: 7, survivors: [1, 64]))

  private static let messages: [String: Message] = [
    "RequestVote": .requestVote(RequestVote(term: 3, last: position)),
    "RequestVote.reply": .requestVoteReply(.init(term: 3, granted: true)),
    "RequestVote.inTransfer": .requestVoteInTransfer(RequestVote(term: 3, last: position)),
    "AppendEntries": .appendEntries(
      AppendEntries(
        term: 9, number: 4, previous: position,
        entries: [Entry(term: 6, .noop), Entry(term: 7, .command([1, 2])), Entry(term: 8, .configuration(joint))],
        commitIndex: 5)),
    "AppendEntries.matched": .appendEntriesReply(.init(term: 3, number: 4, outcome: .matched(through: 5))),
    "AppendEntries.conflict": .appendEntriesReply(
      .init(term: 3, number: 4, outcome: .conflict(at: position, hint: LogPosition(term: 1, index: 5)))),
    "AppendEntries.refused": .appendEntriesReply(.init(term: 3, number: 4, outcome: .refused)),
    "InstallSnapshot": .installSnapshot(
      InstallSnapshot(
        term: 3, number: 4, snapshot: SnapshotMetadata(last: position, configuration: joint), offset: 5, data: [6, 7],
        isLast: true)),
    "InstallSnapshot.received": .installSnapshotReply(
      .init(term: 3, number: 4, outcome: .received(last: position, bytes: 5))),
    "InstallSnapshot.installed": .installSnapshotReply(.init(term: 3, number: 4, outcome: .installed(through: 5))),
    "InstallSnapshot.refused": .installSnapshotReply(.init(term: 3, number: 4, outcome: .refused)),
    "PreVote": .preVote(PreVote(term: 3, number: 4, last: position)),
    "PreVote.reply": .preVoteReply(.init(term: 3, number: 4, granted: true)),
    "TimeoutNow": .timeoutNow(TimeoutNow(term: 3)),
    "ConfirmLeadership": .confirmLeadership(ConfirmLeadership(term: 3, round: 4)),
    "ConfirmLeadership.reply": .confirmLeadershipReply(.init(term: 3, round: 4)),
    "ReadIndex": .readIndex(ReadIndex(term: 3, read: read)),
    "ReadIndex.reply": .readIndexReply(.init(term: 3, read: read, index: 5)),
  ]

  private static let answers: [String: Response.Answer] = [
    "opened": .opened(5), "done": .done([1, 2]), "resultNotKept": .resultNotKept, "noLeader": .redirected(to: nil),
    "redirected": .redirected(to: 2), "refused": .refused("no"), "busy": .busy, "expired": .expired,
  ]

  private static let commands: [AdminCommand] = [
    .status, .change(.add(4)), .change(.remove(1)), .change(.replace(with: [1, 64])), .change(.setLearners([5])),
    .transfer(to: nil), .transfer(to: 2),
  ]

  /// A notice is an optional hint, such as the leader, a snapshot's checksum (DIGEST), a backlog of unapplied entries
  /// (BUSY), or a keep-alive with the seconds of silence to tolerate (ALIVE). It is sent as an admin command.
  private static let notices: [String: Notice] = [
    "LEADER": .leader(2, 3), "DIGEST": .digest(StateDigest(of: [1], at: 5)), "BUSY": .busy,
    "ALIVE": .alive(tolerance: 7), "TIMEOUT": .electionTimeout(.milliseconds(500)), "SPACE": .space(.full, data: 9),
    "SERVER": .server(ServerIntroduction(server: 2, service: .typed, takesBatches: false, identity: identity)),
  ]

  private static var frames: [String: PeerFrame] {
    // A challenge and a proof are the steps of checking a password.
    var frames: [String: PeerFrame] = [
      "challenge": .challenge([1, 2]), "proof": .proof([3]), "refusal": .refusal("no"), "identity": .identity(identity),
      "clientGreeting": .clientGreeting(ClientGreeting(cluster: "ü")),
      "addresses": .addresses([ServerAddress(1, at: "a:1"), ServerAddress(64, at: "[::1]:2")]),
      "request.open": .request(Request(number: 7, .open), in: 1, from: 99),
    ]
    // A greeting's watermarks say how far the sender has seen the receiver's logs reach.
    for service in ServiceKind.allCases {
      frames["greeting.\(service.rawValue)"] = .greeting(
        Greeting(
          cluster: "ü", sender: 1, receiver: 64, address: "a:1", identity: identity, lesson: 8,
          logs: [LogEnd(term: 3, last: position)], watermarks: [Watermark(term: 4, index: 9)], service: service))
    }
    for (name, consistency) in ["linearizable": ReadConsistency.linearizable, "stale": .stale] {
      let request = Request(number: 7, .command([1, 2], in: 5), consistency: consistency)
      frames["request.\(name)"] = .request(request, in: 1, from: 99)
    }
    for (name, answer) in answers {
      frames["response.\(name)"] = .response(Response(to: 7, answer, members: [1, 2], asOf: 4), to: 99)
    }
    for result in [AdminResult.done("a"), .failed("b"), .tooEarly("c"), .unknown("d")] {
      frames["result.\(result.kind.rawValue)"] = .adminResult(result, to: 99)
    }
    for arguments in commands.map(\.arguments) {
      frames["admin.\(arguments.joined())"] = .adminCommand(arguments, in: 1, from: 99)
    }
    for (name, message) in messages { frames[name] = .message(message, in: 1) }
    for (name, notice) in notices { frames["notice.\(name)"] = notice.frame() }
    return frames
  }

  private func fixture(_ name: String) throws -> String {
    let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/protocol-9")
    return try String(contentsOf: folder.appending(path: name), encoding: .utf8)
  }

  @Test("every frame is encoded and decoded as in version 6")
  func bytes() throws {
    let fixtureLines = try fixture("frames.txt").split(whereSeparator: \.isNewline).map(String.init)
    for (name, frame) in Self.frames {
      let line = "\(name) \(frame.bytes.map { String(format: "%02x", $0) }.joined())"
      #expect(line == fixtureLines.first { $0.hasPrefix("\(name) ") })
      #expect(try PeerFrame.first(in: frame.bytes[...])?.frame == frame)
    }
    #expect(fixtureLines.count == Self.frames.count)
  }

  @Test("every notice is read, and none is an admin command")
  func notices() {
    for (keyword, notice) in Self.notices {
      #expect(Notice(notice.frame())?.frame() == notice.frame() && AdminCommand([keyword]) == nil)
    }
  }

  @Test("a server ignores unknown and malformed notices", .blocking)
  func unknownNotices() throws {
    let cluster = try TestCluster.onTestClock(of: 2)
    #expect(try cluster.makeLeader(1, thenSend: "INCR n") == ":1")
    for arguments in [
      [], ["FUTURE", "1"], ["ALIVE", "x"], ["DIGEST", "x", "-1"], ["LEADER", "0", "1"], ["SERVER"], ["BUSY", ""],
    ] {
      #expect(Notice(.adminCommand(arguments, from: 1)) == nil)
      cluster.nodes[1]?.network.send(.adminCommand(arguments, from: 1), to: 2)
    }
    cluster.nodes[1]?.network.send(Notice.busy.frame(in: 99), to: 2)
    #expect(try cluster.reply(from: 1, to: "INCR n") == ":2" && cluster.nodes[2]?.network.refusals == 0)
  }

  @Test("a released server's status is read, and this release formats its own in the same way", .blocking)
  func status() throws {
    let releasedStatus = try fixture("status.txt")
    let view = try #require(ClusterView(status: releasedStatus))
    let logEnd = LogPosition(term: 2, index: 9)
    let expected = PeerReport(
      term: 2, last: logEnd, committed: logEnd, configuration: Configuration(voters: [1, 2, 3]), configurationIndex: 5,
      activeLeader: 3)
    #expect(view.report == expected && view.leader == 3 && view.learners == [4])

    let cluster = try TestCluster.onTestClock(of: 3)
    try cluster.startJoining(4)
    _ = try cluster.adminCommand(1, "LEARNERS 4")
    _ = try cluster.makeLeader(3, thenSend: "INCR n")
    // If S2 has led, its timers from that term must expire.
    try cluster.run(eventLoopTurns: 150)
    /// The lines of a status, with each numeric value replaced by 0.
    func lines(of text: String) -> Set<Substring> {
      Set(text.replacing(/(?m):\d+$/, with: ":0").split(whereSeparator: \.isNewline))
    }
    let missingLines = lines(of: releasedStatus).subtracting(lines(of: try #require(cluster.nodes[2]).status.text))
    #expect(missingLines.map { $0.prefix { $0 != ":" } }.sorted() == ["cluster", "identity"])
    #expect("\(Self.joint)" == "{S1, S2, S3} and {S3, S64}, learners {S7}")
  }
}
