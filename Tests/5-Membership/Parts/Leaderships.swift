import Checkers
import LabSuite
import LogReplication
import Membership
import Snapshots
import Testing
import Vocabulary

/// Component tests for `Leadership`, a leader's state for replication and membership changes (§6).
@Suite("Leadership")
struct Leaderships {
  // C_old and C_old,new of a change from {S1, S2, S3} to {S3, S4}. S7 is a learner throughout.
  private let old = Configuration(voters: [1, 2, 3], learners: [7])
  private let oldAndNew = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [7])

  /// Returns S1's state as the leader of term 2.
  private func makeLeadership(_ settings: Settings = Settings()) -> Leadership {
    let log = makeLog(old, committed: 2)
    // `checkedHistory` builds the log's `ConfigurationHistory`, with `old` as the initial configuration.
    return Leadership(by: 1, in: 2, checkedHistory(old, log), log, settings: settings)
  }

  /// Returns a log with `configuration` at index 2, from term 1, and a no-op at index 3, from term 2.
  private func makeLog(_ configuration: Configuration, committed: Index) -> Log {
    Log(
      [Entry(term: 1, .noop), Entry(term: 1, .configuration(configuration)), Entry(term: 2, .noop)],
      commitIndex: committed)
  }

  /// Returns the leader's answer to a request for `change`.
  private func answer(to change: MembershipChange, _ leadership: Leadership, _ log: Log) -> ChangeAnswer {
    leadership.refusal(of: change, checkedHistory(.none, log), log).map { .refused($0) } ?? .accepted
  }

  @Test("The leader keeps replicating to a server for a while after its removal is committed", .graded("§6"))
  func removed() {
    lab.inspect {
      func sendHeartbeats(_ count: Int, committed: Index, _ leadership: inout Leadership) {
        let log = makeLog(Configuration(voters: [3, 4]), committed: committed)
        var effects = Effects()
        for _ in 1...count {
          leadership.sendHeartbeats(checkedHistory(old, log), log, into: &effects)
        }
      }

      let history = checkedHistory(old, makeLog(Configuration(voters: [3, 4]), committed: 3))
      var leadership = makeLeadership()
      let allFollowers: ServerSet = [2, 3, 4, 7]
      try expect(leadership, history, recipients: allFollowers, "S1 is the leader, and {S3, S4} has replaced \(old)")

      sendHeartbeats(50, committed: 1, &leadership)
      try expect(leadership, history, recipients: allFollowers, "{S3, S4} is still uncommitted after 50 heartbeats")

      sendHeartbeats(19, committed: 3, &leadership)
      try expect(
        leadership, history, recipients: allFollowers,
        "{S3, S4} was committed 19 heartbeats ago, and `timeoutHeartbeats` is 20")

      sendHeartbeats(1, committed: 3, &leadership)
      try expect(
        leadership, history, recipients: [3, 4],
        "{S3, S4} was committed 20 heartbeats ago, and `timeoutHeartbeats` is 20")

      // Another removal has a grace period of its own.
      leadership.appendedConfiguration()
      let laterLog = Log([[3, 4], [4]].map { Entry(term: 2, .configuration(voters($0))) }, commitIndex: 2)
      let laterHistory = checkedHistory(old, laterLog)
      var effects = Effects()
      leadership.sendHeartbeats(laterHistory, laterLog, into: &effects)
      try require(
        leadership.recipients(laterHistory).contains(3), .convention(.changesComplete),
        """
        S3 was removed one heartbeat ago, after the grace period of an earlier removal had ended. Expected it among the \
        recipients, but got \(leadership.recipients(laterHistory)).
        """)

      leadership = makeLeadership()
      let voterSets: [ServerSet] = [[1, 2, 3, 4], [1, 2, 3], [1, 2]]
      let logWithTwoRemovals = Log(voterSets.map { Entry(term: 2, .configuration(voters($0))) }, commitIndex: 3)
      try expect(
        leadership, checkedHistory(.none, logWithTwoRemovals), recipients: [2, 3, 4],
        "S4 was removed, and S3 immediately after it")
    }
  }

  @Test(
    "A change is refused until an entry from the leader's term is committed", .graded("Thesis §4.1, erratum of 2015"))
  func tooEarly() {
    lab.inspect {
      for change in tracked([.add(4), .add(2), .remove(4), .replace(with: [])] as [MembershipChange]) {
        try expectAnswer(
          answer(to: change, makeLeadership(), makeLog(old, committed: 2)), .refused(.tooEarly),
          "S1, the leader of term 2, has not committed an entry from that term. It was asked to \(change)")
      }
      try expectAnswer(
        answer(to: .add(4), makeLeadership(), makeLog(old, committed: 3)), .accepted,
        "S1, the leader of term 2, has committed an entry from that term. It was asked to add S4")
    }
  }

  @Test("An invalid change is refused", .graded("§6"))
  func nonsense() {
    lab.inspect {
      let cases: [(MembershipChange, ChangeAnswer)] = [
        (.add(2), .refused(.alreadyMember(2))), (.remove(4), .refused(.notMember(4))),
        (.replace(with: []), .refused(.noVoterLeft)), (.replace(with: [1, 2, 3]), .refused(.unchanged)),
        (.add(7), .accepted), (.remove(2), .accepted), (.replace(with: [4, 5]), .accepted),
      ]
      for (change, expected) in tracked(cases) {
        try expectAnswer(
          answer(to: change, makeLeadership(), makeLog(old, committed: 3)), expected,
          "\(old) is committed. S1 was asked to \(change)")
      }

      let soleVoter = Configuration(voters: [1])
      try expectAnswer(
        answer(to: .remove(1), makeLeadership(), makeLog(soleVoter, committed: 3)), .refused(.noVoterLeft),
        "S1, the only voter, was asked to remove itself")
    }
  }

  @Test("The single-server method allows only one addition or removal at a time", .graded("Thesis §4.1"))
  func single() {
    lab.inspect {
      let cases: [(MembershipChange, ChangeAnswer)] = [
        (.replace(with: [1, 2]), .accepted), (.replace(with: [1, 2, 3, 4]), .accepted),
        (.replace(with: [1]), .refused(.moreThanOne)), (.replace(with: [1, 2, 4]), .refused(.moreThanOne)),
      ]
      for (change, expected) in tracked(cases) {
        try expectAnswer(
          answer(to: change, makeLeadership(singleServerChanges), makeLog(old, committed: 3)), expected,
          "\(old) is committed, and the single-server method is selected. S1 was asked to \(change)")
      }
    }
  }

  private func expect(_ leadership: Leadership, _ log: Log, next expected: ChangeStep?, _ context: String) throws {
    let found = leadership.nextStep(checkedHistory(old, log), log)
    func describe(_ step: ChangeStep?) -> String {
      switch step {
      case .append(let configuration): "append \(configuration)"
      case .announce(let outcome): "announce \(outcome)"
      case .stepDown: "step down"
      case nil: "none"
      }
    }
    try require(
      found == expected,
      .convention(.changesComplete),
      "\(context). Expected the next step to be \"\(describe(expected))\", but got \"\(describe(found))\".")
  }

  @Test(
    "At the start of a change, new servers must catch up to the end of the leader's log", .graded("§6; thesis §4.2.1"))
  func begins() {
    lab.inspect {
      let log = makeLog(old, committed: 2)
      let history = checkedHistory(old, log)
      var leadership = makeLeadership()

      // `isAwaited` records that an administrator is waiting for the outcome.
      leadership.begin(.replace(with: [2, 4, 5]), history, log)
      try require(
        leadership.catchUp?.learners == [4, 5] && leadership.catchUp?.target == [2, 4, 5] && leadership.isAwaited,
        .convention(.changesComplete),
        """
        S1, the leader of \(old), started a change to {S2, S4, S5}. Expected `isAwaited` to be true and `catchUp` to \
        have the learners {S4, S5} and the target {S2, S4, S5}, but `isAwaited` is \(leadership.isAwaited) and \
        `catchUp` has the learners \(leadership.catchUp?.learners ?? []) and the target \
        \(leadership.catchUp?.target ?? []).
        """)

      for (matchIndex, expected) in tracked([(2, .undecided), (3, .ready)] as [(Index, CatchUp.Verdict)]) {
        var catchUp = leadership.catchUp
        for id in tracked([4, 5] as [ServerID]) {
          catchUp?.receivedReply(from: id, matchIndex: matchIndex, snapshotBytes: 0, last: 3)
        }
        try require(
          catchUp?.verdict == expected,
          .convention(.changesComplete),
          """
          When the change started, S1's log ended at index 3 and was committed through index 2. The new servers have \
          reached index \(matchIndex). Expected the verdict \(expected), but got \
          \(catchUp.map { "\($0.verdict)" } ?? "no catch-up").
          """)
      }
    }
  }

  @Test("The leader replicates to both current members and new servers", .graded("§6; thesis §4.2.1"))
  func recipients() {
    lab.inspect {
      let log = makeLog(old, committed: 3)
      let history = checkedHistory(.none, log)
      var leadership = makeLeadership()
      try expect(leadership, history, recipients: [2, 3, 7], "S1 is the leader of \(old)")

      leadership.begin(.replace(with: [1, 2, 3, 4, 5]), adding: [4, 5], history, log)
      try expect(
        leadership, history, recipients: [2, 3, 4, 5, 7], "S1 is the leader of \(old), and S4 and S5 are catching up")

      leadership.announced()
      try expect(leadership, history, recipients: [2, 3, 7], "S1 is the leader of \(old) and has aborted a change")

      let jointHistory = checkedHistory(old, makeLog(oldAndNew, committed: 3))
      try expect(
        leadership, jointHistory, recipients: [2, 3, 4, 7],
        "S1 is the leader, and its current configuration is \(oldAndNew)")
    }
  }

  @Test("A change is refused while another is in progress", .graded("§6"))
  func anotherChange() {
    lab.inspect {
      for change in tracked([.add(5), .add(2), .remove(9), .replace(with: [])] as [MembershipChange]) {
        var catchingUp = makeLeadership()
        let log = makeLog(old, committed: 3)
        catchingUp.begin(.add(4), adding: [4], checkedHistory(.none, log), log)
        try expectAnswer(
          answer(to: change, catchingUp, log), .refused(.anotherChange),
          "While S4 was catching up, S1 was asked to \(change)")
        try expectAnswer(
          answer(to: change, makeLeadership(), makeLog(oldAndNew, committed: 3)), .refused(.anotherChange),
          "The current configuration is C_old,new, which is committed. S1 was asked to \(change)")

        let uncommittedLog = Log(
          [Entry(term: 1, .configuration(oldAndNew)), Entry(term: 2, .noop), Entry(term: 2, .configuration(old))],
          commitIndex: 2)
        try expectAnswer(
          answer(to: change, makeLeadership(), uncommittedLog), .refused(.anotherChange),
          "C_old,new and an entry from term 2 are committed, but C_new is not. S1 was asked to \(change)")
      }
    }
  }

  /// Returns a leader's state and log after the new server S4 has caught up, or has failed to.
  private func runCatchUp(
    _ settings: Settings = Settings(), fails: Bool = false
  ) -> (leadership: Leadership, log: Log) {
    var log = makeLog(old, committed: 3)
    let history = checkedHistory(old, log)
    var leadership = makeLeadership(settings)
    var effects = Effects()
    leadership.begin(.add(4), adding: [4], history, log)
    if fails {
      for _ in 1...20 { leadership.sendHeartbeats(history, log, into: &effects) }
    } else {
      leadership.sendHeartbeats(history, log, into: &effects)
      let reply = AppendEntries.Reply(term: 2, number: 0, outcome: .matched(through: 3))
      leadership.receive(reply, from: 4, &log, history, nil, into: &effects)
    }
    return (leadership, log)
  }

  @Test("The leader appends a configuration only when no server needs to catch up", .graded("§6; thesis §4.1, §4.2.1"))
  func caughtUp() {
    lab.inspect {
      let log = makeLog(old, committed: 3)
      var addition = makeLeadership()
      let history = checkedHistory(old, log)
      addition.begin(.add(4), adding: [4], history, log)
      try expect(addition, log, next: nil, "S4 is being added and has not caught up")

      var removal = makeLeadership()
      removal.begin(.remove(3), adding: [], history, log)
      try expect(
        removal, log, next: .append(Configuration(groups: [[1, 2, 3], [1, 2]], learners: [7])),
        "S3 is being removed, and there are no new servers")

      var singleServerRemoval = makeLeadership(singleServerChanges)
      singleServerRemoval.begin(.remove(3), adding: [], history, log)
      try expect(
        singleServerRemoval, log, next: .append(Configuration(voters: [1, 2], learners: [7])),
        "S3 is being removed with the single-server method")
    }
  }

  @Test("The leader tracks catch-up progress from a new server's replies", .graded("Thesis §4.2.1"))
  func progress() {
    lab.inspect {
      let (jointLeadership, jointLog) = runCatchUp()
      try expect(
        jointLeadership, jointLog, next: .append(Configuration(groups: [[1, 2, 3], [1, 2, 3, 4]], learners: [7])),
        "S4 is being added and has acknowledged index 3, the end of S1's log")

      let (singleServerLeadership, singleServerLog) = runCatchUp(singleServerChanges)
      try expect(
        singleServerLeadership, singleServerLog, next: .append(Configuration(voters: [1, 2, 3, 4], learners: [7])),
        "S4 is being added with the single-server method and has acknowledged index 3, the end of S1's log")
      try ExhaustiveChecks.adding()
    }
  }

  @Test("The leader resets a server's replication progress when the server is added again", .graded("Thesis §3.8"))
  func addedAgain() {
    lab.inspect {
      let formerConfiguration = Configuration(voters: [1, 2, 3, 4])
      var log = makeLog(Configuration(voters: [1, 2, 3]), committed: 3)
      let history = checkedHistory(formerConfiguration, log)
      var leadership = Leadership(by: 1, in: 2, history, log, settings: Settings())
      var effects = Effects()
      leadership.sendHeartbeats(history, log, into: &effects)
      for id in tracked([2, 4] as [ServerID]) {
        let reply = AppendEntries.Reply(term: 2, number: 0, outcome: .matched(through: 3))
        leadership.receive(reply, from: id, &log, history, nil, into: &effects)
      }

      leadership.begin(.add(4), adding: [4], history, log)
      func matchIndex(of id: ServerID) -> Index? {
        leadership.replication.followers.first { $0.follower == id }?.matchIndex
      }
      try require(
        matchIndex(of: 4) == 0 && matchIndex(of: 2) == 3, .convention(.followerProgress),
        """
        S2 and the removed server S4 had acknowledged index 3 when S4 was added again. Expected matchIndex 3 for S2 \
        and 0 for S4, which may have lost its disk, but got \(matchIndex(of: 2) ?? 0) and \
        \(matchIndex(of: 4).map { "\($0)" } ?? "unknown").
        """)
    }
  }

  @Test("The leader announces the failure if a new server does not catch up", .graded("Thesis §4.2.1"))
  func notCaughtUp() {
    lab.inspect {
      var (leadership, log) = runCatchUp(fails: true)
      try expect(
        leadership, log, next: .announce(.notCaughtUp([4])), "S4 is being added and has not replied to 20 heartbeats")
      leadership.announced()
      try expect(leadership, log, next: nil, "The leader has already announced that the change was aborted")
    }
  }

  @Test("A removed leader announces the completed change before it steps down", .graded("§6, Figure 11"))
  func done() {
    lab.inspect {
      let withoutLeader = Configuration(voters: [2, 3], learners: [7])
      var leadership = makeLeadership()
      let initialLog = makeLog(old, committed: 3)
      leadership.begin(.remove(1), adding: [], checkedHistory(old, initialLog), initialLog)
      leadership.appendedConfiguration()

      let log = makeLog(withoutLeader, committed: 3)
      let uncommittedLog = Log(
        [Entry(term: 1, .configuration(old)), Entry(term: 2, .noop), Entry(term: 2, .configuration(withoutLeader))],
        commitIndex: 2)
      try expect(
        leadership, uncommittedLog, next: nil,
        "S1 is the leader, and its current configuration, \(withoutLeader), is uncommitted")
      try expect(
        leadership, makeLog(oldAndNew, committed: 3),
        next: .append(Configuration(voters: [3, 4], learners: [7])), "S1 is the leader, and \(oldAndNew) is committed")
      try expect(
        leadership, log, next: .announce(.done(withoutLeader)),
        "S1 is the leader, \(withoutLeader) is committed, and an administrator is waiting for the outcome")

      leadership.announced()
      try expect(
        leadership, log, next: .stepDown,
        "S1 is the leader, \(withoutLeader) is committed, and the outcome has been announced")
      try expect(
        makeLeadership(), makeLog(oldAndNew, committed: 3),
        next: .append(Configuration(voters: [3, 4], learners: [7])),
        "An earlier leader appended \(oldAndNew), which is committed, and no administrator is waiting")
      try expect(
        makeLeadership(), makeLog(old, committed: 3), next: nil,
        "\(old) is committed, and no administrator is waiting")
      try ExhaustiveChecks.leadership()
    } whileOpen: {
      try ExhaustiveChecks.leadership()
    }
  }

  /// Requires that the leader replicates to exactly the expected servers.
  private func expect(
    _ leadership: Leadership, _ history: ConfigurationHistory, recipients expected: ServerSet, _ context: String
  ) throws {
    let found = leadership.recipients(history)
    try require(
      found == expected,
      .convention(.changesComplete),
      "\(context). Expected the recipients to be \(expected), but got \(found).",
      advice: "Include the other members, the servers that are catching up and, for a while, the removed servers.")
  }
}
