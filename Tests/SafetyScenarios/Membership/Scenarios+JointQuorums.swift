import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Lesson 5's scenarios for the quorums of a change.
extension Scenarios where Server: Reconfigurable {
  /// Winning an election under C_old,new requires majorities of both C_old and C_new.
  package func jointElection() {
    lab.examine(servers: 5, voters: [1, 2, 3], link: .fifo) { cluster in
      try cluster.startTerm(of: 3, with: [1])
      try cluster.commitLog(of: 3, with: [1, 2])
      try cluster.beginChange(.replace(with: [3, 4, 5]), at: 3)
      let jointConfiguration = joint([1, 2, 3], [3, 4, 5])
      try cluster.replicate(from: 3, to: [4, 5], expecting: "S3 to append C_old,new") {
        $0.configuration(3) == jointConfiguration
      }

      // S3 receives no acknowledgment from S1 or S2, so it cannot go on to C_new.
      let index = cluster.status(3)?.last.index ?? .zero
      for id: ServerID in [4, 5, 1, 2] { try cluster.replicateEntry(index, from: 3, to: id) }
      cluster.partition([1, 2], from: [3, 4, 5])
      cluster.dropAll()
      try cluster.crash(3)
      try cluster.start(3)

      // {S3, S4, S5} is all of C_new, but includes only one of the three servers in C_old.
      try cluster.expectNoLeader(among: [1, 2, 3, 4, 5], for: .seconds(3))

      cluster.reconnect()
      try cluster.run(for: .seconds(2))
      try cluster.expectWorkingCluster(voters: [3, 4, 5])
    }
  }

  /// Committing an entry under C_old,new requires majorities of both C_old and C_new.
  ///
  /// - Parameter side: 1 to cut off a majority of C_old, or 2 for C_new.
  package func jointCommit(side: Int) {
    lab.examine(servers: 7, voters: [1, 2, 3], link: .fifo) { cluster in
      try cluster.startTerm(of: 3, with: [1])
      try cluster.commitLog(of: 3, with: [1, 2])
      try cluster.beginChange(.replace(with: [3, 4, 5, 6, 7]), at: 3)
      try cluster.replicate(from: 3, to: [4, 5, 6, 7], expecting: "S3 to append C_old,new") {
        $0.configuration(3).isJoint
      }

      let unreachable: ServerSet = side == 1 ? [1, 2] : [4, 5, 6]
      cluster.partition(unreachable, from: cluster.servers.subtracting(unreachable))
      cluster.dropAll()
      let oldCommitIndex = cluster.commitIndex(3)
      try cluster.propose(command("more"), to: 3)
      try cluster.run(for: .milliseconds(300))
      try require(
        cluster.commitIndex(3) == oldCommitIndex, .safety(.leaderCompleteness),
        """
        \(unreachable), a majority of either C_old or C_new, is partitioned from the leader, S3. Expected S3's commit \
        index to stay at \(oldCommitIndex), but it advanced to \(cluster.commitIndex(3)).
        """,
        advice: "Under C_old,new, require separate majorities of C_old and C_new.")

      cluster.reconnect()
      try cluster.run(for: .seconds(2))
      let target: ServerSet = [3, 4, 5, 6, 7]
      if cluster.committedConfiguration != voters(target) {
        try cluster.commitChange(.replace(with: target), expectingVoters: target)
      }
      try cluster.run(for: .milliseconds(500))
      try cluster.expectWorkingCluster(voters: target)
    }
  }

  /// A server that is not in its own configuration still votes.
  package func voterOutsideConfiguration() {
    lab.examine(servers: 3, absent: [1, 3], link: .fifo) { cluster in
      let change = [Entry(term: 1, .noop), Entry(term: 1, .configuration(voters([1, 3])))]
      try cluster.send(change, committed: 1, to: 2)
      try require(
        cluster.log(2) == change, .progress(.replication), "Expected S2 to store two entries, but it did not.")
      try require(
        cluster.configuration(2) == voters([1, 3]), .safety(.latestConfiguration),
        """
        Expected S2's current configuration to be {S1, S3}, the latest one in its log, but it is \
        \(cluster.configuration(2)).
        """)

      try cluster.run(for: .milliseconds(150))
      let step = try cluster.inject(
        cluster.voteRequest(term: max(2, cluster.term(2).next), last: at(1, 2)), from: 3, to: 2)
      try cluster.expectVote(
        true, in: step,
        """
        S2 is not in its own configuration, {S1, S3}. Expected it to vote for S3, whose log is up-to-date, but it did \
        not.
        """,
        advice: "Do not consult the configuration when granting a vote. The candidate may have a different one.")
    }
  }

  /// A server can vote for a candidate that is foreign to it: one that is not in its configuration.
  package func foreignCandidate() {
    lab.examine(servers: 4, voters: [1, 2, 3], absent: [1, 3, 4], link: .fifo) { cluster in
      let log = [Entry(term: 1, .configuration(voters([1, 2, 3]))), Entry(term: 1, .command([1]))]
      try cluster.send(log, committed: 2, to: 2)

      try cluster.run(for: .milliseconds(150))
      for (last, isGranted) in [(at(1, 1), false), (at(1, 3), true)] {
        let step = try cluster.inject(cluster.voteRequest(term: cluster.term(2).next, last: last), from: 4, to: 2)
        try cluster.expectVote(
          isGranted, in: step,
          """
          S2 has the configuration {S1, S2, S3} and a log that ends at 1.2. S4, which may have been added since, \
          requested its vote with a log that ends at \(last). Expected the vote to be \
          \(isGranted ? "granted" : "refused"), but \
          \(step.vote.map { $0.granted ? "it was granted" : "it was refused" } ?? "S2 did not reply").
          """,
          advice: "A vote depends only on terms, earlier votes and logs, not on the voter's configuration.")
      }
    }
  }

  /// A leader that is not in C_new does not count itself toward the quorum.
  package func removedLeaderQuorum() {
    lab.examine(servers: 6, voters: [1, 2, 3], link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.commitLog(of: 1, with: [2, 3])
      try cluster.beginChange(.replace(with: [4, 5, 6]), at: 1)
      try cluster.replicate(from: 1, to: [2, 4, 5, 6], expecting: "S1 to append C_new") {
        $0.configuration(1) == voters([4, 5, 6])
      }
      let index = cluster.status(1)?.configurationIndex ?? .zero

      // S4 is the only member of C_new that receives the C_new entry.
      cluster.drop(.appendEntries, of: [2, 3, 5, 6])
      try cluster.replicate(from: 1, to: [4])
      let commitIndex = cluster.commitIndex(1)
      try require(
        commitIndex < index, .safety(.leaderCompleteness),
        """
        Only S1 and S4 have C_new, {S4, S5, S6}, at index \(index). Expected S1 not to commit it, because S1 is not a \
        voter in C_new, but its commit index is \(commitIndex).
        """,
        advice: "Count only the voters of C_new toward its majority. The leader may not be one of them.")

      try cluster.run(for: .seconds(2))
      try cluster.expectWorkingCluster(voters: [4, 5, 6])
    }
  }
}
