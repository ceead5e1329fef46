import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// A follower's handling of requests, old ones too. The test plays the leader, S1.
@Suite("Receiver")
struct Receiver {
  /// A follower S2 with entries of these terms, in this term.
  private func examine(_ terms: [Term], term: Term? = nil, _ story: @escaping (inout Cluster) throws -> Void) {
    lab.examine(servers: 3, absent: [1, 2, 3]) { cluster in
      try cluster.start(2, holding: terms, term: term)
      try story(&cluster)
    }
  }

  private func expect(_ terms: [Term], _ cluster: Cluster, _ story: String) throws {
    try require(
      cluster.terms(2) == terms, .logMatching,
      "\(story): S2's log should have the terms \(terms), and has \(cluster.terms(2)).")
  }

  @Test(
    "A request whose previous position the log does not contain conflicts, and changes nothing",
    .graded("§5.3, Figure 2"))
  func gap() {
    examine([1, 1]) { cluster in
      for previous in [at(1, 3), at(2, 2), at(1, 9), at(2, 1)] {
        let step = try cluster.hand(
          cluster.append(entries([2], after: previous.index), after: previous, of: 2), from: 1, to: 2)
        guard case .conflict(at: previous, _)? = step.answer?.outcome else {
          throw Violation(
            .logMatching, "S2 holds 1.1 and 1.2, receives an entry after \(previous), and does not report a conflict.")
        }
        try expect([1, 1], cluster, "An entry after \(previous) is received")
      }
    }
  }

  @Test("The hint of a conflict rules out a whole term", .graded("§5.3, end"))
  func hint() {
    examine([1, 1, 2, 2, 3, 3]) { cluster in
      let cases: [(previous: LogPosition, hint: LogPosition)] = [
        (at(4, 9), at(3, 6)), (at(2, 9), at(2, 4)), (at(2, 6), at(2, 4)), (at(1, 5), at(1, 2)),
      ]
      for (previous, expected) in cases {
        let step = try cluster.hand(cluster.append([], after: previous, of: 4), from: 1, to: 2)
        guard case .conflict(_, let hint)? = step.answer?.outcome else {
          throw Violation(.logMatching, "S2 does not hold \(previous), and does not report a conflict.")
        }
        try require(
          hint == expected, .cost,
          """
          S2's log has the terms 1, 1, 2, 2, 3, 3, and its leader holds \(previous): expected the hint \(expected), \
          got \(hint).
          """,
          advice: "Which terms can the leader's log hold up to its position, and where does S2's log have them?")
      }
    }
  }

  @Test("A conflicting entry is removed, with all that follow it", .graded("§5.3, Figure 2"))
  func conflict() {
    examine([1, 1, 1, 1]) { cluster in
      try cluster.hand(cluster.append(entries([2], after: 2), after: at(1, 2), of: 2), from: 1, to: 2)
      try expect([1, 1, 2], cluster, "An entry of term 2 after 1.2 is received")
      try cluster.hand(cluster.append(entries([1, 3], after: 1), after: at(1, 1), of: 3), from: 1, to: 2)
      try expect([1, 1, 3], cluster, "An entry that S2 holds, and one that conflicts, are received")
    }
  }

  @Test("A late request changes nothing, however short it is", .graded("§5.3, Figure 2"))
  func old() {
    examine([1]) { cluster in
      let first = cluster.append(entries([2], after: 1), after: at(1, 1), of: 2)
      let both = cluster.append(entries([2, 2], after: 1), after: at(1, 1), of: 2)
      try cluster.hand(both, from: 1, to: 2)
      for old in [first, both, cluster.append([], after: at(1, 1), of: 2), cluster.append([], after: .origin, of: 2)] {
        try cluster.hand(old, from: 1, to: 2)
        try expect([1, 2, 2], cluster, "\"\(old)\" arrives late")
      }
    }
  }

