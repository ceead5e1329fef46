import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests that a leader that leaves the voters stops accepting commands, so that its successor has the whole log and is
/// elected immediately. Only the guided form is required to do that.
@Suite("Handovers under load")
struct Handovers {
  /// A small window, so that the followers' logs differ in length under load.
  private static func settings(_ method: MembershipSettings.Method) -> Settings {
    Settings(replication: ReplicationSettings(window: 2), membership: MembershipSettings(method: method))
  }

  @Test(
    "A busy leader that leaves the voters is succeeded without an election timeout", .graded("Thesis §4.2.2"),
    arguments: [3, 5], [MembershipSettings.Method.jointConsensus, .singleServer])
  func busy(servers: Int, method: MembershipSettings.Method) {
    lab.examine(servers: servers + 2, voters: ServerSet(first: servers), seeds: 3, settings: Self.settings(method)) {
      cluster in
      let leader = try cluster.awaitReadyLeader()
      let spareServers = cluster.servers.subtracting(ServerSet(first: servers))
      let replacements: [MembershipChange] = method == .jointConsensus ? [.replace(with: spareServers)] : []
      try cluster.proposeSteadily(to: leader, milliseconds: 60)

      for change in [.remove(leader), .setLearners([leader])] + replacements {
        try cluster.runOnCopy { cluster in
          let term = cluster.term(leader)
          try cluster.change(change, at: leader)
          try cluster.proposeSteadily(to: leader, milliseconds: 1000)
          _ = try cluster.run(until: { $0.leader != nil }, within: .milliseconds(30))
          try require(
            cluster.leader.map(cluster.term) == term.next, .convention(.leadershipTransfer),
            """
            \(leader) was asked to \(change) under load. Expected a leader of term \(term.next) within 30 ms after it \
            stepped down, but the state is: \(cluster.summary(of: cluster.running)).
            """)
        }
      }
    }
  }

  @Test("A leader accepts commands again if its removal is not committed in time", .graded("Thesis §3.10"))
  func stalled() {
    lab.examine(servers: 3, settings: Self.settings(.singleServer), link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try cluster.change(.remove(1), at: 1)
      try cluster.expectProposal(isAccepted: false, "S1 has just appended its own removal")

      // S3 gets no entries, so the removal cannot be committed. It answers heartbeats, so S1 keeps its quorum.
      let end = cluster.now + electionTimeout
      repeat {
        for envelope in cluster.inFlight(.appendEntries) where envelope.receiver == 3 {
          guard case .appendEntries(let request) = envelope.message, !request.entries.isEmpty else { continue }
          cluster.world { $0.drop(envelope) }
        }
      } while try cluster.step(until: end) != nil
      try cluster.expectProposal(
        isAccepted: true, "S3 has received no entries for \(electionTimeout) since S1's removal")

      _ = try cluster.run(until: { !$0.leads(1) }, within: .seconds(1))
      try cluster.commit(command("end"), by: [2, 3])
    }
  }

  @Test("A leader that is elected with its removal in its log postpones commands from the start", .graded("§6"))
  func inherited() {
    lab.examine(servers: 3, settings: Self.settings(.singleServer), link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try cluster.change(.remove(1), at: 1)
      cluster.dropAll()
      for id in cluster.servers { try cluster.restart(id) }

      try cluster.elect(1, with: [2, 3])
      try cluster.expectProposal(isAccepted: false, "S1 was reelected before its removal was committed")

      try cluster.run(for: .milliseconds(30))
      try cluster.expectLeader(2, in: 3, .convention(.leadershipTransfer), "S1 had 30 ms to hand over")
    }
  }

  @Test("A leader that remains a voter accepts commands throughout a change", .graded("§6"), .ungraded)
  func stays() {
    lab.examine(servers: 4, voters: [1, 2, 3], link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.run(for: .milliseconds(100))
      try cluster.change(.replace(with: [1, 4]), at: 1)
      while cluster.committedConfiguration != voters([1, 4]), cluster.now < .start + .seconds(1) {
        try cluster.expectProposal(isAccepted: true, "S1 is replacing its followers")
        try cluster.run(for: .milliseconds(1))
      }
      _ = try cluster.reached(cluster.committedConfiguration == voters([1, 4]), "the change to be committed")
    }
  }
}

extension Cluster {
  /// Proposes a command every millisecond, until `leader` steps down or this many milliseconds have passed.
  fileprivate mutating func proposeSteadily(to leader: ServerID, milliseconds: Int) throws {
    for number in 1...milliseconds where leads(leader) {
      try propose(command(number), to: leader)
      try run(for: .milliseconds(1))
    }
  }

  /// Proposes a command to S1, and checks that it is either accepted or postponed because of the handover.
  fileprivate mutating func expectProposal(isAccepted: Bool, _ context: String) throws {
    let answer = try propose(command("x"), to: 1)
    let isExpected =
      switch answer {
      case .accepted?: isAccepted
      case .postponed(.leadershipTransfer)?: !isAccepted
      default: false
      }
    try require(
      isExpected, .convention(.leadershipTransfer),
      """
      \(context). Expected S1 to \(isAccepted ? "accept" : "postpone") a command, but got the answer \
      "\(answer?.description ?? "nothing")".
      """)
  }
}
