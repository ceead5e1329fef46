import Checkers
import LabSuite
import Membership
import Testing
import Vocabulary

/// Component tests for `CatchUp` (thesis §4.2.1). A round's *goal* is the leader's last index when the round starts.
/// The verdict is "ready" once the new servers may become voters.
@Suite("Catch-up")
struct CatchUps {
  private let advice = "Check when a round ends, how its duration is measured, and what counts as progress."

  /// Starts a catch-up for S4 and S5, for a change to {S1, S4, S5}, with a leader whose log ends at index 10. The
  /// default settings apply: a heartbeat every 50 ms, a minimum election timeout of 150 ms, at most 10 rounds, and
  /// failure after 20 heartbeats without progress (`timeoutHeartbeats`).
  private func makeCatchUp() -> CatchUp { CatchUp(of: [4, 5], for: [1, 4, 5], upTo: 10, settings: Settings()) }

  private func expect(_ found: CatchUp.Verdict, _ expected: CatchUp.Verdict, _ context: String) throws {
    try require(
      found == expected, .convention(.changesComplete),
      "\(context). Expected the verdict \"\(describe(expected))\", but got \"\(describe(found))\".",
      advice: advice)
  }

  private func describe(_ verdict: CatchUp.Verdict) -> String {
    switch verdict {
    case .undecided: "undecided"
    case .ready: "ready"
    case .failed(let servers): "\(servers) failed"
    }
  }

  /// Delivers a new server's reply while the leader's log ends at `last`, and returns the resulting verdict.
  private func deliverReply(
    to catchUp: inout CatchUp, from id: ServerID, matchIndex: Index, bytes: Int = 0, last: Index = 10
  ) -> CatchUp.Verdict {
    catchUp.receivedReply(from: id, matchIndex: matchIndex, snapshotBytes: bytes, last: last)
    return catchUp.verdict
  }

  @Test("A catch-up round ends when every new server has reached the round's goal", .graded("Thesis §4.2.1"))
  func round() {
    lab.inspect {
      let emptyCatchUp = CatchUp(of: [], for: [1, 2], upTo: 10, settings: Settings())
      try expect(emptyCatchUp.verdict, .ready, "The change adds no servers")

      var catchUp = makeCatchUp()
      try expect(
        deliverReply(to: &catchUp, from: 4, matchIndex: 10), .undecided,
        "The first round's goal is index 10. S4 has reached index 10, and S5 has no entries")
      try expect(
        deliverReply(to: &catchUp, from: 5, matchIndex: 9, last: 12), .undecided,
        "The first round's goal is index 10. S4 has reached index 10, and S5 index 9")
      try expect(
        deliverReply(to: &catchUp, from: 5, matchIndex: 10, last: 12), .ready,
        "S4 and S5 reached the goal, index 10, before the first heartbeat")
    }
  }

  /// Runs up to `heartbeats` heartbeats, and returns the first decided verdict with the number of its heartbeat.
  private func firstVerdict(
    within heartbeats: Int, _ afterHeartbeat: (inout CatchUp, Int) -> Void
  ) -> (heartbeat: Int, verdict: CatchUp.Verdict)? {
    var catchUp = makeCatchUp()
    for heartbeat in tracked(1...heartbeats) {
      catchUp.heartbeatPassed()
      if catchUp.verdict != .undecided { return (heartbeat, catchUp.verdict) }
      afterHeartbeat(&catchUp, heartbeat)
    }
    return nil
  }

  private func expect(
    _ found: (heartbeat: Int, verdict: CatchUp.Verdict)?, failsAt heartbeat: Int, for servers: ServerSet,
    _ context: String
  ) throws {
    try require(
      found?.heartbeat == heartbeat && found?.verdict == .failed(servers),
      .convention(.changesComplete),
      """
      \(context). Expected the verdict "\(servers) failed" at heartbeat \(heartbeat), but got: \
      \(found.map { "\(describe($0.verdict)) at heartbeat \($0.heartbeat)" } ?? "undecided").
      """,
      advice: advice)
  }

