import AuditRules
import Availability
import Checkers
import KeyValue
import LabSuite
import Reads
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
@Suite("Safety")
struct Safety {
  private let scenarios = Scenarios(lab.checkingOnlySafety)

  @Test("Lab 1's elections are still safe", .graded("§5.2"))
  func elections() { scenarios.inheritedElections() }

  @Test("Lab 2's replication is still safe", .graded("§5.3, §5.4"))
  func replication() { scenarios.inheritedReplication() }

  @Test("A pause between any two of a leader's effects does not extend its lease", .graded("Thesis §6.4.1"))
  func pauses() {
    // A heartbeat, a read, and a request to open a session.
    let events: [(inout Cluster) throws -> Void] = [
      { try $0.fire(.heartbeat, of: 1) }, { try $0.sendRead(number: 1, at: 1) },
      { try $0.send(Request(number: 1, .open), from: ClientID(8), to: 1) },
    ]
    scenarios.lab.examine(servers: 3, settings: withLeases, link: .fifo) { cluster in
      try cluster.fire(.election, of: 1)
      // The leader's first heartbeats may take another path than later ones, and each lease may have its own timer.
      try pauseAfterEachEffect(count: 24, in: &cluster) { _ in }
      for _ in 1...3 {
        try cluster.run(for: .milliseconds(80))
        for event in events { try pauseAfterEachEffect(count: 8, in: &cluster, event) }
      }
    }
  }

  /// For each of S1's next `count` effects, pauses S1 after that effect on a copy of the cluster. The pause outlasts
  /// the followers' promises to ignore candidates, and only their replies reach S1.
  private func pauseAfterEachEffect(
    count: Int, in cluster: inout Cluster, _ event: (inout Cluster) throws -> Void
  ) throws {
    let pause = withLeases.election.minimumTimeout + .milliseconds(5)
    for effectCount in 1...count {
      try cluster.checkSafetyOnCopy { cluster in
        cluster.world { $0.pause(1, afterEffects: effectCount, for: pause) }
        try event(&cluster)
        guard try cluster.run(until: { !$0.isResponsive(1) }, within: .milliseconds(15)) else { return }
        try cluster.run(for: .milliseconds(5))
        cluster.isolate(1)
        try cluster.run(for: pause)

        try require(
          try !cluster.sendRead(number: 2, at: 1).served.contains(2), .safety(.lease),
          """
          S1 paused for \(pause) between two of its effects, and has reached no follower since. Expected its lease to \
          be over, because the followers may have elected another leader, but it served a read.
          """, advice: "Arm the lease's timer before the effects that send the heartbeats.")
      }
    }
  }

  @Test("Any message can arrive late, twice, after a restart or after a reelection", .graded("§5.1"))
  func oldMessages() {
    scenarios.oldMessages(prepare: startAudit) { replay, cluster in
      // `replay` delivers copies of earlier messages again. The event count serves as a unique request number.
      for id: ServerID in [1, 2, 1, 2] {
        try cluster.sendRead(number: UInt64(cluster.coverage.events), at: id)
        try replay.replay(at: id, in: &cluster)
        try replay.run(&cluster, for: .milliseconds(10))
      }
    }
  }

  @Test("A restarted server keeps its promise, whatever it has saved and then receives", .graded("Thesis §6.4.1"))
  func restarts() {
    // The promise is to ignore candidates for the minimum election timeout after acknowledging a heartbeat.
    // The leader may use leases even if the restarted server's own settings do not.
    for (joins, settings) in [(false, withLeases), (true, Settings())] {
      scenarios.everyAcknowledgment(restarts: true, joins: joins, settings: settings) { _ in
        var cluster = Cluster(of: 3, settings: withLeases, seed: 1)
        cluster.conventions = lab.conventions
        return try cluster.usesLeases()
      }
    }
  }

  @Test("A waiting read is not released by a new term, or by the replies to an earlier read", .graded("Thesis §6.4"))
  func overlappingReads() {
    scenarios.lab.examine(servers: 3, link: .fifo) { try readWithSameNumber(in: &$0) }
    examineWithLeader(servers: 3) { cluster in
      // Every 2 ms during read 1, try each disturbance. `checkSafetyOnCopy` runs it on a copy, where the auditors check
      // it.
      for firstServer: ServerID in [1, 2] {
        try cluster.checkSafetyOnCopy { cluster in
          try cluster.sendRead(number: 1, at: firstServer)
          for _ in 1...5 {
            for secondServer: ServerID in [1, 2] {
              try cluster.checkSafetyOnCopy { try readAgain(at: secondServer, after: firstServer, in: &$0) }
            }
            try cluster.checkSafetyOnCopy { try $0.depose(1) }
            try cluster.checkSafetyOnCopy { try $0.campaign(2) }
            try cluster.run(for: .milliseconds(2))
          }
        }
      }
    }
  }

