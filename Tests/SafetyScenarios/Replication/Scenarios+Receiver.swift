import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Lesson 2's scenarios for a follower. The test acts as the leader, S1.
extension Scenarios where Server: ReplicatedLog {
  /// Runs a scenario against follower S2, which starts in `term` with entries from the given terms.
  package func examineFollower(
    _ terms: [Term], term: Term? = nil, in harness: Lab<Server>? = nil,
    _ scenario: @escaping (inout CheckedCluster<Server>) throws -> Void
  ) {
    (harness ?? lab).examine(servers: 3, absent: [1, 2, 3]) { cluster in
      try cluster.start(2, holding: terms, term: term)
      try scenario(&cluster)
    }
  }

  /// Requires that S2's log has entries with these terms. `context` is the first sentence of the failure message.
  package func expectTerms(_ terms: [Term], _ cluster: CheckedCluster<Server>, _ context: String) throws {
    try require(
      cluster.terms(2) == terms, .progress(.logMatching),
      "\(context). Expected S2's log to have terms \(terms), but got \(cluster.terms(2)).")
  }

  /// A follower reports a conflict and stores nothing if it lacks the previous position.
  package func missingPrevious() {
    for previous in [at(1, 3), at(2, 2), at(1, 9), at(2, 1)] {
      examineFollower([1, 1]) { cluster in
        let step = try cluster.inject(
          cluster.appendRequest(entries([2], after: previous.index), after: previous, term: 2), from: 1, to: 2)
        guard case .conflict(at: previous, _)? = step.appendEntriesReply?.outcome else {
          throw Violation(
            .convention(.logMatching),
            """
            S2's log contains only 1.1 and 1.2. Expected it to report a conflict at \(previous) for an entry after \
            that position, but got "\(step.appendEntriesReply?.outcome.description ?? "no reply")".
            """, advice: "Check how a follower replies if its log lacks the request's previous position.")
        }
      }
    }
  }

  /// A conflicting entry is removed along with all later entries.
  package func conflictingEntry() {
    examineFollower([1, 1, 1, 1]) { cluster in
      try cluster.inject(cluster.appendRequest(entries([2], after: 2), after: at(1, 2), term: 2), from: 1, to: 2)
      try expectTerms([1, 1, 2], cluster, "S2 received an entry from term 2 after position 1.2")
      try cluster.inject(cluster.appendRequest(entries([1, 3], after: 1), after: at(1, 1), term: 3), from: 1, to: 2)
      try expectTerms([1, 1, 3], cluster, "S2 received a matching entry followed by a conflicting one")
    }
  }

  /// A delayed request does not truncate the log.
  package func delayedRequest() {
    examineFollower([1]) { cluster in
      func expectNoChange(after requests: [Message]) throws {
        for request in requests {
          try cluster.inject(request, from: 1, to: 2)
          try expectTerms([1, 2, 2], cluster, "S2 received the delayed request \"\(request)\"")
        }
      }
      try cluster.send(entries([2, 2], after: 1), after: at(1, 1), to: 2)
      try expectNoChange(after: [
        cluster.appendRequest(entries([2], after: 1), after: at(1, 1), term: 2),
        cluster.appendRequest([], after: at(2, 2), term: 2),
      ])
      try expectNoChange(after: [
        cluster.appendRequest(entries([2, 2], after: 1), after: at(1, 1), term: 2),
        cluster.appendRequest([], after: at(1, 1), term: 2),
        cluster.appendRequest([], after: .origin, term: 2),
      ])
    }
  }

  /// A follower refuses a stale leader and does not store its entries.
  package func staleLeader() {
    examineFollower([1, 1], term: 3, in: lab.enforcing(.staleTerm)) { cluster in
      let step = try cluster.inject(
        cluster.appendRequest(entries([2], after: 2), after: at(1, 2), term: 2, committed: 2), from: 1, to: 2)
      try cluster.conventions.require(
        step.appendEntriesReply == AppendEntries.Reply(term: 3, outcome: .refused), .convention(.staleTerm),
        """
        Expected S2 to refuse a request from term 2 and reply with term 3, but got \
        \(step.appendEntriesReply.map { "\($0.outcome) in term \($0.term)" } ?? "no reply").
        """
      )
      try expectTerms([1, 1], cluster, "S2 is in term 3 and received an entry from the leader of term 2")
      try require(
        cluster.commitIndex(2) == 0, .convention(.staleTerm),
        """
        Expected S2, which is in term 3, to ignore the commit index in a request from term 2, but it committed \
        entries.
        """)
    }
  }

  /// A follower commits no further than the last entry of the request.
  package func followerCommitIndex() {
    examineFollower([1, 1, 1, 1]) { cluster in
      let stages: [(message: Message, committed: Index)] = [
        (cluster.appendRequest([], after: at(1, 1), term: 2, committed: 0), 0),
        (cluster.appendRequest([], after: at(1, 1), term: 2, committed: 1), 1),
        (cluster.appendRequest([], after: at(1, 2), term: 2, committed: 9), 2),
        (cluster.appendRequest([], after: at(1, 1), term: 2, committed: 9), 2),
        (cluster.appendRequest([], after: at(1, 1), term: 2, committed: 1), 2),
        (cluster.appendRequest([], after: at(2, 3), term: 2, committed: 9), 2),
        (cluster.appendRequest(entries([2], after: 2), after: at(1, 2), term: 2, committed: 9), 3),
      ]
      for (message, committed) in stages {
        try cluster.inject(message, from: 1, to: 2)
        try require(
          cluster.commitIndex(2) == committed,
          .convention(cluster.commitIndex(2) > committed ? .stateMachineSafety : .replication),
          """
          Expected commit index \(committed) after S2 received "\(message)" from its leader, but got \
          \(cluster.commitIndex(2)).
          """)
      }
    }
  }
}
