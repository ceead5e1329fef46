import Checkers
import LabSuite
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite. The
/// scenarios are in the module `SafetyScenarios`, which all labs share.
@Suite("Safety")
struct Safety {
  private let scenarios = Scenarios(lab.checkingOnlySafety)

  @Test("Lab 1's elections are still safe", .graded("§5.2"))
  func elections() { scenarios.inheritedElections() }

  @Test("Lab 2's replication is still safe", .graded("§5.3, §5.4"))
  func replication() { scenarios.inheritedReplication() }

  @Test("Lab 4's snapshots are still safe", .graded("§7"))
  func snapshots() { scenarios.inheritedSnapshots() }

  @Test("Lab 5's membership changes are still safe", .graded("§6"))
  func membership() { scenarios.inheritedMembership() }

  @Test("Votes are granted and majorities are counted correctly in every case", .graded("§5.2, §5.4"))
  func quorums() {
    scenarios.everyCandidate()
    scenarios.everyClusterSize()
    // The leader has created, received or recovered the entries of an earlier term.
    scenarios.everyOriginOfOldEntries()
    scenarios.everyStageOfChange()
    for voters: ServerSet in [[1, 2, 3], [1, 2, 3, 4, 5]] {
      scenarios.everyQuorum(of: voters, during: .setLearners([4, 5]))
    }
    scenarios.everyQuorum(of: [1, 2, 3], during: .setLearners([4, 5]), .setLearners([2, 3, 4, 5]))
  }

  @Test("A follower handles every snapshot and request safely, early or late", .graded("§7, Figure 13"))
  func followers() {
    scenarios.everyLateRequestAfterCompaction()
    // These transfers are of snapshots, and a repair replaces a follower's conflicting entries.
    scenarios.everyInterruptedTransferOrChange()
    scenarios.everyDelayedRepairReply()
  }

  @Test("Any change can be requested at any time", .graded("§6, thesis §4.1"))
  func changes() {
    for learners: ServerSet in [[], [4, 5]] {
      scenarios.everyChange(also: [.setLearners([4]), .setLearners([1]), .setLearners([2, 3])], learners: learners)
    }
  }

  @Test("State that was created, received or recovered is safe to use in every role", .graded("§7"))
  func origins() { scenarios.everyOriginOfConfiguration() }

  @Test("Any message can arrive late, twice, after a restart or after a reelection", .graded("§5.1"))
  func oldMessages() {
    scenarios.everyLateAcknowledgmentAfterCompaction()
    scenarios.oldMessages { cluster in
      // Also check, after every event, the rules on which lab 8's leases depend.
      cluster.auditors.append(LeaseRules())
    } work: { replay, cluster in
      // `replay` drives the cluster, and also delivers delayed and duplicate copies of its messages.
      try replay.sendSnapshot(in: &cluster)
      try replay.removeAndAdd(in: &cluster)
      try cluster.transferLeadership(to: 2, at: 1)
      try replay.run(&cluster, for: electionTimeout + .milliseconds(10))
    }
  }

  @Test("A follower keeps the promise on which lab 8's leases depend", .graded("Thesis §6.4.1"))
  func stickiness() {
    // The promise is to ignore candidates for the minimum election timeout after acknowledging a request.
    scenarios.everyAcknowledgment()
  }

  @Test("No request or failed transfer lets a server bypass lab 8's leases", .graded("Thesis §3.10, §6.4.1"))
  func transfers() {
    typealias Action = (inout Cluster) throws -> Void
    let transfers: [Action] = [2, 3, 4, nil].map { target in { try $0.transferLeadership(to: target, at: 1) } }
    let changes: [Action] = [MembershipChange.add(4), .remove(1), .remove(3)].map { change in
      { try $0.change(change, at: 1) }
    }
    let requests = transfers + changes

    scenarios.lab.examine(servers: 4, voters: [1, 2, 3], link: .fifo) { cluster in
      cluster.auditors.append(LeaseRules())
      try cluster.startTerm(of: 1, with: [2])
      try cluster.commitLog(of: 1, with: [2, 3])
      // S4 becomes a learner, and S3 lacks that entry.
      try cluster.beginChange(.setLearners([4]), at: 1)
      try cluster.commitLog(of: 1, with: [2, 4])
      cluster.dropAll()

      // Try every pair of actions. `checkSafetyOnCopy` runs each on a copy of the cluster, where the auditors check it.
      for firstRequest in requests {
        try cluster.checkSafetyOnCopy { cluster in
          try firstRequest(&cluster)
          for nextAction in requests + [dropVotes, reelectLeader] { try cluster.checkSafetyOnCopy(nextAction) }
        }
      }
    }
    examineLateTimeoutNow()
  }

  /// S2 gets TimeoutNow while only it has S1's last entry, or after S1 has given up and committed more without it.
  private func examineLateTimeoutNow() {
    scenarios.lab.examine(servers: 5, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2, 3])
      try cluster.commitLog(of: 1, with: [2, 3, 4, 5])
      try cluster.accept(command("a"), by: 1)
      try cluster.transferLeadership(to: 2, at: 1)
      try cluster.replicate(from: 1, to: [2], expecting: "a TimeoutNow") { !$0.inFlight(.timeoutNow).isEmpty }
      let request = try cluster.intercept(.timeoutNow, from: 1, to: 2)

      try cluster.checkSafetyOnCopy { try $0.deliver(request) }

      try cluster.fire(Timer("transfer"), of: 1)
      try cluster.accept(command("b"), by: 1)
      try cluster.commitLog(of: 1, with: [3, 4, 5])
      cluster.dropAll()
      try cluster.deliver(request)
      try cluster.deliverMessages(within: cluster.servers)
    }
  }

  /// Drops all votes, so that the target of a transfer has to start another election.
  private func dropVotes(in cluster: inout Cluster) throws {
    let end = cluster.now + electionTimeout * 2
    while let step = try cluster.step(until: end) {
      if step.vote != nil { cluster.drop(.requestVoteReply) }
    }
  }

  /// Elects S1 again before its request has had any effect on the others.
  private func reelectLeader(in cluster: inout Cluster) throws {
    cluster.dropAll()
    try cluster.depose(1)
    guard try cluster.attemptElections(of: 1, with: [2, 3]) else { return }
    try cluster.run(for: .milliseconds(60))
  }

  @Test("A forced configuration never takes the position of another entry", .graded("§5.3"))
  func resets() { lab.inspectTermOfReset() }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { lab.attack([5: 16, 4: 8, 3: 4], checking: [LeaseRules()]) }
}
