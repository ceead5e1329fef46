import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// Component tests for `Replication`, the leader's state for all of its followers. S1 is the leader of term 2.
/// `at(2, 5)` is the log position with term 2 and index 5, written 2.5.
///
/// LogReplicationLab.swift explains the test harness and the categories of failures.
@Suite("Replicating to all followers")
struct Leaderships {
  private let fiveVoters = Configuration(voters: [1, 2, 3, 4, 5])

  /// Returns S1's replication state and a log with terms [1, 2, 2, 2]. The last three entries have not been sent yet.
  private func newLeader(in configuration: Configuration) -> (Replication, Log) {
    let others = configuration.voters.subtracting([1])
    // S1 leads term 2, and each follower's nextIndex starts just after 1.1.
    let replication = Replication(by: 1, in: 2, to: others, after: at(1, 1), settings: ReplicationSettings())
    return (replication, Log(entries([1, 2, 2, 2])))
  }

  /// Returns the same state for five servers, after S1 has sent the entries to S2 to S5 in requests 0 to 3.
  private func leaderAwaitingReplies() -> (Replication, Log) {
    var (replication, log) = newLeader(in: fiveVoters)
    var effects = Effects()
    replication.replicate(&log, in: fiveVoters, into: &effects)
    let sent = requests(in: effects)
    checkSetup(
      sent.map(\.receiver) == [2, 3, 4, 5] && sent.allSatisfy { $0.request.entries.count == 3 },
      """
      Expected `replicate` to send three entries to each of S2, S3, S4 and S5, but it sent \
      \(sent.map { "\($0.request.entries.count) to \($0.receiver)" }).
      """)
    checkSetup(
      log.commitIndex == 0,
      "Expected commit index 0 after `replicate`, before any follower has replied, but got \(log.commitIndex).")
    return (replication, log)
  }

  /// Returns the AppendEntries requests that the effects send, in order.
  private func requests(in effects: Effects) -> [(request: AppendEntries, receiver: ServerID)] {
    effects.list.compactMap { effect in
      guard case .send(.appendEntries(let request), let receiver) = effect else { return nil }
      return (request, receiver)
    }
  }

  /// Delivers a follower's reply that its log matches through `index`, and returns the leader's effects.
  private func acknowledge(
    through index: Index, from follower: ServerID, request number: RequestNumber, term: Term = 2,
    _ replication: inout Replication, _ log: inout Log
  ) -> Effects {
    var effects = Effects()
    let reply = AppendEntries.Reply(term: term, number: number, outcome: .matched(through: index))
    replication.receive(reply, from: follower, &log, in: fiveVoters, into: &effects)
    return effects
  }

  @Test("Figure 2, Leaders: the leader sends new entries to every follower", .graded("§5.3"))
  func replicates() {
    lab.inspect {
      var (replication, log) = newLeader(in: fiveVoters)
      var effects = Effects()
      replication.replicate(&log, in: fiveVoters, into: &effects)
      let sent = requests(in: effects)
      try require(
        sent.map(\.receiver) == [2, 3, 4, 5] && sent.allSatisfy { $0.request.entries.count == 3 },
        .convention(.replication),
        """
        Expected S1 to send three entries to each of S2, S3, S4 and S5, but it sent \
        \(sent.map { "\($0.request.entries.count) to \($0.receiver)" }).
        """
      )

      var secondEffects = Effects()
      replication.replicate(&log, in: fiveVoters, into: &secondEffects)
      try require(
        secondEffects.list.isEmpty, .convention(.cost),
        """
        Expected no effects from calling `replicate` again after all entries were sent, but got \
        \(secondEffects.list.count).
        """
      )
      try require(
        log.commitIndex == 0, .safety(.leaderCompleteness),
        "Expected commit index 0 before any follower has replied, but got \(log.commitIndex).")
    }
  }

  @Test("§5.3: a leader that is a quorum by itself commits immediately", .graded("§5.3"))
  func commitsAlone() {
    lab.inspect {
      let soleVoter = Configuration(voters: [1])
      var (replication, log) = newLeader(in: soleVoter)
      var effects = Effects()
      replication.replicate(&log, in: soleVoter, into: &effects)
      try require(
        log.commitIndex == 4, .progress(.replication),
        "Expected S1, the only voter, to commit all four entries, but its commit index is \(log.commitIndex).")
      try require(
        effects.applied == [1, 2, 3, 4], .progress(.replication),
        "Expected S1, the only voter, to apply indexes [1, 2, 3, 4], but it applied \(effects.applied).")
    }
  }

