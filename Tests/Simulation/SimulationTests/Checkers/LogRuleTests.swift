import TestTraits
import Testing
import Vocabulary

@testable import Checkers
@testable import Simulator

/// Each rule about logs complains about the step that breaks it, and about the right thing.
@Suite("Log rules", .deadline)
struct LogRuleTests {
  private typealias Story = (inout Play) throws -> Void

  /// A cluster of three, of which only the steps exist.
  private struct Play {
    var rules = LogRules(Configuration(voters: [1, 2, 3]), servers: 3)
    private var views: [ServerID: ServerView] = [:]
    /// The configuration of servers in the next steps. If it has an index, it is the last entry of their logs.
    var membership: MembershipStatus?

    /// A server becomes what it is said to be: its log has entries of these terms, the last of them under another name.
    mutating func step(
      _ id: ServerID, _ event: Step.Event = .timer(.election), term: Term = 1, leads: Bool = false, _ terms: [Term],
      named name: String? = nil, committed: Index = 0, knows followers: [Status.Follower] = [],
      _ effects: [Effect] = []
    ) throws {
      var log = terms.enumerated().map { Entry(term: $1, .command(Array("\($1).\($0 + 1)".utf8))) }
      if let name, let last = log.popLast() { log.append(Entry(term: last.term, .command(Array(name.utf8)))) }
      if let membership, membership.index > 0, let last = log.popLast() {
        log.append(Entry(term: last.term, .configuration(membership.configuration)))
      }
      let after = ServerView(
        Status(
          term: term, vote: nil, role: leads ? .leader : .follower(of: nil), last: log.lastPosition,
          commitIndex: committed, followers: followers), membership: membership)
      let step = Step(
        time: .start, server: id, event: event, before: event == .boot ? nil : views[id], after: after,
        effects: effects)
      views[id] = after
      try rules.check(step, state: PersistentState(entries: log))
    }

    mutating func crash(_ id: ServerID) throws {
      let step = Step(time: .start, server: id, event: .crash, before: views[id], after: nil, effects: [])
      try rules.check(step, state: PersistentState())
    }

    func apply(_ term: Term, _ index: Index) -> Effect {
      .apply(Entry(term: term, .command(Array("\(term).\(index)".utf8))), at: index)
    }
  }

  private func append(
    _ terms: [Term], after previous: LogPosition = .origin, of term: Term = 1, committed: Index = 0
  ) -> Step.Event {
    let entries = zip(terms, previous.index.next...).map { Entry(term: $0, .command(Array("\($0).\($1)".utf8))) }
    return .message(
      .appendEntries(AppendEntries(term: term, previous: previous, entries: entries, commitIndex: committed)), from: 1)
  }

  private func reply(
    _ outcome: AppendEntries.Reply.Outcome, of term: Term = 1, number: RequestNumber = 0
  ) -> Effect {
    .send(.appendEntriesReply(AppendEntries.Reply(term: term, number: number, outcome: outcome)), to: 1)
  }

  /// A leader's request to S2.
  private func request(_ number: RequestNumber, committed: Index = 0) -> Effect {
    .send(.appendEntries(AppendEntries(term: 1, number: number, previous: .origin, commitIndex: committed)), to: 2)
  }

  private func guilt(_ story: Story) -> Property? { violation(enforcing: .all, story)?.property }

  private func violation(enforcing conventions: Conventions, _ story: Story) -> Violation? {
    var play = Play()
    play.rules.conventions = conventions
    do {
      for id in [1, 2, 3] as [ServerID] { try play.step(id, .boot, []) }
      try story(&play)
      return nil
    } catch {
      return error as? Violation
    }
  }

  @Test("correct replication violates no rule")
  func innocence() {
    let property = guilt { play in
      try play.step(1, leads: true, [1])
      try play.step(2, append([1]), [1], [reply(.matched(through: 1))])
      let matches = [
        Status.Follower(id: 2, matchIndex: 1, nextIndex: 2), Status.Follower(id: 3, matchIndex: 0, nextIndex: 2),
      ]
      try play.step(1, leads: true, [1], committed: 1, knows: matches, [play.apply(1, 1)])
      try play.step(
        2, append([], after: LogPosition(term: 1, index: 1), committed: 1), [1], committed: 1, [play.apply(1, 1)])
    }
    #expect(property == nil)
  }

