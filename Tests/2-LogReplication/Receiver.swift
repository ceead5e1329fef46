import Checkers
import LabSuite
import LogReplication
import Simulator
import Testing
import Vocabulary

/// Tests how a follower handles requests, including stale ones. The test itself acts as the leader, S1.
@Suite("Receiving entries")
struct Receiver {
  /// Runs a scenario against follower S2, which starts in `term` with entries from the given terms.
  private func examine(
    _ terms: [Term], term: Term? = nil, in lab: Lab<Submitted<ReplicatingServer>> = lab,
    _ story: @escaping (inout Cluster) throws -> Void
  ) {
    lab.examine(servers: 3, absent: [1, 2, 3]) { cluster in
      try cluster.start(2, holding: terms, term: term)
      try story(&cluster)
    }
  }

  private func expect(_ terms: [Term], _ cluster: Cluster, _ story: String) throws {
    try require(
      cluster.terms(2) == terms, .progress(.logMatching),
      "\(story). Expected S2's log to have terms \(terms), but got \(cluster.terms(2)).")
  }

  @Test(
    "A follower reports a conflict and stores nothing if it lacks the previous position",
    .graded("§5.3, Figure 2"))
  func gap() {
    for previous in [at(1, 3), at(2, 2), at(1, 9), at(2, 1)] {
      examine([1, 1]) { cluster in
        let step = try cluster.inject(
          cluster.append(entries([2], after: previous.index), after: previous, of: 2), from: 1, to: 2)
        guard case .conflict(at: previous, _)? = step.answer?.outcome else {
          throw Violation(
            .convention(.logMatching),
            """
            S2's log contains only 1.1 and 1.2. Expected it to report a conflict at \(previous) for an entry after \
            that position, but it did not.
            """)
        }

      }
    }
  }

  @Test("A conflict hint skips a whole term", .graded("§5.3, end"))
  func hint() {
    examine([1, 1, 2, 2, 3, 3]) { cluster in
      let cases: [(previous: LogPosition, hint: LogPosition)] = [
        (at(4, 9), at(3, 6)), (at(2, 9), at(2, 4)), (at(2, 6), at(2, 4)), (at(1, 5), at(1, 2)),
      ]
      for (previous, expected) in cases {
        let step = try cluster.inject(cluster.append([], after: previous, of: 4), from: 1, to: 2)
        guard case .conflict(_, let hint)? = step.answer?.outcome else {
          throw Violation(
            .convention(.logMatching),
            "Expected S2 to report a conflict because its log does not contain \(previous), but it did not.")
        }
        try require(
          hint == expected, .convention(.cost),
          """
          S2's log has terms [1, 1, 2, 2, 3, 3]. Expected the hint \(expected) for a conflict at \(previous), but got \
          \(hint).
          """,
          advice: "The hint must be the last entry whose index and term do not exceed those of the rejected position.")
      }
    }
  }

  @Test("A conflicting entry is removed along with all later entries", .graded("§5.3, Figure 2"))
  func conflict() {
    examine([1, 1, 1, 1]) { cluster in
      try cluster.inject(cluster.append(entries([2], after: 2), after: at(1, 2), of: 2), from: 1, to: 2)
      try expect([1, 1, 2], cluster, "S2 received an entry from term 2 after position 1.2")
      try cluster.inject(cluster.append(entries([1, 3], after: 1), after: at(1, 1), of: 3), from: 1, to: 2)
      try expect([1, 1, 3], cluster, "S2 received a matching entry followed by a conflicting one")
    }
  }

  @Test("A delayed request does not truncate the log", .graded("§5.3, Figure 2"))
  func old() {
    examine([1]) { cluster in
      let first = cluster.append(entries([2], after: 1), after: at(1, 1), of: 2)
      let both = cluster.append(entries([2, 2], after: 1), after: at(1, 1), of: 2)
      try cluster.inject(both, from: 1, to: 2)
      for old in [first, both, cluster.append([], after: at(1, 1), of: 2), cluster.append([], after: .origin, of: 2)] {
        try cluster.inject(old, from: 1, to: 2)
        try expect([1, 2, 2], cluster, "S2 received the delayed request \"\(old)\"")
      }
    }
  }

