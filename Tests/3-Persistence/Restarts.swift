import Checkers
import LabSuite
import Persistence
import Simulator
import Testing
import Vocabulary

/// Tests that the term, the vote and the log survive a restart. `at(2, 5)` is the log position with term 2 and index 5,
/// written 2.5.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Restarts")
struct Restarts {
  @Test(
    "Each server keeps its term and log during a rolling restart", .graded("Figure 2"),
    arguments: [2, 3, 5])
  func oneByOne(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .crash, .restart) { cluster in
      for number in 1...5 { try cluster.commit(command(number)) }
      for id in cluster.servers {
        let oldLog = cluster.log(id)
        let oldTerm = cluster.term(id)
        try cluster.restart(id)
        try require(
          cluster.log(id) == oldLog, .safety(.durability),
          "After \(id) restarted: \(difference(of: cluster.log(id), from: oldLog)).")
        try require(
          cluster.term(id) >= oldTerm, .safety(.monotonicTerms),
          "Expected \(id) to restart in term \(oldTerm) or higher, but it is in term \(cluster.term(id)).")
        try cluster.commit(command("after \(id)"))
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test(
    "The majority keeps committing while a minority crashes and restarts", .graded("Figure 2"),
    arguments: [3, 5, 7])
  func some(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .crash, .restart) { cluster in
      for round in 1...servers {
        let position = try cluster.commit(command("before \(round)"))
        // A different minority crashes in each round.
        let minority = ServerSet((0..<servers / 2).map { offset in ServerID(1 + (round + offset) % servers) })
        for id in minority { try cluster.crash(id) }
        try cluster.commit(command("without \(minority)"))
        for id in minority { try cluster.start(id) }
        try cluster.awaitApplied(position)
      }
      try cluster.healAndExpectConvergence()
    }
  }

  @Test(
    "No committed entry is lost when the whole cluster crashes repeatedly", .graded("Figure 2"),
    arguments: 1...7)
  func all(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .crash, .restart) { cluster in
      for round in 1...3 {
        for number in 1...3 { try cluster.commit(command("\(round).\(number)")) }
        for id in cluster.servers { try cluster.crash(id) }
        try cluster.startAll()
      }

      // The new leader commits the old entries together with an entry from its own term (§5.4.2).
      let leader = try cluster.awaitLeader()
      try cluster.ensureEntryInTerm()
      try cluster.awaitApplied(cluster.status(leader)?.last ?? .origin, within: .seconds(1))

      let proposed = (1...3).flatMap { round in
        (1...3).map { number in Entry.Content.command(command("\(round).\(number)")) }
      }
      let commands = cluster.log(leader).filter { proposed.contains($0.content) }
      try require(
        commands.count >= 9, .safety(.durability),
        "Expected 9 committed commands after the whole cluster crashed three times, but found \(commands.count).")
    }
  }

  @Test("The cluster elects a leader after all servers restart", .graded("§5.2"), arguments: [1, 3])
  func timers(servers: Int) {
    lab.examine(servers: servers, seeds: 5, covering: .crash, .restart) { cluster in
      try cluster.commit(command("a"))
      for id in cluster.servers { try cluster.crash(id) }
      try cluster.startAll()
      try cluster.awaitLeader(within: .seconds(3))
      try cluster.commit(command("b"))
    }
  }

  @Test("A vote survives a crash", .graded("Figure 2"), arguments: [false, true])
  func vote(knowsTerm: Bool) {
    lab.examine(servers: 3, absent: [1, 3], covering: .crash) { cluster in
      // If the server already knows the term, the vote is the only state that changes. `depose` moves it to term 1.
      if knowsTerm { try cluster.raiseTerm(of: 2) }
      // S1 requests a vote in term 1, and S2 grants it.
      try cluster.inject(cluster.voteRequest(term: 1, last: .origin), from: 1, to: 2)
      try cluster.restart(2)

      let rivalStep = try cluster.inject(cluster.voteRequest(term: 1, last: .origin), from: 3, to: 2)
      try cluster.expectVote(
        false, in: rivalStep, by: .oneVote,
        """
        S2 voted for S1 and restarted. Expected it to refuse S3's request in the same term, but it \
        \(rivalStep.voteOutcome).
        """
      )

      let repeatedStep = try cluster.inject(cluster.voteRequest(term: 1, last: .origin), from: 1, to: 2)
      try cluster.expectVote(
        true, in: repeatedStep, by: .oneVote,
        """
        S2 voted for S1 and restarted. Expected it to grant S1's repeated request, but it \(repeatedStep.voteOutcome).
        """)
    }
  }

  @Test("A term survives a crash even if the server neither voted nor stored an entry in it", .graded("Figure 2"))
  func term() {
    lab.examine(servers: 3, absent: [1, 3], covering: .crash) { cluster in
      // S2 stores an entry from term 1, and then learns of term 5 from a reply.
      try cluster.inject(cluster.appendRequest(entries([1]), after: .origin, term: 1), from: 1, to: 2)
      try cluster.inject(cluster.appendReply(.refused, term: 5), from: 3, to: 2)
      try cluster.restart(2)
      try require(
        cluster.term(2) == 5, .convention(.monotonicTerms),
        "Expected S2 to restart in term 5, as before its crash, but it is in term \(cluster.term(2)).")

      let step = try cluster.inject(
        cluster.appendRequest(entries([4], after: 1), after: at(1, 1), term: 4), from: 1, to: 2)
      try cluster.conventions.require(
        step.appendEntriesReply?.outcome == .refused, .convention(.staleTerm),
        "S2 crashed in term 5 and restarted. Expected it to refuse AppendEntries from term 4, but it did not.")
    }
  }

  @Test("Acknowledged entries survive a crash, and overwritten entries do not reappear", .graded("Figure 2, §5.3"))
  func truncation() {
    lab.examine(servers: 3, absent: [1, 3], covering: .crash) { cluster in
      // S2 stores four entries from term 1. The leader of term 2 then replaces the last two with one of its own.
      try cluster.send(entries([1, 1, 1, 1]), to: 2)
      try cluster.inject(cluster.appendRequest(entries([2], after: 2), after: at(1, 2), term: 2), from: 3, to: 2)

      for _ in 1...2 {
        try cluster.restart(2)
        try require(
          cluster.terms(2) == [1, 1, 2], .safety(.durability),
          "Expected S2's log to have terms [1, 1, 2] after a restart, but it has \(cluster.terms(2))."
        )
      }

      // The candidate's log is longer, but its last term is older.
      let step = try cluster.inject(cluster.voteRequest(term: 3, last: at(1, 5)), from: 1, to: 2)
      try cluster.expectVote(
        false, in: step,
        """
        S2 restarted with an entry from term 2. Expected it to refuse a candidate whose log ends in term 1, but it \
        \(step.voteOutcome).
        """)
    }
  }

  @Test(
    "A restarted server reapplies the log from the first entry",
    .graded("Figure 2, volatile state"), arguments: [1, 3])
  func appliedAgain(servers: Int) {
    lab.examine(servers: servers, seeds: 3, covering: .crash) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      let position = try cluster.commit(command("last"))
      for id in cluster.servers { try cluster.crash(id) }
      try cluster.startAll()
      try cluster.awaitLeader()
      try cluster.ensureEntryInTerm()
      try cluster.awaitApplied(position)
    }
  }
}
