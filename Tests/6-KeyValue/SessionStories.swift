import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests of sessions from the client's point of view. Most use a single server, which commits requests immediately.
/// `number:` is a client's request number, which a retry repeats.
@Suite("Sessions")
struct SessionStories {
  private let lifetime = Duration.seconds(1)

  /// Settings that allow at most three sessions, each with a lifetime of one second.
  private var settings: Settings {
    Settings(service: ServiceSettings(sessions: SessionLimits(lifetime: lifetime, count: 3)))
  }

  /// Checks, on a copy of the cluster, that a new session lasts long enough to execute a command.
  private func expectUsableSession(at leader: ServerID, in cluster: CheckedCluster<Submitted<StoreServer>>) throws {
    // The copy's events stay out of the trace.
    var copy = cluster.tracing(nil)
    // `end` stops a replay after a number of events, and applies only to the original.
    copy.end = nil
    let session = try copy.openSession(at: leader, by: 3)
    try copy.run(for: .milliseconds(100))
    let answer = try copy.answer(to: .get("a"), number: 2, in: session, of: leader, by: 3)
    try require(
      answer != .expired, .progress(.sessions),
      "Expected a new session to execute a command 100 ms after it was opened, but it had expired.")
  }

  @Test("Duplicate and outdated requests are not executed", .graded("thesis §6.3"))
  func numbers() {
    lab.examine(servers: 1) { cluster in
      let leader = try cluster.awaitLeader()
      let session = try cluster.openSession(at: leader)
      let swap = StoreCommand.compareAndSwap("a", nil, [1])
      for _ in 1...2 {
        try cluster.expect(.result(.swapped(true)), to: swap, number: 7, in: session, of: leader, .exactlyOnce)
      }

      try cluster.expect(.result(.done), to: .append("a", [2]), number: 9, in: session, of: leader, .exactlyOnce)
      try cluster.send(.append("a", [3]), number: 8, in: session, to: leader)
      try cluster.run(for: .milliseconds(20))

      let otherSession = try cluster.openSession(at: leader, number: 10)
      for (number, session) in [(11, session), (2, otherSession)] as [(UInt64, Request.Session)] {
        try cluster.expect(
          .result(.value([1, 2])), to: .get("a"), number: number, in: session, of: leader, .exactlyOnce)
      }
      try require(
        cluster.answers(to: 8).isEmpty, .convention(.exactlyOnce),
        "Expected no answer to request 8 after request 9 was executed, but got \(describe(cluster.answers(to: 8))).")
    }
  }

