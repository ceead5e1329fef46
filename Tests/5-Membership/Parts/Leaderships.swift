import Checkers
import LabSuite
import LogReplication
import Membership
import Snapshots
import Testing
import Vocabulary

/// Tests of a part: what exists only while a server leads (§6).
@Suite("The leader's part in a change")
struct Leaderships {
  private let old = Configuration(voters: [1, 2, 3], learners: [7])
  private let both = Configuration(groups: [[1, 2, 3], [3, 4]], learners: [7])

  /// A leadership of S1 in term 2.
  private func leadership(_ settings: Settings = Settings()) -> Leadership {
    let log = log(old, committed: 2)
    return Leadership(by: 1, in: 2, ConfigurationHistory(old, log), log, settings: settings)
  }

  /// A log with this configuration at 2, of term 1, and a no-op of term 2 at 3.
  private func log(_ configuration: Configuration, committed: Index) -> Log {
    Log(
      [Entry(term: 1, .noop), Entry(term: 1, .configuration(configuration)), Entry(term: 2, .noop)],
      commitIndex: committed)
  }

  private func refusal(
    of change: MembershipChange, _ leadership: Leadership, _ log: Log
  ) -> ChangeAnswer {
    leadership.refusal(of: change, ConfigurationHistory(.none, log), log).map { .refused($0) } ?? .accepted
  }

  @Test("Removed servers receive the log for a while after their removal is committed", .graded("§6"))
  func removed() {
    lab.inspect {
      func heartbeats(_ count: Int, committed: Index, _ leadership: inout Leadership) {
        var (log, effects) = (self.log(Configuration(voters: [3, 4]), committed: committed), Effects())
        for _ in 1...count {
          leadership.sendHeartbeats(ConfigurationHistory(old, log), log, into: &effects)
        }
      }
      let history = ConfigurationHistory(old, log(Configuration(voters: [3, 4]), committed: 3))
      var leadership = leadership()
      let all: ServerSet = [2, 3, 4, 7]
      try expect(leadership, history, all, "S1 leads, and \(old) was replaced by {S3, S4}")
      heartbeats(50, committed: 1, &leadership)
      try expect(leadership, history, all, "{S3, S4} is not committed for 50 heartbeats")
      heartbeats(19, committed: 3, &leadership)
      try expect(leadership, history, all, "{S3, S4} has been committed for 19 heartbeats, and the patience is 20")
      heartbeats(1, committed: 3, &leadership)
      try expect(leadership, history, [3, 4], "{S3, S4} has been committed for 20 heartbeats, and the patience is 20")
      leadership.appendedConfiguration()
      try expect(leadership, history, all, "Another configuration was appended")
    }
  }

  @Test("A change is refused before an entry of this term is committed", .graded("Thesis §4.1, erratum of 2015"))
  func tooEarly() {
    lab.inspect {
      for change in noted([.add(4), .add(2), .remove(4), .replace(with: [])] as [MembershipChange]) {
        try expectAnswer(
          refusal(of: change, leadership(), self.log(old, committed: 2)), .refused(.tooEarly),
          "S1 leads term 2 and has committed nothing of it. It is asked to \(change)")
      }
      try expectAnswer(
        refusal(of: .add(4), leadership(), self.log(old, committed: 3)), .accepted,
        "S1 leads term 2 and has committed an entry of it. It is asked to add S4")
    }
  }

  @Test("A change is refused while another one is under way", .graded("§6"))
  func anotherChange() {
    lab.inspect {
      for change in noted([.add(5), .add(2), .remove(9), .replace(with: [])] as [MembershipChange]) {
        var catchingUp = leadership()
        let log = self.log(old, committed: 3)
        catchingUp.begin(.add(4), ConfigurationHistory(.none, log), log)
        try expectAnswer(
          refusal(of: change, catchingUp, log), .refused(.anotherChange),
          "S4 catches up. S1 is asked to \(change)")
        try expectAnswer(
          refusal(of: change, leadership(), self.log(both, committed: 3)), .refused(.anotherChange),
          "C_old,new is in force and committed. S1 is asked to \(change)")
        let uncommitted = Log(
          [Entry(term: 1, .configuration(both)), Entry(term: 2, .noop), Entry(term: 2, .configuration(old))],
          commitIndex: 2)
        try expectAnswer(
          refusal(of: change, leadership(), uncommitted), .refused(.anotherChange),
          "C_old,new and an entry of term 2 are committed, and C_new is not. S1 is asked to \(change)")
      }
    }
  }

  @Test("A change that makes no sense is refused", .graded("§6"))
  func nonsense() {
    lab.inspect {
      let cases: [(MembershipChange, ChangeAnswer)] = [
        (.add(2), .refused(.alreadyMember(2))), (.remove(4), .refused(.notMember(4))),
        (.replace(with: []), .refused(.noVoterLeft)), (.replace(with: [1, 2, 3]), .refused(.unchanged)),
        (.add(7), .accepted), (.remove(2), .accepted), (.replace(with: [4, 5]), .accepted),
      ]
      for (change, expected) in noted(cases) {
        try expectAnswer(
          refusal(of: change, leadership(), self.log(old, committed: 3)), expected,
          "\(old) is committed. S1 is asked to \(change)")
      }
      let alone = Configuration(voters: [1])
      try expectAnswer(
        refusal(of: .remove(1), leadership(), self.log(alone, committed: 3)), .refused(.noVoterLeft),
        "S1 is the only voter. It is asked to remove S1")
    }
  }