  @Test("A leader of an older term is refused, and its entries are not stored", .graded("§5.1, Figure 2"))
  func deposed() {
    examine([1, 1], term: 3) { cluster in
      let step = try cluster.hand(
        cluster.append(entries([2], after: 2), after: at(1, 2), of: 2, committed: 2), from: 1, to: 2)
      try require(
        step.answer == AppendEntries.Reply(term: 3, outcome: .refused), .staleTerm,
        """
        S2 is in term 3 and receives a request of term 2: expected refused in term 3, got \
        \(step.answer.map { "\($0.outcome) in term \($0.term)" } ?? "no reply").
        """
      )
      try expect([1, 1], cluster, "S2 is in term 3 and receives an entry of a leader of term 2")
      try require(cluster.commitIndex(2) == 0, .staleTerm, "S2 is in term 3, and commits what a leader of term 2 says.")
    }
  }

  @Test(
    "The commit index follows the leader's, but not beyond the last entry of the request", .graded("§5.3, Figure 2"))
  func commitIndex() {
    examine([1, 1, 1, 1]) { cluster in
      let stages: [(message: Message, committed: Index)] = [
        (cluster.append([], after: at(1, 1), of: 2, committed: 0), 0),
        (cluster.append([], after: at(1, 1), of: 2, committed: 1), 1),
        (cluster.append([], after: at(1, 2), of: 2, committed: 9), 2),
        (cluster.append([], after: at(1, 1), of: 2, committed: 9), 2),
        (cluster.append([], after: at(1, 1), of: 2, committed: 1), 2),
        (cluster.append([], after: at(2, 3), of: 2, committed: 9), 2),
        (cluster.append(entries([2], after: 2), after: at(1, 2), of: 2, committed: 9), 3),
      ]
      for (message, committed) in stages {
        try cluster.hand(message, from: 1, to: 2)
        try require(
          cluster.commitIndex(2) == committed, cluster.commitIndex(2) > committed ? .stateMachineSafety : .replication,
          "S2 receives \"\(message)\": its commit index should be \(committed), and is \(cluster.commitIndex(2)).")
      }
    }
  }

  @Test("A reply echoes the number of its request, whatever the outcome is", .graded("Figure 2, AppendEntries RPC"))
  func echoesNumber() {
    examine([1, 1], term: 2) { cluster in
      let requests: [(previous: LogPosition, term: Term)] = [(at(1, 2), 2), (at(1, 9), 2), (at(1, 2), 1)]
      for (number, (previous, term)) in zip(RequestNumber(5).number..., requests) {
        let request = AppendEntries(
          term: term, number: RequestNumber(number), previous: previous, entries: [], commitIndex: 0)
        let reply = try cluster.hand(.appendEntries(request), from: 1, to: 2).answer
        try require(
          reply != nil, .roles, "S2 receives an AppendEntries: expected a reply, got none.",
          advice: "Every request has a reply. Does each way through the handler send one?")
        try require(
          reply?.number == request.number, .requestNumbers,
          """
          S2 replies to request number \(number) with "\(reply.map { "\($0.outcome)" } ?? "")": expected that number, \
          got \(reply.map { "\($0.number)" } ?? "none").
          """)
      }
    }
  }

  @Test(
    "Messages with impossible contents change nothing, and neither do timers that are not a follower's",
    .graded("§5.3"))
  func impossible() {
    examine([1, 1]) { cluster in
      let far = LogPosition(term: 1, index: Index(.max))
      let metadata = SnapshotMetadata(last: far, configuration: cluster.simulation.configuration)
      for message in [
        cluster.append([], after: far, of: 1), cluster.append(entries([1]), after: far, of: 1),
        cluster.reply(.matched(through: Index(.max)), of: 1), cluster.reply(.conflict(at: far, hint: far), of: 1),
        cluster.reply(.refused, of: 1),
        .installSnapshot(InstallSnapshot(term: 1, snapshot: metadata, offset: 0, data: [], isLast: true)),
      ] {
        try cluster.hand(message, from: 1, to: 2)
        try expect([1, 1], cluster, "\"\(message)\" is received")
      }
      var server = try #require(cluster.simulation.server(2))
      let before = server
      for timer in [Timer("of a later lesson"), .heartbeat] {
        let effects = server.timerFired(timer)
        let story = "S2 is a follower, and its \"\(timer)\" timer runs out"
        try require(effects.isEmpty, .roles, "\(story): expected no effect, got \(effects.count).")
        try require(
          server.status == before.status && server.persistent == before.persistent, .roles,
          "\(story). Expected: its state stays as it is. It changes.")
      }
    }
  }
}
