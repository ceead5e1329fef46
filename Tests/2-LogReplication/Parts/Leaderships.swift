import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// Component tests for `Replication`, the leader's state for all of its followers. S1 is the leader of term 2.
@Suite("Replicating to all followers")
struct Leaderships {
  private let five = Configuration(voters: [1, 2, 3, 4, 5])

  /// Returns S1's replication state and a log with terms [1, 2, 2, 2]. The last three entries have not been sent yet.
  private func leadership(of configuration: Configuration) -> (Replication, Log) {
    let others = configuration.voters.subtracting([1])
    let replication = Replication(by: 1, in: 2, to: others, after: at(1, 1), settings: ReplicationSettings())
    return (replication, Log(entries([1, 2, 2, 2])))
  }

  /// Returns the same state for five servers, after S1 has sent the entries to S2 to S5 in requests 0 to 3.
  private func awaitingReplies() -> (Replication, Log) {
    var (replication, log) = leadership(of: five)
    var effects = Effects()
    replication.replicate(&log, in: five, into: &effects)
    let sent = requests(effects)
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

  private func requests(_ effects: Effects) -> [(request: AppendEntries, receiver: ServerID)] {
    effects.list.compactMap {
      if case .send(.appendEntries(let request), let receiver) = $0 { (request, receiver) } else { nil }
    }
  }

  private func match(
    _ index: Index, by follower: ServerID, to number: RequestNumber, term: Term = 2, _ replication: inout Replication,
    _ log: inout Log
  ) -> Effects {
    var effects = Effects()
    replication.receive(
      AppendEntries.Reply(term: term, number: number, outcome: .matched(through: index)), from: follower, &log,
      in: five,
      into: &effects)
    return effects
  }

  @Test("Figure 2, Leaders: the leader sends new entries to every follower", .graded("§5.3"))
  func replicates() {
    lab.inspect {
      var (replication, log) = leadership(of: five)
      var effects = Effects()
      replication.replicate(&log, in: five, into: &effects)
      let sent = requests(effects)
      try require(
        sent.map(\.receiver) == [2, 3, 4, 5] && sent.allSatisfy { $0.request.entries.count == 3 },
        ServerSet(sent.map(\.receiver)) == [2, 3, 4, 5] ? .convention(.replication) : .progress(.replication),
        """
        Expected S1 to send three entries to each of S2, S3, S4 and S5, but it sent \
        \(sent.map { "\($0.request.entries.count) to \($0.receiver)" }).
        """
      )
      var again = Effects()
      replication.replicate(&log, in: five, into: &again)
      try require(
        again.list.isEmpty, .convention(.cost),
        "Expected no effects from calling `replicate` again after all entries were sent, but got \(again.list.count).")
      try require(
        log.commitIndex == 0, .safety(.leaderCompleteness),
        "Expected commit index 0 before any follower has replied, but got \(log.commitIndex).")
    }
  }

  @Test("§5.3: a leader that is a quorum by itself commits immediately", .graded("§5.3"))
  func commitsAlone() {
    lab.inspect {
      let alone = Configuration(voters: [1])
      var (replication, log) = leadership(of: alone)
      var effects = Effects()
      replication.replicate(&log, in: alone, into: &effects)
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
      var (replication, log) = leadership(of: five)
      var effects = Effects()
      replication.replicate(&log, in: five, into: &effects)
      replication.sendHeartbeats(from: log, into: &effects)
      _ = log.append(Entry(term: 2, .noop))
      replication.replicate(&log, in: five, into: &effects)
      replication.sendHeartbeats(from: log, into: &effects)
      let numbers = requests(effects).map(\.request.number)
      try require(
        numbers == (0..<16).map { RequestNumber($0) },
        numbers.count == 16
          ? .convention(.requestNumbers) : numbers.count > 16 ? .convention(.cost) : .progress(.replication),
        """
        S1 has four followers, and ran two rounds of `replicate`, with new entries, and `sendHeartbeats`. Expected 16 \
        requests numbered 0 to 15 in order, but got \(numbers).
        """)
      let receivers = requests(effects).suffix(4).map(\.receiver)
      try require(
        receivers == [2, 3, 4, 5],
        ServerSet(receivers) == [2, 3, 4, 5] ? .convention(.stability) : .progress(.stability),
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
      replication.replicate(&log, in: five, into: &effects)
      let numbers = requests(effects).filter { $0.receiver == 2 }.map(\.request.number)
      try require(
        Set(numbers).count == numbers.count, .convention(.requestNumbers),
        "Expected each request to S2 to have a unique number, but got \(numbers).")
      // The requests to S2 are numbered 0 and 1. A single acknowledgment commits nothing in a five-server cluster.
      let answer = match(2, by: 2, to: 1, &replication, &log)
      for (sent, indexes) in [(requests(effects), [1, 2]), (requests(answer), [3, 4])] as [(_, [Index])] {
        let toS2 = sent.filter { $0.receiver == 2 }.map(\.request.lastIndex)
        try require(
          toS2 == indexes,
          toS2.count > indexes.count
            ? .convention(.cost) : toS2.isEmpty ? .progress(.replication) : .convention(.replication),
          """
          With one entry per request and a window of two, expected the requests to S2 to end at indexes \(indexes), \
          but got \(toS2).
          """)
      }
    }
  }

  @Test(
    "Figure 2, Leaders: a reply advances the commit index before more entries are sent", .graded("§5.3"))
  func receives() {
    lab.inspect {
      var (replication, log) = awaitingReplies()
      let first = match(4, by: 2, to: 0, &replication, &log)
      try require(
        first.list.isEmpty, first.applied.isEmpty ? .convention(.cost) : .safety(.leaderCompleteness),
        """
        Only two of five servers have the entries. Expected S2's reply to cause no effects, but got \
        \(first.list.count).
        """)
      // The leader should send this new entry when it handles the next reply.
      _ = log.append(Entry(term: 2, .noop))
      let second = match(4, by: 3, to: 1, &replication, &log)
      try require(
        second.applied == [1, 2, 3, 4],
        second.applied.count > 4 ? .safety(.leaderCompleteness) : .progress(.replication),
        """
        Three of five servers have four entries. Expected S1 to apply indexes [1, 2, 3, 4], but it applied \
        \(second.applied).
        """)
      let sent = requests(second)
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
      try ExhaustiveChecks.replication()
    }
  }

  @Test("Replies from other terms or unknown servers are ignored", .graded("§5.3"))
  func ignores() {
    lab.inspect {
      var (replication, log) = awaitingReplies()
      let before = replication
      for (follower, term) in noted([(2, 1), (2, 3), (9, 2), (1, 2)] as [(ServerID, Term)]) {
        let ignored = match(4, by: follower, to: 0, term: term, &replication, &log)
        let story =
          "S1 is the leader of term 2, with followers S2 to S5, and received a reply from \(follower) with term \(term)"
        try require(
          replication == before,
          term < 2 && replication.status.contains { $0.matchIndex > 0 }
            ? .safety(.followerProgress) : .convention(.followerProgress),
          "\(story). Expected it to ignore the reply, but its replication state changed.")
        try require(
          ignored.list.isEmpty, .convention(.followerProgress),
          "\(story). Expected no effects, but got \(ignored.list.count).")
      }
    }
  }

  @Test("Entries lost with a follower's disk do not count toward a quorum", .graded("§5.3, §5.4"))
  func lostDisk() {
    lab.inspect {
      var (replication, log) = awaitingReplies()
      var effects = Effects()
      _ = match(4, by: 2, to: 0, &replication, &log)
      replication.sendHeartbeats(from: log, into: &effects)
      // S2, whose log is now empty, rejects the heartbeat (request 4).
      replication.receive(
        AppendEntries.Reply(term: 2, number: 4, outcome: .conflict(at: at(2, 4), hint: .origin)), from: 2, &log,
        in: five,
        into: &effects)
      _ = match(4, by: 3, to: 1, &replication, &log)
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
      var (replication, log) = awaitingReplies()
      _ = match(4, by: 3, to: 1, &replication, &log)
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
        replication.servers.contains(3) && replication.servers.contains(6)
          ? .convention(.followerProgress) : .progress(.followerProgress),
        "Expected the followers to be {S3, S6}, but got \(replication.servers).")
      // A reply to a request from before S6 became a follower must be ignored.
      _ = match(4, by: 6, to: 2, &replication, &log)
      try require(
        replication.status.last?.matchIndex == 0, .convention(.followerProgress),
        "Expected S1 to ignore a reply from S6, which has not been sent any request yet, but S6's matchIndex changed.")
    }
  }
}
