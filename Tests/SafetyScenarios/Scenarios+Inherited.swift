// The SafetyScenarios module has the scenarios that more than one lab runs. They work with any type of server.
//
// A lab is graded alone, and its server may be written from scratch, so it must be checked for the mistakes of all
// earlier labs too. The lesson that introduces a rule runs its scripted scenarios for points. Each lab's `Safety` suite
// repeats them with `Lab.checkingOnlySafety`, together with scenarios that loop over many generated cases. Those suites
// use no foreign input (see `ScriptedInput`). They provoke such messages from the servers under test instead, as in
// `everyLateRequest`.
//
// Start with the lists below, then read MessageReplay.swift.

import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

extension Scenarios {
  /// Runs lesson 1's scripted safety scenarios.
  package func inheritedElections() {
    duplicatedVote()
    duplicatedVoteRequest()
    lateVote()
    twoCandidates()
    voteAfterHeartbeat()
    restartedVoter()
    restartedCandidate()
    restartedLeader()
    newerTermInEveryRole()
  }

  /// A leader, a follower and a candidate each learn of a newer term from every kind of refusal and from a leader.
  private func newerTermInEveryRole() {
    lab.examine(servers: 3) { cluster in
      var messages: [Message] = [
        .requestVoteReply(RequestVote.Reply(term: 5, granted: false)), cluster.appendReply(.refused, term: 5),
      ]
      if Server.compactsLog {
        messages.append(.installSnapshotReply(InstallSnapshot.Reply(term: 5, outcome: .refused)))
      }
      try cluster.campaign(3)
      try cluster.elect(1, with: [2])
      for id in cluster.servers {
        let sender: ServerID = id == 3 ? 2 : 3
        for message in messages + [cluster.appendRequest(extending: cluster.log(id), term: 5)] {
          try cluster.checkSafetyOnCopy { try $0.inject(message, from: sender, to: id) }
        }
      }
    }
  }
}

extension Scenarios where Server: ReplicatedLog {
  /// Runs lesson 2's scripted safety scenarios.
  package func inheritedReplication() {
    for row in 0..<8 { upToDateCandidate(row: row) }
    voteIgnoresCommitIndex()
    for follower in 0..<6 { figure7(follower: follower) }
    figure8Lost()
    figure8Kept()
    replyAfterAppend()
    reversedReplies()
    reversedRequests()
    reelectedLeader()
    repliesFromEarlierTerm()
    requestsFromEarlierTerm()
    conflictingEntry()
    delayedRequest()
    staleLeader()
  }
}

extension Scenarios where Server: CompactedLog {
  /// Runs lesson 4's scripted safety scenarios.
  package func inheritedSnapshots() {
    outdatedCompactions()
    entriesBeforeBase()
    entriesAcrossBase()
    voteAfterCompaction()
    startFromSnapshot()
    wholeSnapshot()
    staleChunks()
    entriesAfterSnapshot()
    for committed in 5...7 { outdatedSnapshot(committed: committed) }
    snapshotOverConflict()
    slowStateMachine()
    oneCompactedEntry()
    compactionDuringTransfer()
  }
}

extension Scenarios where Server: Reconfigurable {
  /// Runs lesson 5's scripted safety scenarios.
  package func inheritedMembership() {
    jointElection()
    for side in 1...2 { jointCommit(side: side) }
    voterOutsideConfiguration()
    // The candidate is not in the voter's configuration.
    foreignCandidate()
    removedLeaderQuorum()
    // A new leader finds an unfinished change in its log.
    inheritedChange()
    overwrittenChange()
    disjointMajorities()
    for entry in 0...2 { configurationInSnapshot(entry: entry) }
    configurationAtStartup()
  }
}
