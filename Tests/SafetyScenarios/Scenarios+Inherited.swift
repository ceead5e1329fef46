// The SafetyScenarios module has the scenarios that more than one lab runs. They work with any type of server.
//
// A lab is graded alone, and its server may be written from scratch, so it must be checked for the mistakes of all
// earlier labs too. The lesson that introduces a rule runs its scripted scenarios for points. Each lab's `Safety` suite
// repeats them with `Lab.checkingOnlySafety`, together with scenarios that loop over many generated cases. Those suites
// have no points, so only honest runs count: they write no message and no disk. They provoke unusual messages from the
// servers under test instead, as in `everyLateRequest`.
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
  }
}

extension Scenarios where Server: ReplicatedLog {
  /// Runs lesson 2's scripted safety scenarios.
  package func inheritedReplication() {
    voteIgnoresCommitIndex()
    figure7Together()
    figure8Lost()
    figure8Kept()
    replyAfterAppend()
    reversedReplies()
    reversedRequests()
    reelectedLeader()
    repliesFromEarlierTerm()
    requestsFromEarlierTerm()
  }
}

extension Scenarios where Server: CompactedLog {
  /// Runs lesson 4's scripted safety scenarios.
  package func inheritedSnapshots() {
    outdatedCompactions()
    overtakenSnapshot()
    snapshotBehindLog()
    lateConflictAfterCompaction()
    oneCompactedEntry()
    compactionDuringTransfer()
  }
}

extension Scenarios where Server: Reconfigurable {
  /// Runs lesson 5's scripted safety scenarios.
  package func inheritedMembership() {
    jointElection()
    for side in 1...2 { jointCommit(side: side) }
    removedLeaderQuorum()
    overwrittenChange()
    snapshotOverChange()
    disjointMajorities()
    for entry in 0...2 { configurationInSnapshot(entry: entry) }
  }
}
