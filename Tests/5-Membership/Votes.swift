import Checkers
import LabSuite
import LogReplication
import Membership
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Tests elections and commits under joint configurations, and between servers whose configurations differ (§6).
@Suite("Votes")
struct Votes {
  @Test("Winning an election under C_old,new requires majorities of both C_old and C_new", .graded("§6"))
  func elections() { scenarios.jointElection() }

  /// `side` is 1 to cut the leader off from a majority of C_old, and 2 for C_new.
  @Test(
    "Committing an entry under C_old,new requires majorities of both C_old and C_new", .graded("§6"), arguments: [1, 2])
  func commitment(side: Int) { scenarios.jointCommit(side: side) }

  @Test(
    "A server with an older configuration votes for a candidate with a newer one",
    .graded("§6, thesis §4.2.2"))
  func different() {
    lab.examine(servers: 3, voters: [1], link: .fifo, covering: .committedConfiguration) { cluster in
      try cluster.awaitReadyLeader()
      try cluster.beginChange(.add(2), at: 1)
      // Only S1 has the configuration that includes S2, and it needs S2's vote.
      _ = try cluster.run(until: { $0.configuration(1).voters.contains(2) }, within: .seconds(1))
      cluster.dropAll()
      try cluster.conventions.require(
        cluster.configuration(2) == voters([1]), .convention(.latestConfiguration),
        """
        S2 is being added to {S1}. Expected it to have learned the configuration {S1} while catching up, but its \
        configuration is \(cluster.configuration(2)).
        """)

      try cluster.restart(1)
      try cluster.run(for: .seconds(1))
      try cluster.expectWorkingCluster(voters: [1, 2])
    }
  }

  @Test("Only an eligible server starts an election when its timer expires", .graded("Thesis §4.2.2"))
  func electionTimer() {
    lab.examineAlone {
      try expectOnlyEligibleServersStartElections()
      try expectSoleVoterHandlesTimers()
    }
  }

  /// The voters of any uncommitted configuration may start an election. S4 is in neither of them.
  private func expectOnlyEligibleServersStartElections() throws {
    let log = [Entry(term: 1, .configuration(voters([2, 3]))), Entry(term: 1, .configuration(voters([1, 2])))]
    for (id, isEligible) in [(1, true), (2, true), (3, true), (4, false)] as [(ServerID, Bool)] {
      let disk = DiskImage(savedState: PersistentState(term: 1, entries: log))
      var server = try lab.start(id, in: .none, from: disk).server
      let initialTerm = server.status.term
      let effects = server.timerFired(.election)
      // A server with lab 7's PreVote starts an election without incrementing its term.
      let sendsPreVote = effects.contains { if case .send(.preVote, _) = $0 { true } else { false } }
      let startsElection = sendsPreVote || server.status.term > initialTerm
      try require(
        startsElection == isEligible, .convention(.candidacy),
        """
        \(id)'s log contains the uncommitted configurations {S2, S3} and {S1, S2}. Expected it \
        \(isEligible ? "to start an" : "not to start an") election when its election timer expires, but it is \
        \(server.status.role) in term \(server.status.term).
        """)
    }
  }

  /// A sole voter restarts its heartbeat timer, and elects itself again after it has been deposed.
  private func expectSoleVoterHandlesTimers() throws {
    let disk = DiskImage(
      savedState: PersistentState(term: 1, entries: [Entry(term: 1, .configuration(voters([1])))]))
    var server = try lab.startSoleVoter(in: .none, from: disk)
    let heartbeatEffects = server.timerFired(.heartbeat)
    let restartsTimer = heartbeatEffects.contains { if case .arm(.heartbeat, _) = $0 { true } else { false } }
    try require(
      restartsTimer, .progress(.stability),
      "Expected S1, the leader, to restart its heartbeat timer when it expired, but it did not.",
      advice: "Restart the heartbeat timer even if there are no followers.")

    _ = server.receive(.requestVoteReply(RequestVote.Reply(term: 9, granted: false)), from: 2)
    _ = server.timerFired(.election)
    // A leader that appends no no-op needs a command before it can commit in its term.
    if server.status.last.term != server.status.term { _ = server.propose(command("first")) }
    try require(
      server.status.isLeader && server.status.commitIndex == server.status.last.index, .progress(.replication),
      """
      S1, the only voter, was deposed, and then its election timer expired. Expected it to become leader and commit \
      its whole log, but it is \(server.status.role) with commit index \(server.status.commitIndex) and last entry \
      \(server.status.last).
      """,
      advice: "A sole voter receives no replies, so it must become leader and commit as soon as its timer expires.")
  }

  @Test("A server that is not in its own configuration still votes", .graded("Thesis §4.2.2"))
  func outside() { scenarios.voterOutsideConfiguration() }

  @Test("A server can vote for a candidate that is not in its configuration", .graded("§6; thesis §4.2.2"))
  func foreignCandidate() { scenarios.foreignCandidate() }

  /// `story` is the number of the partition: it selects the element of `sides` that is cut off from the other servers.
  @Test(
    "A change tolerates a partition at any point, within or between C_old and C_new", .graded("§6"),
    arguments: [1, 2, 3, 4])
  func partitions(story: Int) {
    let sides: [ServerSet] = [[1, 2], [1, 4], [1, 2, 3], [3]]
    lab.examine(servers: 5, voters: [1, 2, 3], covering: .partition) { cluster in
      try cluster.run(for: .milliseconds(400))
      for delay in 0..<30 {
        var copy = cluster
        let leader = try copy.awaitReadyLeader()
        try copy.beginChange(.replace(with: [3, 4, 5]), at: leader)
        try copy.run(for: .milliseconds(Int64(delay) * 2))

        let side = sides[story - 1]
        copy.partition(side, from: copy.servers.subtracting(side))
        for id in copy.running where copy.leads(id) { try copy.propose(command("\(id)"), to: id) }
        try copy.run(for: .seconds(1))
        for id in copy.running where copy.leads(id) { try copy.propose(command("\(id)"), to: id) }
        try copy.run(for: .seconds(1))

        copy.reconnect()
        try copy.run(for: .seconds(1))
        if copy.committedConfiguration != voters([3, 4, 5]) {
          try copy.commitChange(.replace(with: [3, 4, 5]), expectingVoters: [3, 4, 5])
        }
        try copy.run(for: .milliseconds(500))
        try copy.expectWorkingCluster(voters: [3, 4, 5])
        cluster.simulation.world.coverage = copy.coverage
      }
    }
  }
}