  /// Expects that the first story breaks only a convention, and that the second is unsafe even without conventions.
  private func expect(harmless: Story, unsafe harmful: Story, at location: SourceLocation = #_sourceLocation) {
    #expect(violation(enforcing: .all, harmless)?.category == .convention, sourceLocation: location)
    #expect(violation(enforcing: .ignored, harmless) == nil, sourceLocation: location)
    #expect(violation(enforcing: .ignored, harmful)?.category == .safety, sourceLocation: location)
  }

  @Test("a follower may store part of a request, but may not acknowledge the rest")
  func partialStorage() {
    func acknowledge(_ index: Index) -> Story {
      { try $0.step(2, append([1, 1]), [1], [reply(.matched(through: index))]) }
    }
    expect(harmless: acknowledge(1), unsafe: acknowledge(2))
  }

  @Test("a follower may remove an entry that conflicts with the previous position, but no earlier one")
  func earlyTruncation() {
    func keep(_ terms: [Term]) -> Story {
      { play in
        try play.step(2, append([1, 1]), [1, 1])
        try play.step(2, append([], after: LogPosition(term: 2, index: 2), of: 2), term: 2, terms)
      }
    }
    expect(harmless: keep([1]), unsafe: keep([]))
  }

  @Test("an entry from an earlier term may be committed only if every server is known to store it")
  func commitOnAll() {
    func commit(matchOfS3: Index) -> Story {
      { play in
        for id in [1, 2, 3] as [ServerID] { try play.step(id, append([1]), [1]) }
        try play.step(1, term: 2, leads: true, [1])
        let matches = [
          Status.Follower(id: 2, matchIndex: 1, nextIndex: 2),
          Status.Follower(id: 3, matchIndex: matchOfS3, nextIndex: 2),
        ]
        try play.step(1, term: 2, leads: true, [1], committed: 1, knows: matches, [play.apply(1, 1)])
      }
    }
    expect(harmless: commit(matchOfS3: 1), unsafe: commit(matchOfS3: 0))
  }

  @Test("mismatched entries and unjustified log changes are detected")
  func matching() {
    let twins = guilt { play in
      try play.step(1, leads: true, [1])
      try play.step(2, leads: true, [1], named: "other")
    }
    #expect(twins == .logMatching)
    #expect(guilt { try $0.step(2, .timer(.election), [1]) } == .logMatching)
    #expect(guilt { try $0.step(2, append([1], after: LogPosition(term: 1, index: 4)), [1]) } == .logMatching)
    #expect(guilt { try $0.step(2, append([1, 1]), [1]) } == .logMatching)
    #expect(guilt { try $0.step(2, append([1], of: 1), term: 2, [1]) } == .staleTerm)
  }

