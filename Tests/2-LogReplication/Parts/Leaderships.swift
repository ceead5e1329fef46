import Checkers
import LabSuite
import LogReplication
import Testing
import Vocabulary

/// `Replication` alone: one leadership, with all its followers. S1 leads term 2.
@Suite("Leaderships")
struct Leaderships {
  private let five = Configuration(voters: [1, 2, 3, 4, 5])

  /// A leadership of S1 whose log has the terms 1, 2, 2, 2, of which the last three were appended after its election.
  private func leadership(of configuration: Configuration) -> (Replication, Log) {
    let others = configuration.voters.subtracting([1])
    let replication = Replication(by: 1, in: 2, to: others, after: at(1, 1), settings: ReplicationSettings())
    return (replication, Log(entries([1, 2, 2, 2])))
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

  @Test("Figure 2, Leaders: what can be sent is sent to every follower", .graded("§5.3"))
  func replicates() {
    lab.inspect {
      var (replication, log) = leadership(of: five)
      var effects = Effects()
      replication.replicate(&log, in: five, into: &effects)
      let sent = requests(effects)
      try require(
        sent.map(\.receiver) == [2, 3, 4, 5] && sent.allSatisfy { $0.request.entries.count == 3 }, .replication,
        """
        Three entries should be sent to S2, S3, S4 and S5; sent are \
        \(sent.map { "\($0.request.entries.count) to \($0.receiver)" }).
        """
      )
      var again = Effects()
      replication.replicate(&log, in: five, into: &again)
      try require(
        again.list.isEmpty, .cost,
        "Everything was sent: expected no further effect, got \(again.list.count).")
      try require(
        log.commitIndex == 0, .leaderCompleteness,
        "No follower has acknowledged anything, and \(log.commitIndex) is committed.")
    }
  }

  @Test(
    "Thesis §10.2.2: each follower is sent as many requests as the window allows, and more for every acknowledgement",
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
        Set(numbers).count == numbers.count, .requestNumbers,
        "Expected a number of its own for each request to S2, got \(numbers).")
      // S2's requests are the numbers 0 and 1. One acknowledgement of five commits nothing.
      let answer = match(2, by: 2, to: 1, &replication, &log)
      for (sent, indexes) in [(requests(effects), [1, 2]), (requests(answer), [3, 4])] as [(_, [Index])] {
        let toS2 = sent.filter { $0.receiver == 2 }.map(\.request.lastIndex)
        try require(
          toS2 == indexes, toS2.count > indexes.count ? .cost : .replication,
          """
          A request carries one entry, and two may be unacknowledged: expected requests to S2 that end at \(indexes), \
          got \(toS2).
          """)
      }
    }
  }

  @Test("§5.3: a leader that is a quorum by itself commits at once", .graded("§5.3"))
  func commitsAlone() {
    lab.inspect {
      let alone = Configuration(voters: [1])
      var (replication, log) = leadership(of: alone)
      var effects = Effects()
      replication.replicate(&log, in: alone, into: &effects)
      try require(
        log.commitIndex == 4, .replication,
        "S1 is alone with four entries: expected commit index 4, got \(log.commitIndex).")
      try require(
        effects.applied == [1, 2, 3, 4], .replication,
        "S1 is alone with four entries: expected to apply all of them, got \(effects.applied).")
    }
  }

  @Test(
    "Every request of a leadership has a number of its own, heartbeats too", .graded("Figure 2, AppendEntries RPC"))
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
        numbers.count == 16 ? .requestNumbers : numbers.count > 16 ? .cost : .replication,
        """
        Entries and heartbeats are sent to four followers, twice: expected 16 requests with the numbers 0 to 15, in \
        this order, got \(numbers).
        """)
      let receivers = requests(effects).suffix(4).map(\.receiver)
      try require(receivers == [2, 3, 4, 5], .stability, "A heartbeat goes to S2, S3, S4 and S5, not to \(receivers).")
    }
  }

  @Test(
    "Figure 2, Leaders: a reply commits what a quorum holds, and then more is sent to its sender", .graded("§5.3"))
  func receives() {
    lab.inspect {
      var (replication, log) = leadership(of: five)
      var effects = Effects()
      replication.replicate(&log, in: five, into: &effects)
      let first = match(4, by: 2, to: 0, &replication, &log)
      try require(
        first.list.isEmpty, first.applied.isEmpty ? .cost : .leaderCompleteness,
        "S1 and S2 of five servers hold four entries: expected no effect, got \(first.list.count).")
      // An entry that was not sent yet goes with the effects of the reply.
      _ = log.append(Entry(term: 2, .noop))
      let second = match(4, by: 3, to: 1, &replication, &log)
      try require(
        second.applied == [1, 2, 3, 4], second.applied.count > 4 ? .leaderCompleteness : .replication,
        "S1, S2 and S3 of five servers hold four entries: expected to apply them, got \(second.applied).")
      let sent = requests(second)
      try require(
        sent.count == 1 && sent.first?.receiver == 3 && sent.first?.request.entries.count == 1,
        sent.count > 1 ? .cost : .replication,
        "Entry 5 should be sent to S3, which replied; sent are \(sent.map { "\($0.request) to \($0.receiver)" }).")
      try require(
        sent.first?.request.commitIndex == 4, .replication,
        "The request should say that index 4 is committed, and says \(sent.first?.request.commitIndex ?? 0).")
    }
  }

  @Test("A reply of another term, or of a server that is no follower, is ignored", .graded("§5.3"))
  func ignores() {
    lab.inspect {
      var (replication, log) = leadership(of: five)
      var effects = Effects()
      replication.replicate(&log, in: five, into: &effects)
      let before = replication
      for (follower, term) in noted([(2, 1), (2, 3), (9, 2), (1, 2)] as [(ServerID, Term)]) {
        let ignored = match(4, by: follower, to: 0, term: term, &replication, &log)
        let story = "S1 leads S2 to S5 in term 2, and receives a reply of \(follower) in term \(term)"
        try require(
          replication == before, .progress,
          "\(story). Expected: nothing changes. The state of the leadership does.")
        try require(ignored.list.isEmpty, .progress, "\(story): expected no effect, got \(ignored.list.count).")
      }
    }
  }

  @Test("What a follower acknowledged before it lost its disk does not count", .graded("§5.3, §5.4"))
  func lostDisk() {
    lab.inspect {
      var (replication, log) = leadership(of: five)
      var effects = Effects()
      replication.replicate(&log, in: five, into: &effects)
      _ = match(4, by: 2, to: 0, &replication, &log)
      replication.sendHeartbeats(from: log, into: &effects)
      // S2 replies to the heartbeat, number 4, with an empty log.
      replication.receive(
        AppendEntries.Reply(term: 2, number: 4, outcome: .conflict(at: at(2, 4), hint: .origin)), from: 2, &log,
        in: five,
        into: &effects)
      _ = match(4, by: 3, to: 1, &replication, &log)
      try require(
        log.commitIndex == 0, .leaderCompleteness,
        "S1 and S3 of five servers hold four entries, S2 lost them, and \(log.commitIndex) is committed.")
    }
  }

  @Test(
    "What is known of a follower that stays is kept; a new follower starts after the end of the log", .graded("§6"))
  func setsFollowers() {
    lab.inspect {
      var (replication, log) = leadership(of: five)
      var effects = Effects()
      replication.replicate(&log, in: five, into: &effects)
      _ = match(4, by: 3, to: 1, &replication, &log)
      replication.setFollowers([3, 6], after: log.last)
      let status = replication.status
      try require(
        status == [
          Status.Follower(id: 3, matchIndex: 4, nextIndex: 5), Status.Follower(id: 6, matchIndex: 0, nextIndex: 5),
        ], .progress,
        """
        S3 stays and S6 is added: expected matchIndex 4 for S3, 0 for S6, and nextIndex 5 for both, got \
        \(status.map { "\($0.id): matchIndex \($0.matchIndex), nextIndex \($0.nextIndex)" }).
        """)
      try require(
        replication.servers == [3, 6], .progress,
        "Expected the servers S3 and S6, got \(replication.servers).")
      // A reply that S6 gave before it was a follower does not count.
      _ = match(4, by: 6, to: 2, &replication, &log)
      try require(
        replication.status.last?.matchIndex == 0, .progress, "S6 was sent nothing yet, and its reply counts.")
    }
  }
}