  @Test("A follower refuses a stale leader and does not store its entries", .graded("§5.1, Figure 2"))
  func deposed() {
    examine([1, 1], term: 3, in: lab.enforcing(.staleTerm)) { cluster in
      let step = try cluster.inject(
        cluster.append(entries([2], after: 2), after: at(1, 2), of: 2, committed: 2), from: 1, to: 2)
      try cluster.conventions.require(
        step.answer == AppendEntries.Reply(term: 3, outcome: .refused), .convention(.staleTerm),
        """
        Expected S2 to refuse a request from term 2 and reply with term 3, but got \
        \(step.answer.map { "\($0.outcome) in term \($0.term)" } ?? "no reply").
        """
      )
      try expect([1, 1], cluster, "S2 is in term 3 and received an entry from the leader of term 2")
      try require(
        cluster.commitIndex(2) == 0, .safety(.staleTerm),
        """
        Expected S2, which is in term 3, to ignore the commit index in a request from term 2, but it committed \
        entries.
        """)
    }
  }

  @Test(
    "A follower commits no further than the last entry of the request", .graded("§5.3, Figure 2"))
  func commitIndex() {
    lab.enforcing(.replication, .commitIndex, .logMatching).examine(servers: 3, seeds: 8) {
      try $0.proposeUnderFaults()
    }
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
        try cluster.inject(message, from: 1, to: 2)
        try require(
          cluster.commitIndex(2) == committed,

          cluster.commitIndex(2) > committed ? .safety(.stateMachineSafety) : .convention(.replication),
          """
          Expected commit index \(committed) after S2 received "\(message)" from its leader, but got \
          \(cluster.commitIndex(2)).
          """)
      }
    }
  }

  @Test("Every reply echoes the number of its request", .graded("Figure 2, AppendEntries RPC"))
  func echoesNumber() {
    examine([1, 1], term: 2) { cluster in
      let requests: [(previous: LogPosition, term: Term)] = [(at(1, 2), 2), (at(1, 9), 2), (at(1, 2), 1)]
      for (number, (previous, term)) in zip(RequestNumber(5).number..., requests) {
        let request = AppendEntries(
          term: term, number: RequestNumber(number), previous: previous, entries: [], commitIndex: 0)
        let reply = try cluster.inject(.appendEntries(request), from: 1, to: 2).answer
        guard reply != nil || term == 2 else { continue }
        try require(
          reply != nil, .progress(.roles), "Expected S2 to reply to an AppendEntries request, but it sent no reply.",
          advice: "Check that every path through the handler sends a reply.")
        try require(
          reply?.number == request.number, .convention(.requestNumbers),
          """
          Expected S2's reply "\(reply.map { "\($0.outcome)" } ?? "")" to echo request number \(number), but got \
          \(reply.map { "\($0.number)" } ?? "none").
          """)
      }
    }
  }

  @Test(
    "A follower ignores invalid messages and unrelated timers",
    .graded("§5.3"))
  func impossible() {
    examine([1, 1]) { cluster in
      let far = LogPosition(term: 1, index: Index(.max))
      let metadata = SnapshotMetadata(last: far, configuration: cluster.simulation.configuration)
      for message in [
        cluster.append([], after: far, of: 1), cluster.append(entries([1]), after: far, of: 1),
        cluster.reply(.matched(through: Index(.max)), of: 1), cluster.reply(.conflict(at: far, hint: far), of: 1),
        cluster.reply(.refused, of: 1),
        .installSnapshot(InstallSnapshot(term: 1, snapshot: metadata, offset: 0, data: [], isLast: false)),
      ] {
        try cluster.inject(message, from: 1, to: 2)
        try expect([1, 1], cluster, "S2 received \"\(message)\"")
      }
      var server = try #require(cluster.simulation.server(2))
      let before = server
      for timer in [Timer("of a later lesson"), .heartbeat] {
        let effects = server.timerFired(timer)
        let story = "The \"\(timer)\" timer expired on follower S2"
        try require(effects.isEmpty, .convention(.roles), "\(story). Expected no effects, but got \(effects.count).")
        try require(
          server.status == before.status && server.persistent == before.persistent, .convention(.roles),
          "\(story). Expected its state to stay the same, but it changed.")
      }
    }
  }
}