  @Test(
    "Every request in a term has a unique number, including heartbeats", .graded("Figure 2, AppendEntries RPC"))
  func numbers() {
    lab.inspect {
      var (replication, log) = newLeader(in: fiveVoters)
      var effects = Effects()
      replication.replicate(&log, in: fiveVoters, into: &effects)
      replication.sendHeartbeats(from: log, into: &effects)
      _ = log.append(Entry(term: 2, .noop))
      replication.replicate(&log, in: fiveVoters, into: &effects)
      replication.sendHeartbeats(from: log, into: &effects)

      let numbers = requests(in: effects).map(\.request.number)
      let check: Check =
        if numbers.count == 16 {
          .convention(.requestNumbers)
        } else if numbers.count > 16 {
          .convention(.cost)
        } else {
          .progress(.replication)
        }
      try require(
        numbers == (0..<16).map { RequestNumber($0) }, check,
        """
        S1 has four followers, and ran two rounds of `replicate`, with new entries, and `sendHeartbeats`. Expected 16 \
        requests numbered 0 to 15 in order, but got \(numbers).
        """)

      let receivers = requests(in: effects).suffix(4).map(\.receiver)
      try require(
        receivers == [2, 3, 4, 5],
        .convention(.stability),
        "Expected heartbeats to [S2, S3, S4, S5], but got heartbeats to \(receivers).")
    }
  }

  @Test(
    "Thesis §10.2.2: the leader fills each follower's window and refills it after an acknowledgment",
    .graded("§5.3"))
  func fillsWindow() {
    lab.inspect {
      let settings = ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1), window: 2)
      var replication = Replication(by: 1, in: 2, to: [2, 3, 4, 5], after: .origin, settings: settings)
      var log = Log(entries([2, 2, 2, 2, 2]))
      var effects = Effects()
      replication.replicate(&log, in: fiveVoters, into: &effects)
      let numbers = requests(in: effects).filter { $0.receiver == 2 }.map(\.request.number)
      try require(
        Set(numbers).count == numbers.count, .convention(.requestNumbers),
        "Expected each request to S2 to have a unique number, but got \(numbers).")