  @Test("By the single-server method one server is added or removed at a time", .graded("Thesis §4.1"))
  func single() {
    lab.inspect {
      let cases: [(MembershipChange, ChangeAnswer)] = [
        (.replace(with: [1, 2]), .accepted), (.replace(with: [1, 2, 3, 4]), .accepted),
        (.replace(with: [1]), .refused(.moreThanOne)), (.replace(with: [1, 2, 4]), .refused(.moreThanOne)),
      ]
      for (change, expected) in noted(cases) {
        try expectAnswer(
          refusal(of: change, leadership(oneAtATime), self.log(old, committed: 3)), expected,
          "\(old) is committed, one server at a time may be added or removed, and S1 is asked to \(change)")
      }
    }
  }

  private func expect(_ leadership: Leadership, _ log: Log, next expected: ChangeStep?, _ story: String) throws {
    let found = leadership.nextStep(ConfigurationHistory(old, log), log)
    func text(_ step: ChangeStep?) -> String {
      switch step {
      case .append(let configuration): "append \(configuration)"
      case .announce(let outcome): "announce \"\(outcome)\""
      case .stepDown: "step down"
      case nil: "none"
      }
    }
    try require(
      found == expected, .changesComplete, "\(story). Expected: \(text(expected)). The next step is: \(text(found)).")
  }

  @Test("A change begins with its new servers, which catch up with the leader's log", .graded("§6; thesis §4.2.1"))
  func begins() {
    lab.inspect {
      let log = self.log(old, committed: 2)
      let history = ConfigurationHistory(old, log)
      var leadership = leadership()
      leadership.begin(.replace(with: [2, 4, 5]), history, log)
      try require(
        leadership.catchUp?.learners == [4, 5] && leadership.catchUp?.target == [2, 4, 5] && leadership.isAwaited,
        .changesComplete,
        """
        S1 leads \(old), and a change to {S2, S4, S5} begins. Expected: an administrator waits for its outcome, and \
        {S4, S5} catch up. \(leadership.isAwaited ? "One waits" : "None waits"), and those that catch up are \
        \(leadership.catchUp?.learners ?? []), for a change to \(leadership.catchUp?.target ?? []).
        """)
      for (end, expected) in noted([(2, .undecided), (3, .ready)] as [(Index, CatchUp.Verdict)]) {
        var catchUp = leadership.catchUp
        for id in noted([4, 5] as [ServerID]) {
          catchUp?.receivedReply(from: id, matchIndex: end, snapshotBytes: 0, last: 3)
        }
        try require(
          catchUp?.verdict == expected, .changesComplete,
          """
          S1's log ends at 3 and is committed up to 2 when a change begins, and the new servers hold the entries up to \
          \(end). Expected: they have \(end == 3 ? "" : "not ")caught up. It is not so.
          """)
      }
    }
  }

  @Test("What is known of a server that is added again is forgotten", .graded("Thesis §11.7.2"))
  func addedAgain() {
    lab.inspect {
      let former = Configuration(voters: [1, 2, 3, 4])
      var log = self.log(Configuration(voters: [1, 2, 3]), committed: 3)
      let history = ConfigurationHistory(former, log)
      var leadership = Leadership(by: 1, in: 2, history, log, settings: Settings())
      var effects = Effects()
      leadership.sendHeartbeats(history, log, into: &effects)
      for id in noted([2, 4] as [ServerID]) {
        let reply = AppendEntries.Reply(term: 2, number: 0, outcome: .matched(through: 3))
        leadership.receive(reply, from: id, &log, history, nil, into: &effects)
      }
      leadership.begin(.add(4), history, log)
      func match(_ id: ServerID) -> Index? { leadership.replication.followers.first { $0.follower == id }?.matchIndex }
      try require(
        match(4) == 0 && match(2) == 3, .progress,
        """
        S2, and S4, which was removed, hold the log up to 3. S4 is added again. Expected: matchIndex 3 for S2, and 0 \
        for S4, which may have lost its disk. They are \(match(2) ?? 0) and \
        \(match(4).map { "\($0)" } ?? "unknown").
        """)
    }
  }

  /// A leadership in which S4, which is to be added, has caught up or failed.
  private func catchUp(_ settings: Settings = Settings(), fails: Bool = false) -> (leadership: Leadership, log: Log) {
    var log = self.log(old, committed: 3)
    let history = ConfigurationHistory(old, log)
    var leadership = leadership(settings)
    var effects = Effects()
    leadership.begin(.add(4), history, log)
    if fails {
      for _ in 1...20 { leadership.sendHeartbeats(history, log, into: &effects) }
    } else {
      leadership.sendHeartbeats(history, log, into: &effects)
      let reply = AppendEntries.Reply(term: 2, number: 0, outcome: .matched(through: 3))
      leadership.receive(reply, from: 4, &log, history, nil, into: &effects)
    }
    return (leadership, log)
  }