  @Test("a wrong term after installing a snapshot is reported with the expected and the actual term")
  func wrongBaseTerm() {
    let configuration = Configuration(voters: [1, 2, 3])
    let (right, wrong) = (LogPosition(term: 2, index: 1), LogPosition(term: 0, index: 1))
    func install(saved: LogPosition, base: LogPosition, last: LogPosition) -> String {
      var rules = LogRules(configuration, servers: 3, compactsLog: true)
      rules.conventions = .ignored
      rules.recordCommitted(Entry(term: 2, .command([1])), in: 2)
      rules.snapshots[right.index] = [[7]]
      let metadata = SnapshotMetadata(last: right, configuration: configuration)
      let chunk = InstallSnapshot(term: 2, snapshot: metadata, offset: 0, data: [7], isLast: true)
      let before = Status(term: 2, vote: nil, role: .follower(of: 1), last: .origin, commitIndex: 0)
      let after = Status(term: 2, vote: nil, role: .follower(of: 1), last: last, commitIndex: 1)
      let step = Step(
        time: .start, server: 2, event: .message(.installSnapshot(chunk), from: 1), before: ServerView(before),
        after: ServerView(after, base: base), effects: [])
      let snapshot = Snapshot(SnapshotMetadata(last: saved, configuration: configuration), data: [7])
      let violation = #expect(throws: Violation.self) {
        try rules.check(step, state: PersistentState(snapshot: snapshot))
      }
      #expect(violation?.advice == LogRules.baseTermAdvice)
      return violation?.explanation ?? ""
    }
    #expect(install(saved: right, base: right, last: wrong).hasSuffix("term 2, but its status reports term 0."))
    #expect(install(saved: right, base: wrong, last: wrong).hasSuffix("term 2, but it has term 0."))
    #expect(install(saved: wrong, base: wrong, last: wrong).hasSuffix("term 2 at index 1, but got term 0."))
  }

  @Test("a leader may not remove entries or append entries from another term")
  func appendOnly() {
    let dropped = guilt { play in
      try play.step(1, leads: true, [1, 1])
      try play.step(1, leads: true, [1])
    }
    #expect(dropped == .leaderAppendOnly)
    #expect(guilt { try $0.step(1, term: 2, leads: true, [1]) } == .leaderAppendOnly)
  }

  @Test("neither a stale request nor a crash may remove acknowledged entries")
  func durability() {
    let shortened = guilt { play in
      try play.step(2, append([1, 1]), [1, 1])
      try play.step(2, append([1]), [1])
    }
    #expect(shortened == .durability)
    let forgotten = guilt { play in
      try play.step(2, append([1, 1]), [1, 1], [reply(.matched(through: 2))])
      try play.crash(2)
      try play.step(2, .boot, [1])
    }
    #expect(forgotten == .durability)
  }

  @Test("the commit index may not decrease or advance to an entry that is not safe to commit")
  func commits() {
    #expect(guilt { try $0.step(1, leads: true, [1], committed: 1) } == .leaderCompleteness)
    let earlier = guilt { play in
      for id in [1, 2, 3] as [ServerID] { try play.step(id, append([1]), [1]) }
      try play.step(1, term: 2, leads: true, [1], committed: 1)
    }
    #expect(earlier == .leaderCompleteness)
    #expect(
      guilt { try $0.step(2, append([1, 1], committed: 9), [1, 1], committed: 2, [$0.apply(1, 1)]) } == .replication)
    let beyond = guilt { play in
      try play.step(2, append([1, 1]), [1, 1])
      try play.step(
        2, append([1], of: 2, committed: 9), term: 2, [1, 1], committed: 2, [play.apply(1, 1), play.apply(1, 2)])
    }
    #expect(beyond == .stateMachineSafety)
    let backwards = guilt { play in
      try play.step(2, append([1], committed: 1), [1], committed: 1, [play.apply(1, 1)])
      try play.step(2, .timer(.election), [1], committed: 0)
    }
    #expect(backwards == .commitIndex)
  }

  @Test("a leader may commit under one configuration and append the next in the same step")
  func commitsBeforeAChange() {
    func commit(isHeldByS2: Bool) -> Property? {
      guilt { play in
        if isHeldByS2 { try play.step(2, append([1]), [1]) }
        play.membership = MembershipStatus(configuration: Configuration(voters: [1, 2, 3]), index: 0, isSticky: true)
        try play.step(1, leads: true, [1])
        let joint = Configuration(groups: [[1, 2, 3], [1, 3]])
        play.membership = MembershipStatus(configuration: joint, index: 2, isSticky: true)
        try play.step(1, leads: true, [1, 1], committed: 1, [play.apply(1, 1)])
      }
    }
    #expect(commit(isHeldByS2: true) == nil)
    #expect(commit(isHeldByS2: false) == .leaderCompleteness)
  }

  @Test("an entry may not be applied twice, applied early or left unapplied")
  func applying() {
    #expect(guilt { try $0.step(2, append([1], committed: 1), [1], committed: 1) } == .replication)
    #expect(
      guilt { play in
        try play.step(2, append([1], committed: 1), [1], committed: 1, [play.apply(1, 1), play.apply(1, 1)])
      } == .stateMachineSafety)
    #expect(guilt { try $0.step(2, append([1]), [1], [$0.apply(1, 1)]) } == .stateMachineSafety)
  }

  @Test("a leader's matchIndex and nextIndex must be consistent with the logs")
  func progress() {
    let knows = { (match: Index, next: Index) in [Status.Follower(id: 2, matchIndex: match, nextIndex: next)] }
    #expect(guilt { try $0.step(1, leads: true, [1], knows: knows(1, 2)) } == .followerProgress)
    let later = { (match: Index, next: Index) in
      guilt { play in
        try play.step(1, leads: true, [1], knows: knows(0, 1))
        try play.step(1, leads: true, [1, 1], knows: knows(match, next))
      }
    }
    #expect(later(1, 2) == .followerProgress)
    #expect(later(0, 4) == .followerProgress)
    #expect(later(0, 0) == .followerProgress)
    #expect(later(0, 3) == nil)
  }

  @Test("a follower's reply must be consistent with its log")
  func answers() {
    #expect(guilt { try $0.step(2, append([1]), [1], [reply(.matched(through: 2))]) } == .followerProgress)
    #expect(guilt { try $0.step(2, append([1]), [1], [reply(.matched(through: 0))]) } == .replication)
    #expect(guilt { try $0.step(2, append([1]), [1], [reply(.conflict(at: .origin, hint: .origin))]) } == .replication)
    let far = LogPosition(term: 1, index: 5)
    #expect(guilt { try $0.step(2, append([], after: far), [], [reply(.matched(through: 5))]) } == .logMatching)
    #expect(
      guilt { try $0.step(2, append([], after: far), [], [reply(.conflict(at: far, hint: far))]) } == .followerProgress)
  }

  @Test("request numbers must increase, and a reply must echo its request's number")
  func numbers() {
    #expect(guilt { try $0.step(2, append([1]), [1], [reply(.matched(through: 1), number: 3)]) } == .requestNumbers)
    let sent = { (numbers: [RequestNumber]) in
      guilt { play in
        let knows = [Status.Follower(id: 2, matchIndex: 0, nextIndex: 1)]
        for number in numbers { try play.step(1, leads: true, [1], knows: knows, [request(number)]) }
      }
    }
    #expect(sent([0, 1, 4]) == nil)
    #expect(sent([0, 1, 1]) == .requestNumbers)
    #expect(sent([5, 4]) == .requestNumbers)
  }

  @Test("matchIndex may decrease only to zero, and only after a current conflict at or below it")
  func startingOver() {
    func fall(to match: Index, number: RequestNumber, _ outcome: AppendEntries.Reply.Outcome) -> Property? {
      guilt { play in
        let knows = { (match: Index) in [Status.Follower(id: 2, matchIndex: match, nextIndex: 3)] }
        try play.step(2, append([1, 1]), [1, 1])
        try play.step(1, leads: true, [1, 1], knows: knows(0), [request(0)])
        let applied = [play.apply(1, 1), play.apply(1, 2)]
        try play.step(
          1, leads: true, [1, 1], committed: 2, knows: knows(2), applied + [request(1, committed: 2)])
        let reply = AppendEntries.Reply(term: 1, number: number, outcome: outcome)
        try play.step(
          1, .message(.appendEntriesReply(reply), from: 2), leads: true, [1, 1], committed: 2, knows: knows(match))
      }
    }
    let conflict = { (index: Index) in
      AppendEntries.Reply.Outcome.conflict(at: LogPosition(term: 1, index: index), hint: .origin)
    }
    #expect(fall(to: 0, number: 1, conflict(2)) == nil)
    #expect(fall(to: 0, number: 0, conflict(2)) == .followerProgress, "The conflict is stale.")
    #expect(fall(to: 1, number: 1, conflict(2)) == .followerProgress, "matchIndex does not drop to zero.")
    #expect(fall(to: 0, number: 1, conflict(3)) == .followerProgress, "The conflict is above matchIndex.")
    #expect(fall(to: 0, number: 1, .matched(through: 2)) == .followerProgress, "The reply reports no conflict.")
  }
}