      // The requests to S2 are numbered 0 and 1. A single acknowledgment commits nothing in a five-server cluster.
      let effectsOfReply = acknowledge(through: 2, from: 2, request: 1, &replication, &log)
      let rounds: [(effects: Effects, expected: [Index])] = [(effects, [1, 2]), (effectsOfReply, [3, 4])]
      for (effects, expected) in rounds {
        let lastIndexes = requests(in: effects).filter { $0.receiver == 2 }.map(\.request.lastIndex)
        let check: Check =
          if lastIndexes.count > expected.count {
            .convention(.cost)
          } else if lastIndexes.isEmpty {
            .progress(.replication)
          } else {
            .convention(.replication)
          }
        try require(
          lastIndexes == expected, check,
          """
          With one entry per request and a window of two, expected the requests to S2 to end at indexes \(expected), \
          but got \(lastIndexes).
          """)
      }
    }
  }

  @Test(
    "Figure 2, Leaders: a reply advances the commit index before more entries are sent", .graded("§5.3"))
  func receives() {
    lab.inspect {
      var (replication, log) = leaderAwaitingReplies()
      let firstEffects = acknowledge(through: 4, from: 2, request: 0, &replication, &log)
      try require(
        firstEffects.list.isEmpty, firstEffects.applied.isEmpty ? .convention(.cost) : .safety(.leaderCompleteness),
        """
        Only two of five servers have the entries. Expected S2's reply to cause no effects, but got \
        \(firstEffects.list.count).
        """)

      // The leader should send this new entry when it handles the next reply.
      _ = log.append(Entry(term: 2, .noop))
      let secondEffects = acknowledge(through: 4, from: 3, request: 1, &replication, &log)
      try require(
        secondEffects.applied == [1, 2, 3, 4],
        secondEffects.applied.count > 4 ? .safety(.leaderCompleteness) : .progress(.replication),
        """
        Three of five servers have four entries. Expected S1 to apply indexes [1, 2, 3, 4], but it applied \
        \(secondEffects.applied).
        """)

      let sent = requests(in: secondEffects)
      try require(
        sent.count == 1 && sent.first?.receiver == 3 && sent.first?.request.entries.count == 1,
        .convention(sent.count > 1 ? .cost : .replication),
        """
        Expected S3's reply to trigger one request, with entry 5, to S3, but S1 sent \
        \(sent.map { "\($0.request) to \($0.receiver)" }).
        """)
      try require(
        sent.first?.request.commitIndex == 4,
        sent.first?.request.commitIndex ?? 0 > 4 ? .safety(.replication) : .convention(.replication),
        "Expected the request to carry the new commit index, 4, but got \(sent.first?.request.commitIndex ?? 0).")
      try ExhaustiveChecks.replication()
    } whileOpen: {
      // These checks run instead if the ones above reach a hole that the student has not filled yet.
      try ExhaustiveChecks.replication()
    }
  }

  @Test("Replies from other terms or unknown servers are ignored", .graded("§5.3"))
  func ignores() {
    lab.inspect {
      var (replication, log) = leaderAwaitingReplies()
      let original = replication
      for (follower, term) in tracked([(2, 1), (2, 3), (9, 2), (1, 2)] as [(ServerID, Term)]) {
        let effects = acknowledge(through: 4, from: follower, request: 0, term: term, &replication, &log)
        let context =
          "S1 is the leader of term 2, with followers S2 to S5, and received a reply from \(follower) with term \(term)"
        try require(
          replication == original,
          term < 2 && replication.status.contains { $0.matchIndex > 0 }
            ? .safety(.followerProgress) : .convention(.followerProgress),
          "\(context). Expected it to ignore the reply, but its replication state changed.")
        try require(
          effects.list.isEmpty, .convention(.followerProgress),
          "\(context). Expected no effects, but got \(effects.list.count).")
      }
    }
  }

  @Test("Entries lost with a follower's disk do not count toward a quorum", .graded("§5.3, §5.4"))
  func lostDisk() {
    lab.inspect {
      var (replication, log) = leaderAwaitingReplies()
      var effects = Effects()
      _ = acknowledge(through: 4, from: 2, request: 0, &replication, &log)
      replication.sendHeartbeats(from: log, into: &effects)
      // S2, whose log is now empty, rejects the heartbeat (request 4).
      let rejection = AppendEntries.Reply(term: 2, number: 4, outcome: .conflict(at: at(2, 4), hint: .origin))
      replication.receive(rejection, from: 2, &log, in: fiveVoters, into: &effects)
      _ = acknowledge(through: 4, from: 3, request: 1, &replication, &log)

      try require(
        log.commitIndex == 0, .convention(.leaderCompleteness),
        """
        S2 lost its disk, so only two of five servers (S1 and S3) have the entries. Expected commit index 0, but got \
        \(log.commitIndex).
        """)
    }
  }

  @Test(
    "Existing followers keep their progress, and new ones start at the end of the log", .graded("§6"))
  func setsFollowers() {
    lab.inspect {
      var (replication, log) = leaderAwaitingReplies()
      _ = acknowledge(through: 4, from: 3, request: 1, &replication, &log)
      replication.setFollowers([3, 6], after: log.last)

      let status = replication.status
      try require(
        status == [
          Status.Follower(id: 3, matchIndex: 4, nextIndex: 5), Status.Follower(id: 6, matchIndex: 0, nextIndex: 5),
        ],
        status.contains { $0.id == 6 && $0.matchIndex > 0 } ? .safety(.followerProgress) : .progress(.followerProgress),
        """
        S3 remained a follower, and S6 was added. Expected matchIndex 4 for S3 and 0 for S6, with nextIndex 5 for \
        both, but got \(status.map { "\($0.id): matchIndex \($0.matchIndex), nextIndex \($0.nextIndex)" }).
        """)
      try require(
        replication.servers == [3, 6],
        .convention(.followerProgress),
        "Expected the followers to be {S3, S6}, but got \(replication.servers).")

      // A reply to a request from before S6 became a follower must be ignored.
      _ = acknowledge(through: 4, from: 6, request: 2, &replication, &log)
      try require(
        replication.status.last?.matchIndex == 0, .convention(.followerProgress),
        "Expected S1 to ignore a reply from S6, which has not been sent any request yet, but S6's matchIndex changed.")
    }
  }
}