  @Test("Catch-up fails if a new server does not reply", .graded("Thesis §4.2.1"))
  func silent() {
    lab.inspect {
      let result = firstVerdict(within: 60) { catchUp, heartbeat in
        catchUp.receivedReply(from: 4, matchIndex: Index(UInt64(heartbeat / 10)), snapshotBytes: heartbeat, last: 10)
        if heartbeat < 10 { catchUp.receivedReply(from: 5, matchIndex: 0, snapshotBytes: heartbeat, last: 10) }
      }
      try expect(
        result, failsAt: 40, for: [5],
        "S4 keeps making progress, S5 stops before heartbeat 10, and `timeoutHeartbeats` is 20")

      let resultWithoutReplies = firstVerdict(within: 60) { _, _ in }
      try expect(
        resultWithoutReplies, failsAt: 20, for: [4, 5], "Neither S4 nor S5 ever replies, and `timeoutHeartbeats` is 20")
    }
  }

  @Test("Catch-up fails if a new server replies but makes no progress", .graded("Thesis §4.2.1"))
  func stuck() {
    lab.inspect {
      let result = firstVerdict(within: 60) { catchUp, heartbeat in
        catchUp.receivedReply(from: 4, matchIndex: 10, snapshotBytes: 0, last: 10)
        catchUp.receivedReply(from: 5, matchIndex: 3, snapshotBytes: 7, last: 10)
      }
      try expect(
        result, failsAt: 40, for: [5],
        "S4 has reached the goal, S5 keeps reporting index 3 and snapshot offset 7, and `timeoutHeartbeats` is 20")
    }
  }

  @Test("Both entries and snapshot bytes count as progress", .graded("Thesis §4.2.1"))
  func progress() {
    lab.inspect {
      let found = firstVerdict(within: 120) { catchUp, heartbeat in
        guard heartbeat % 19 == 0 else { return }
        let amount = heartbeat / 19
        let isSnapshot = amount < 4
        catchUp.receivedReply(
          from: 4, matchIndex: isSnapshot ? 0 : Index(UInt64(amount)), snapshotBytes: isSnapshot ? amount : 0,
          last: 10)
        catchUp.receivedReply(from: 5, matchIndex: 10, snapshotBytes: 0, last: 10)
      }
      try require(
        found == nil, .progress(.changesComplete),
        """
        S5 has reached the goal. S4 acknowledges snapshot bytes and then entries, once every 19 heartbeats, \
        and `timeoutHeartbeats` is 20. Expected catch-up to continue, but got the verdict \
        "\(describe(found?.verdict ?? .undecided))" at heartbeat \(found?.heartbeat ?? 0).
        """,
        advice: advice)

      // A restart sets a snapshot transfer back, and a lost disk sets the match index back.
      for isSnapshot in tracked([true, false]) {
        let restarted = firstVerdict(within: 100) { catchUp, heartbeat in
          let amount = heartbeat == 1 ? 9 : heartbeat / 15
          catchUp.receivedReply(
            from: 4, matchIndex: isSnapshot ? 0 : Index(UInt64(amount)), snapshotBytes: isSnapshot ? amount : 0,
            last: 10)
          catchUp.receivedReply(from: 5, matchIndex: 10, snapshotBytes: 0, last: 10)
        }
        try expect(
          restarted?.verdict ?? .undecided, .undecided,
          "S4 had to start over, and has advanced every 15 heartbeats since. `timeoutHeartbeats` is 20")
      }
    }
  }