  /// Delays a follower's read index until a write has completed and another client's read has the same number.
  private func readWithSameNumber(in cluster: inout Cluster) throws {
    let leader = try cluster.writeOldValueAndAwaitLeader()
    let follower = ServerID(leader.number % 3 + 1)
    try cluster.run(for: .milliseconds(100))
    try cluster.sendRead(number: 1, at: follower)
    guard try cluster.run(until: { !$0.inFlight(.readIndexReply).isEmpty }, within: .milliseconds(100)) else { return }
    let reply = try cluster.intercept(.readIndexReply, from: leader, to: follower)

    cluster.isolate(follower)
    try cluster.write("new")
    try cluster.send(
      Request(number: 1, .command(get, in: .zero), consistency: .linearizable), from: ClientID(8), to: follower)
    try cluster.deliver(reply)
    try cluster.run(for: .milliseconds(10))
    try cluster.expectLinearizable()
  }

  /// Delays the messages of read 1, commits an entry without S2, starts more reads, and delivers those messages twice.
  private func readAgain(at id: ServerID, after firstServer: ServerID, in cluster: inout Cluster) throws {
    let delayedMessages = cluster.simulation.world.inFlight
    cluster.dropAll()
    try cluster.append("new", at: 1)
    try cluster.commitLog(of: 1, with: [3])
    cluster.drop(.appendEntries)

    try cluster.sendRead(number: 2, at: id)
    try cluster.send(
      Request(number: 1, .command(get, in: .zero), consistency: .linearizable), from: ClientID(8), to: id)
    for _ in 1...2 {
      for envelope in delayedMessages { try cluster.deliver(envelope) }
      try cluster.sendRead(number: 1, at: firstServer)
    }
    try cluster.deliverMessages(within: cluster.servers)
  }

  @Test("A follower that restores a snapshot keeps waiting for the rest of its read index", .graded("Thesis §6.4"))
  func readDuringSnapshot() {
    examineWithLeader(servers: 3) { cluster in
      for number in 1...2 {
        try cluster.append("c\(number)", at: 1)
        try cluster.commitLog(of: 1, with: [3])
        if number == 1 { try cluster.compact(1) }
      }

      cluster.dropAll()
      try cluster.sendRead(number: 1, at: 2)
      try cluster.run(for: .milliseconds(100))
    }
  }

  @Test("A read is safe after any two transfers or changes, accepted or not", .graded("Thesis §6.4, §6.4.1"))
  func adminRequests() {
    typealias Action = (inout Cluster) throws -> Void
    let transfers: [Action] = [1, 2, nil].map { target in { try $0.transferLeadership(to: target, at: 1) } }
    let removals: [Action] = [1, 2].map { id in { try $0.change(.remove(id), at: 1) } }
    let requests = transfers + removals

    for mode in [ReadSettings.Mode.readIndex, .lease] {
      let settings = Settings(membership: MembershipSettings(method: .singleServer), reads: ReadSettings(mode: mode))
      examineWithLeader(servers: 2, settings) { cluster in
        for firstRequest in requests {
          for secondRequest in requests {
            try cluster.checkSafetyOnCopy { cluster in
              try firstRequest(&cluster)
              try secondRequest(&cluster)
              try cluster.sendRead(number: 1, at: 1)
            }
          }
        }
      }
    }
  }

  /// Runs a scenario in which S1 is a ready leader. After every event, auditors check that a quorum or a lease
  /// justifies each read.
  private func examineWithLeader(
    servers: Int, _ settings: Settings = Settings(), _ scenario: @escaping (inout Cluster) throws -> Void
  ) {
    scenarios.lab.examine(servers: servers, settings: settings, link: .fifo) { cluster in
      startAudit(&cluster)
      try cluster.fire(.election, of: 1)
      try cluster.run(for: .milliseconds(70))
      try require(cluster.leads(1), .progress(.liveness), "Expected S1 to win the first election, but it did not.")
      try scenario(&cluster)
    }
  }

  private func startAudit(_ cluster: inout Cluster) { cluster.startAudit([.service, .availability, .reads]) }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { lab.auditing([.service, .reads]).attack([3: 16, 5: 4, 2: 4]) }
}