  @Test("When the new servers have caught up, C_old,new is appended", .graded("§6; thesis §4.1, §4.2.1"))
  func caughtUp() {
    lab.inspect {
      let log = self.log(old, committed: 3)
      var unfinished = leadership()
      let history = ConfigurationHistory(old, log)
      unfinished.begin(.add(4), history, log)
      try expect(unfinished, log, next: nil, "S4 is to be added, and has not caught up")
      var removal = leadership()
      removal.begin(.remove(3), history, log)
      try expect(
        removal, log, next: .append(Configuration(groups: [[1, 2, 3], [1, 2]], learners: [7])),
        "S3 is to be removed, and there are no new servers")
      var single = leadership(oneAtATime)
      single.begin(.remove(3), history, log)
      try expect(
        single, log, next: .append(Configuration(voters: [1, 2], learners: [7])),
        "S3 is to be removed, and single servers are added and removed")
    }
  }

  @Test("A reply of a new server tells the catch-up how far the server is", .graded("Thesis §4.2.1"))
  func progress() {
    lab.inspect {
      let (ready, log) = catchUp()
      try expect(
        ready, log, next: .append(Configuration(groups: [[1, 2, 3], [1, 2, 3, 4]], learners: [7])),
        "S4 is to be added, and has replied that its log matches up to 3, as far as S1's log goes")
      let (single, other) = catchUp(oneAtATime)
      try expect(
        single, other, next: .append(Configuration(voters: [1, 2, 3, 4], learners: [7])),
        "S4 is to be added and has caught up, and single servers are added and removed")
    }
  }

  @Test("When a new server does not catch up, that is announced", .graded("Thesis §4.2.1"))
  func notCaughtUp() {
    lab.inspect {
      var (leadership, log) = catchUp(fails: true)
      try expect(
        leadership, log, next: .announce(.notCaughtUp([4])), "S4 is to be added, and does not reply to 20 heartbeats")
      leadership.announced()
      try expect(leadership, log, next: nil, "The change was given up, and that was announced")
    }
  }

  @Test("When C_new is committed, that is announced, before a removed leader steps down", .graded("§6, Figure 11"))
  func done() {
    lab.inspect {
      let outside = Configuration(voters: [2, 3], learners: [7])
      var leadership = leadership()
      let before = self.log(old, committed: 3)
      leadership.begin(.remove(1), ConfigurationHistory(old, before), before)
      leadership.appendedConfiguration()
      let log = self.log(outside, committed: 3)
      let uncommitted = Log(
        [Entry(term: 1, .configuration(old)), Entry(term: 2, .noop), Entry(term: 2, .configuration(outside))],
        commitIndex: 2)
      try expect(leadership, uncommitted, next: nil, "\(outside) is in force and not committed, and S1 leads")
      try expect(
        leadership, self.log(both, committed: 3),
        next: .append(Configuration(voters: [3, 4], learners: [7])), "\(both) is committed, and S1 leads")
      try expect(
        leadership, log, next: .announce(.done(outside)),
        "\(outside) is committed, S1 leads, and an administrator waits for the outcome")
      leadership.announced()
      try expect(leadership, log, next: .stepDown, "\(outside) is committed, S1 leads, and the outcome was announced")
      try expect(
        self.leadership(), self.log(both, committed: 3), next: .append(Configuration(voters: [3, 4], learners: [7])),
        "\(both), which another leader appended, is committed, and no administrator waits")
      try expect(
        self.leadership(), self.log(old, committed: 3), next: nil, "\(old) is committed, and no administrator waits")
    }
  }

  private func expect(_ leadership: Leadership, _ history: ConfigurationHistory, _ expected: ServerSet, _ story: String)
    throws
  {
    let found = leadership.recipients(history)
    try require(
      found == expected, .changesComplete,
      "\(story). Expected recipients: \(expected). They are \(found).",
      advice: "Which servers need the log besides the members, from when, and for how long?")
  }

  @Test("Members and new servers receive the log", .graded("§6; thesis §4.2.1"))
  func recipients() {
    lab.inspect {
      let log = self.log(old, committed: 3)
      let history = ConfigurationHistory(.none, log)
      var leadership = leadership()
      try expect(leadership, history, [2, 3, 7], "S1 leads \(old)")
      leadership.begin(.replace(with: [1, 2, 3, 4, 5]), history, log)
      try expect(leadership, history, [2, 3, 4, 5, 7], "S1 leads \(old), and S4 and S5 catch up")
      leadership.announced()
      try expect(leadership, history, [2, 3, 7], "S1 leads \(old), and the change was given up")
      let joint = ConfigurationHistory(old, self.log(both, committed: 3))
      try expect(leadership, joint, [2, 3, 4, 7], "S1 leads, and \(both) is in force")
    }
  }

}
