import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Scenarios with learners. Only the guided form has to support them, because lesson 7 reuses its components.
extension NewServers {
  /// Runs the scenarios below. In each, the servers that are not initial voters start as learners.
  func examineLearners() {
    examineQuorumsExcludeLearners()
    examineLearnerAfterFailedPromotion()
    examineLearnersUnderRandomFaults()
  }

  /// In every partition, the leader commits exactly if its side has a quorum of voters, whichever learners it has.
  private func examineQuorumsExcludeLearners() {
    durableLab.startingWithLearners.examine(servers: 5, voters: [1, 2, 3], link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      let changes: [MembershipChange] = [.add(4), .remove(3), .replace(with: [1, 4])]
      try cluster.inEveryPartition(around: 1, alsoDuring: changes) { cluster, side in
        let position = try cluster.accept(command("x"), by: 1)
        try cluster.run(for: .milliseconds(140))
        try require(
          (cluster.commitIndex(1) >= position.index) == side.isQuorum,
          side.isQuorum ? .progress(.replication) : .safety(.learners),
          """
          \(side). Expected it \(side.isQuorum ? "" : "not ")to commit the entry at \(position), but its commit index \
          is \(cluster.commitIndex(1)).
          """)
      }
    }
  }

  /// S5 is down while the leader tries to make it a voter. It must still be a learner after it installs a snapshot.
  private func examineLearnerAfterFailedPromotion() {
    durableLab.startingWithLearners.examine(servers: 5, voters: [1, 2, 3], settings: compacting, link: .fifo) {
      cluster in
      try cluster.crash(5)
      let leader = try cluster.awaitReadyLeader()
      try cluster.beginChange(.add(5), at: leader)
      for number in 1...20 { try cluster.commit(command(number), by: [1, 2, 3, 4]) }
      try cluster.run(for: .seconds(2))
      try cluster.start(5)
      try cluster.run(for: .seconds(1))

      // On a copy of the cluster, `resetPeers` makes the learner S4 the only voter.
      try cluster.runOnCopy { cluster in
        // A server from lab 7 refuses a reset while it has a leader.
        guard try cluster.resetPeers(to: [4], at: 4) != .refused(.leaderIsAlive) else { return }
        try cluster.expect(
          4, hasConfiguration: voters([4]), "resetPeers was called on S4", else: .convention(.learners))
      }

      for id in cluster.servers {
        try cluster.expect(
          id, hasConfiguration: cluster.simulation.configuration,
          "The learner S5 was down while it was to be promoted, and has since received a snapshot",
          else: .convention(.learners))
      }
    }
  }

  /// Random commands, compactions and membership changes run under random faults. The enforced conventions include the
  /// order of configurations (`.succession`) and who may start elections (`.candidacy`).
  private func examineLearnersUnderRandomFaults() {
    let harness = durableLab.startingWithLearners.enforcing(.changesComplete, .succession, .candidacy, .learners)
    // Eight seeds are too few to cover every pair of a feature and a situation.
    harness.alwaysRunning(seeds: 4).examineMix(servers: 5, seeds: 8, coversPairs: false) { cluster in
      try cluster.run(for: .seconds(3), mixing: [.propose, .compact, .change])
      try cluster.healAndAwaitStability()
    }
  }
}