  @Test("Another catch-up round starts if a round takes too long", .graded("Thesis §4.2.1"))
  func rounds() {
    lab.inspect {
      var catchUp = makeCatchUp()
      for _ in 1...3 { catchUp.heartbeatPassed() }
      _ = deliverReply(to: &catchUp, from: 4, matchIndex: 10, last: 20)
      try expect(
        deliverReply(to: &catchUp, from: 5, matchIndex: 10, last: 20), .undecided,
        "The first round took 150 ms, exactly the minimum election timeout, and the leader's log has grown to index 20")

      for _ in 1...2 { catchUp.heartbeatPassed() }
      _ = deliverReply(to: &catchUp, from: 5, matchIndex: 20, last: 25)
      try expect(
        deliverReply(to: &catchUp, from: 4, matchIndex: 19, last: 25), .undecided,
        "The leader's log ended at index 20 after a slow first round. S5 has reached index 20, and S4 index 19")
      try expect(
        deliverReply(to: &catchUp, from: 4, matchIndex: 20, last: 30), .ready,
        "S4 and S5 completed the second round in 100 ms")

      var fastCatchUp = makeCatchUp()
      for _ in 1...2 { fastCatchUp.heartbeatPassed() }
      _ = deliverReply(to: &fastCatchUp, from: 4, matchIndex: 10, last: 12)
      try expect(
        deliverReply(to: &fastCatchUp, from: 5, matchIndex: 10, last: 12), .ready,
        "S4 and S5 completed the first round in 100 ms")
    }
  }

  @Test("Catch-up fails if the last round also takes too long", .graded("Thesis §4.2.1"))
  func tooSlow() {
    lab.inspect {
      var catchUp = makeCatchUp()
      for round in tracked(1...10) {
        for _ in 1...3 { catchUp.heartbeatPassed() }
        let goal = Index(UInt64(10 * round))
        _ = deliverReply(to: &catchUp, from: 4, matchIndex: goal, last: goal)
        try expect(
          deliverReply(to: &catchUp, from: 5, matchIndex: goal, last: goal.advanced(by: 10)),
          round < 10 ? .undecided : .failed([4, 5]),
          "Rounds 1 to \(round), out of a maximum of 10, each took 150 ms, exactly the minimum election timeout")

        guard round < 10 else { break }
        var fastCatchUp = catchUp
        _ = deliverReply(to: &fastCatchUp, from: 4, matchIndex: goal.advanced(by: 10))
        try expect(
          deliverReply(to: &fastCatchUp, from: 5, matchIndex: goal.advanced(by: 10)), .ready,
          "Round \(round + 1), out of a maximum of 10, ended before its first heartbeat")
      }
    }
  }

  @Test("The result does not change once catch-up has succeeded or failed", .graded("Thesis §4.2.1"))
  func final() {
    lab.inspect {
      var failed = makeCatchUp()
      for _ in 1...20 { failed.heartbeatPassed() }
      checkSetup(
        failed.verdict == .failed([4, 5]),
        """
        Neither S4 nor S5 replied, and `timeoutHeartbeats` is 20. Expected the verdict "{S4, S5} failed" after 20 \
        calls to `heartbeatPassed`, but got "\(describe(failed.verdict))".
        """)
      for _ in 1...3 {
        for id in tracked([4, 5] as [ServerID]) { _ = deliverReply(to: &failed, from: id, matchIndex: 10) }
      }
      try expect(failed.verdict, .failed([4, 5]), "S4 and S5 reached the goal only after catch-up had failed")

      var ready = makeCatchUp()
      _ = deliverReply(to: &ready, from: 4, matchIndex: 10)
      _ = deliverReply(to: &ready, from: 5, matchIndex: 10)
      checkSetup(
        ready.verdict == .ready,
        """
        S4 and S5 reached the goal before the first heartbeat. Expected the verdict "ready" after `receivedReply`, but \
        got "\(describe(ready.verdict))".
        """)
      for _ in 1...60 { ready.heartbeatPassed() }
      try expect(ready.verdict, .ready, "S4 and S5 caught up, and then 60 heartbeats passed")
      try ExhaustiveChecks.catchUp()
    } whileOpen: {
      try ExhaustiveChecks.catchUp()
    }
  }
}