  @Test("A session expires when it has been idle for longer than its lifetime", .graded("thesis §6.3"))
  func expiry() {
    lab.examine(servers: 1, settings: settings) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.run(for: .milliseconds(2020))
      try expectUsableSession(at: leader, in: cluster)

      // C1 uses its session at intervals of exactly its lifetime, while C2 sends many requests.
      let busySession = try cluster.openSession(at: leader, by: 2)
      var lastUse = cluster.now
      let session = try cluster.openSession(at: leader)
      for number in 2...4 as ClosedRange<UInt64> {
        // Requests must not advance the log time, however many there are.
        for offset in 10...40 as ClosedRange<UInt64> {
          try cluster.send(.get("a"), number: 100 * number + offset, in: busySession, to: leader, by: 2)
        }
        try cluster.run(for: (lastUse + lifetime).duration(since: cluster.now))
        lastUse = cluster.now
        try cluster.expect(.result(.done), to: .put("a", [1]), number: number, in: session, of: leader, .sessions)
      }

      try cluster.run(for: lifetime + .milliseconds(100))
      try cluster.expect(.expired, to: .put("a", [2]), number: 5, in: session, of: leader, .sessions)
      let newSession = try cluster.openSession(at: leader, number: 6)
      try cluster.expect(.result(.value([1])), to: .get("a"), number: 7, in: newSession, of: leader, .sessions)
    }
  }

  @Test("The log time keeps advancing under a new leader", .graded("thesis §6.3"))
  func nextLeader() {
    lab.examine(servers: 3, settings: settings, link: .fifo) { cluster in
      let leader = try cluster.awaitLeader()
      try cluster.run(for: .seconds(5))
      try cluster.fire(.heartbeat, of: leader)
      let session = try cluster.openSession(at: leader)

      // The followers have the entry but do not know that it is committed.
      try cluster.crash(leader)
      cluster.drop(.appendEntries)
      _ = try cluster.run(until: { $0.leader != nil }, within: .seconds(3))
      guard let newLeader = cluster.leader else {
        throw Violation(.progress(.liveness), "Expected the two remaining servers to elect a leader, but they did not.")
      }

      try cluster.send(.open, number: 2, to: newLeader)
      try cluster.run(for: lifetime + .milliseconds(200))
      try cluster.expect(.expired, to: .put("a", [1]), number: 3, in: session, of: newLeader, .sessions)
    }
  }

  @Test("The least recently used session is evicted when there are too many", .graded("thesis §6.3"))
  func limit() {
    lab.examine(servers: 1, settings: settings) { cluster in
      let leader = try cluster.awaitLeader()
      var sessions: [Request.Session] = []
      for number in 1...3 as ClosedRange<UInt64> {
        sessions.append(try cluster.openSession(at: leader, number: number))
        try cluster.run(for: .milliseconds(100))
      }
      try expectUsableSession(at: leader, in: cluster)

      // Using the first session makes the second one the least recently used.
      try cluster.expect(.result(.done), to: .put("a", [1]), number: 4, in: sessions[0], of: leader, .sessions)
      try cluster.run(for: .milliseconds(100))
      sessions.append(try cluster.openSession(at: leader, number: 5))
      try cluster.expect(.expired, to: .put("a", [2]), number: 6, in: sessions[1], of: leader, .sessions)
      for session in [sessions[0], sessions[2], sessions[3]] {
        try cluster.expect(.result(.done), to: .put("a", [1]), number: 7, in: session, of: leader, .sessions)
      }

      // These sessions are all opened at the same time, so only the last three survive.
      let numbers = 10...18 as ClosedRange<UInt64>
      for number in numbers { try cluster.send(.open, number: number, to: leader) }
      try cluster.run(for: .milliseconds(20))
      for number in numbers {
        guard case .opened(let session)? = cluster.answers(to: number).first else {
          throw Violation(
            .progress(.sessions), "Expected all nine requests to open a session, but request \(number) did not.",
            advice: openingAdvice)
        }
        let expected: Response.Answer = number < 16 ? .expired : .result(.done)
        try cluster.expect(expected, to: .put("a", [1]), number: 20, in: session, of: leader, .sessions)
      }
    }
  }

  @Test("A server that replays the whole log at once reaches the same state", .graded("thesis §6.3"))
  func wholeLog() {
    lab.examine(servers: 1, settings: settings, covering: .restart) { cluster in
      let leader = try cluster.awaitLeader()
      let first = try cluster.openSession(at: leader, number: 1)
      try cluster.run(for: .milliseconds(500))
      let second = try cluster.openSession(at: leader, number: 2)
      let third = try cluster.openSession(at: leader, number: 3)
      try cluster.run(for: .milliseconds(300))

      // The first session is used just before a fourth is opened, so the second is evicted.
      try cluster.send(.append("a", [1]), number: 4, in: first, to: leader)
      let fourth = try cluster.openSession(at: leader, number: 5)
      try cluster.run(for: .milliseconds(100))
      for client in [1, 2] as [ClientID] {
        try cluster.send(.append("a", [2]), number: 6, in: third, to: leader, by: client)
      }
      try cluster.run(for: .milliseconds(550))
      // The third session was opened more than a second ago, but has been used since.
      try cluster.send(.append("b", [3]), number: 7, in: fourth, to: leader)
      try cluster.send(.get("a"), number: 8, in: first, to: leader)
      try cluster.run(for: .milliseconds(20))

      try cluster.restart(leader)
      try cluster.awaitLeader()
      let steps: [(StoreCommand, UInt64, in: Request.Session, Response.Answer)] = [
        // Each result depends only on sessions that the earlier lines have checked.
        (.get("a"), 9, in: second, .expired), (.append("b", [3]), 7, in: fourth, .result(.done)),
        (.get("b"), 9, in: third, .result(.value([3]))), (.get("a"), 8, in: first, .result(.value([1, 2]))),
        (.get("a"), 9, in: first, .result(.value([1, 2]))),
      ]
      for (command, number, session, answer) in steps {
        try cluster.expect(answer, to: command, number: number, in: session, of: leader, .exactlyOnce)
      }
    }
  }

  @Test("A server restored from a snapshot expires sessions at the right time", .graded("§7, thesis §6.3"))
  func snapshot() {
    lab.examine(servers: 1, settings: settings, covering: .restart) { cluster in
      let leader = try cluster.awaitLeader()
      let oldestSession = try cluster.openSession(at: leader, number: 1)
      try cluster.run(for: .milliseconds(600))
      let usedSession = try cluster.openSession(at: leader, number: 2)
      let unusedSession = try cluster.openSession(at: leader, number: 3)
      let swap = StoreCommand.compareAndSwap("a", nil, [1])
      try cluster.expect(.result(.swapped(true)), to: swap, number: 4, in: usedSession, of: leader, .serviceSnapshot)

      try cluster.compact(leader)
      try cluster.restart(leader)
      try cluster.awaitLeader()
      try cluster.expect(.result(.swapped(true)), to: swap, number: 4, in: usedSession, of: leader, .serviceSnapshot)
      try cluster.expect(
        .result(.value([1])), to: .get("a"), number: 5, in: unusedSession, of: leader, .serviceSnapshot)

      // The oldest session has now been idle for over a second, although the restart was more recent than that.
      try cluster.run(for: .milliseconds(600))
      try cluster.expect(.expired, to: .put("a", [2]), number: 6, in: oldestSession, of: leader, .sessions)
    }
  }
}
