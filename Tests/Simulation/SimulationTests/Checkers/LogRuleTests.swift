import TestTraits
import Testing
import Vocabulary

@testable import Checkers
@testable import Simulator

/// Feeds hand-written steps to `LogRules`, and checks which rule it reports. A step is one server's handling of one
/// event. A log is written as the terms of its entries, so `[1, 1]` is two entries from term 1.
@Suite("Log rules", .deadline)
struct LogRuleTests {
  private typealias Scenario = (inout ScriptedCluster) throws -> Void

  /// A cluster of three without real servers: the test states the outcome of each step.
  private struct ScriptedCluster {
    var rules = LogRules(Configuration(voters: [1, 2, 3]), servers: 3)
    private var serverStates: [ServerID: ServerView] = [:]
    /// The configuration of servers in the next steps. If it has an index, it is the last entry of their logs.
    var membership: MembershipStatus?

    /// Checks a step in which a server handles `event`, emits `effects`, and ends in the given state.
    ///
    /// Each entry's command is its position, such as "1.2", unless `lastCommand` replaces the last one.
    mutating func step(
      _ id: ServerID, on event: Step.Event = .timer(.election), term: Term = 1, isLeader: Bool = false,
      log terms: [Term], lastCommand: String? = nil, commitIndex: Index = 0, followers: [Status.Follower] = [],
      effects: [Effect] = []
    ) throws {
      var log = terms.enumerated().map { Entry(term: $1, .command(Array("\($1).\($0 + 1)".utf8))) }
      if let lastCommand, let last = log.popLast() {
        log.append(Entry(term: last.term, .command(Array(lastCommand.utf8))))
      }
      if let membership, membership.index > 0, let last = log.popLast() {
        log.append(Entry(term: last.term, .configuration(membership.configuration)))
      }
      let after = ServerView(
        Status(
          term: term, vote: nil, role: isLeader ? .leader : .follower(of: nil), last: log.lastPosition,
          commitIndex: commitIndex, followers: followers), membership: membership)
      let step = Step(
        time: .start, server: id, event: event, before: event == .boot ? nil : serverStates[id], after: after,
        effects: effects)
      serverStates[id] = after
      try rules.check(step, state: PersistentState(entries: log))
    }

    mutating func crash(_ id: ServerID) throws {
      let step = Step(time: .start, server: id, event: .crash, before: serverStates[id], after: nil, effects: [])
      try rules.check(step, state: PersistentState())
    }
  }

  /// The effect that applies the entry at this position.
  private func apply(term: Term, index: Index) -> Effect {
    .apply(Entry(term: term, .command(Array("\(term).\(index)".utf8))), at: index)
  }

  /// The arrival of an AppendEntries from S1, whose entries have these terms.
  private func appendEntries(
    _ terms: [Term], after previous: LogPosition = .origin, term: Term = 1, commitIndex: Index = 0
  ) -> Step.Event {
    let entries = zip(terms, previous.index.next...).map { Entry(term: $0, .command(Array("\($0).\($1)".utf8))) }
    let request = AppendEntries(term: term, previous: previous, entries: entries, commitIndex: commitIndex)
    return .message(.appendEntries(request), from: 1)
  }

  /// A follower's reply to S1.
  private func reply(
    _ outcome: AppendEntries.Reply.Outcome, term: Term = 1, number: RequestNumber = 0
  ) -> Effect {
    .send(.appendEntriesReply(AppendEntries.Reply(term: term, number: number, outcome: outcome)), to: 1)
  }

  /// A leader's request to S2.
  private func request(number: RequestNumber, commitIndex: Index = 0) -> Effect {
    .send(.appendEntries(AppendEntries(term: 1, number: number, previous: .origin, commitIndex: commitIndex)), to: 2)
  }

  /// A leader's progress for S2.
  private func progressOfS2(match: Index, next: Index) -> [Status.Follower] {
    [Status.Follower(id: 2, matchIndex: match, nextIndex: next)]
  }

  /// Expects the scenario to violate `rule` first.
  private func expectViolation(
    of rule: Property, sourceLocation: SourceLocation = #_sourceLocation, _ scenario: Scenario
  ) {
    #expect(violatedRule(scenario) == rule, sourceLocation: sourceLocation)
  }

  private func violatedRule(_ scenario: Scenario) -> Property? { violation(enforcing: .all, scenario)?.property }

  /// Boots all servers, runs the scenario, and returns the first violation.
  private func violation(enforcing conventions: Conventions, _ scenario: Scenario) -> Violation? {
    var cluster = ScriptedCluster()
    cluster.rules.conventions = conventions
    do {
      for id in [1, 2, 3] as [ServerID] { try cluster.step(id, on: .boot, log: []) }
      try scenario(&cluster)
      return nil
    } catch {
      return error as? Violation
    }
  }

  @Test("correct replication violates no rule")
  func correctReplication() {
    let rule = violatedRule { cluster in
      try cluster.step(1, isLeader: true, log: [1])
      try cluster.step(2, on: appendEntries([1]), log: [1], effects: [reply(.matched(through: 1))])
      let followers = [
        Status.Follower(id: 2, matchIndex: 1, nextIndex: 2), Status.Follower(id: 3, matchIndex: 0, nextIndex: 2),
      ]
      try cluster.step(
        1, isLeader: true, log: [1], commitIndex: 1, followers: followers, effects: [apply(term: 1, index: 1)])
      try cluster.step(
        2, on: appendEntries([], after: LogPosition(term: 1, index: 1), commitIndex: 1), log: [1], commitIndex: 1,
        effects: [apply(term: 1, index: 1)])
    }
    #expect(rule == nil)
  }

  /// Expects that `harmless` breaks only a convention, and that `unsafe` violates safety even without conventions.
  private func expect(
    harmless: Scenario, unsafe unsafeScenario: Scenario, at location: SourceLocation = #_sourceLocation
  ) {
    #expect(violation(enforcing: .all, harmless)?.category == .convention, sourceLocation: location)
    #expect(violation(enforcing: .ignored, harmless) == nil, sourceLocation: location)
    #expect(violation(enforcing: .ignored, unsafeScenario)?.category == .safety, sourceLocation: location)
  }

  @Test("a follower may store part of a request, but may not acknowledge the rest")
  func partialStorage() {
    func acknowledge(_ index: Index) -> Scenario {
      { try $0.step(2, on: appendEntries([1, 1]), log: [1], effects: [reply(.matched(through: index))]) }
    }
    expect(harmless: acknowledge(1), unsafe: acknowledge(2))
  }

  @Test("a follower may remove an entry that conflicts with the previous position, but no earlier one")
  func earlyTruncation() {
    func truncateLog(to terms: [Term]) -> Scenario {
      { cluster in
        try cluster.step(2, on: appendEntries([1, 1]), log: [1, 1])
        try cluster.step(2, on: appendEntries([], after: LogPosition(term: 2, index: 2), term: 2), term: 2, log: terms)
      }
    }
    expect(harmless: truncateLog(to: [1]), unsafe: truncateLog(to: []))
  }

  @Test("an entry from an earlier term may be committed only if every server is known to store it")
  func commitOnAll() {
    func commit(matchOfS3: Index) -> Scenario {
      { cluster in
        for id in [1, 2, 3] as [ServerID] { try cluster.step(id, on: appendEntries([1]), log: [1]) }
        try cluster.step(1, term: 2, isLeader: true, log: [1])
        let followers = [
          Status.Follower(id: 2, matchIndex: 1, nextIndex: 2),
          Status.Follower(id: 3, matchIndex: matchOfS3, nextIndex: 2),
        ]
        try cluster.step(
          1, term: 2, isLeader: true, log: [1], commitIndex: 1, followers: followers,
          effects: [apply(term: 1, index: 1)])
      }
    }
    expect(harmless: commit(matchOfS3: 1), unsafe: commit(matchOfS3: 0))
  }

  @Test("mismatched entries and unjustified log changes are detected")
  func matching() {
    // Two servers have different entries at the same position.
    expectViolation(of: .logMatching) { cluster in
      try cluster.step(1, isLeader: true, log: [1])
      try cluster.step(2, isLeader: true, log: [1], lastCommand: "other")
    }

    // A follower's log grows without a request.
    expectViolation(of: .logMatching) { try $0.step(2, on: .timer(.election), log: [1]) }

    // A follower accepts an entry although it lacks the previous one.
    expectViolation(of: .logMatching) {
      try $0.step(2, on: appendEntries([1], after: LogPosition(term: 1, index: 4)), log: [1])
    }

    // A follower stores only part of a request.
    expectViolation(of: .logMatching) { try $0.step(2, on: appendEntries([1, 1]), log: [1]) }

    // A follower accepts an entry from the leader of an earlier term.
    expectViolation(of: .staleTerm) { try $0.step(2, on: appendEntries([1], term: 1), term: 2, log: [1]) }
  }

  @Test("a wrong term after installing a snapshot is reported with the expected and the actual term")
  func wrongBaseTerm() {
    let configuration = Configuration(voters: [1, 2, 3])
    let right = LogPosition(term: 2, index: 1)
    let wrong = LogPosition(term: 0, index: 1)
    /// Installs a snapshot whose end S2 records in three places: on disk, as its log's base and in its status. Returns
    /// the explanation of the violation.
    func install(saved: LogPosition, base: LogPosition, last: LogPosition) -> String {
      var rules = LogRules(configuration, servers: 3, compactsLog: true)
      rules.conventions = .ignored
      rules.recordCommitted(Entry(term: 2, .command([1])), in: 2)
      // The snapshot contents that are valid at this index.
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
    expectViolation(of: .leaderAppendOnly) { cluster in
      try cluster.step(1, isLeader: true, log: [1, 1])
      try cluster.step(1, isLeader: true, log: [1])
    }
    expectViolation(of: .leaderAppendOnly) { try $0.step(1, term: 2, isLeader: true, log: [1]) }
  }

  @Test("neither a stale request nor a crash may remove acknowledged entries")
  func durability() {
    expectViolation(of: .durability) { cluster in
      try cluster.step(2, on: appendEntries([1, 1]), log: [1, 1])
      try cluster.step(2, on: appendEntries([1]), log: [1])
    }
    expectViolation(of: .durability) { cluster in
      try cluster.step(2, on: appendEntries([1, 1]), log: [1, 1], effects: [reply(.matched(through: 2))])
      try cluster.crash(2)
      try cluster.step(2, on: .boot, log: [1])
    }
  }

  @Test("the commit index may not decrease or advance to an entry that is not safe to commit")
  func commits() {
    // A leader commits an entry that only it stores.
    expectViolation(of: .leaderCompleteness) { try $0.step(1, isLeader: true, log: [1], commitIndex: 1) }

    // A leader commits an entry from an earlier term by counting replicas (Figure 8).
    expectViolation(of: .leaderCompleteness) { cluster in
      for id in [1, 2, 3] as [ServerID] { try cluster.step(id, on: appendEntries([1]), log: [1]) }
      try cluster.step(1, term: 2, isLeader: true, log: [1], commitIndex: 1)
    }

    // A follower commits two entries, but applies only one.
    expectViolation(of: .replication) {
      try $0.step(
        2, on: appendEntries([1, 1], commitIndex: 9), log: [1, 1], commitIndex: 2, effects: [apply(term: 1, index: 1)])
    }

    // A follower commits an entry that the request has not shown to match.
    expectViolation(of: .stateMachineSafety) { cluster in
      try cluster.step(2, on: appendEntries([1, 1]), log: [1, 1])
      try cluster.step(
        2, on: appendEntries([1], term: 2, commitIndex: 9), term: 2, log: [1, 1], commitIndex: 2,
        effects: [apply(term: 1, index: 1), apply(term: 1, index: 2)])
    }

    // The commit index decreases.
    expectViolation(of: .commitIndex) { cluster in
      try cluster.step(
        2, on: appendEntries([1], commitIndex: 1), log: [1], commitIndex: 1, effects: [apply(term: 1, index: 1)])
      try cluster.step(2, on: .timer(.election), log: [1], commitIndex: 0)
    }
  }

  @Test("a leader may commit under one configuration and append the next in the same step")
  func commitsBeforeAChange() {
    func commit(isStoredByS2: Bool) -> Property? {
      violatedRule { cluster in
        if isStoredByS2 { try cluster.step(2, on: appendEntries([1]), log: [1]) }
        // `isSticky` is leader stickiness, which always holds for a leader.
        cluster.membership = MembershipStatus(
          configuration: Configuration(voters: [1, 2, 3]), index: 0, isSticky: true)
        try cluster.step(1, isLeader: true, log: [1])
        let joint = Configuration(groups: [[1, 2, 3], [1, 3]])
        cluster.membership = MembershipStatus(configuration: joint, index: 2, isSticky: true)
        try cluster.step(1, isLeader: true, log: [1, 1], commitIndex: 1, effects: [apply(term: 1, index: 1)])
      }
    }
    #expect(commit(isStoredByS2: true) == nil)
    #expect(commit(isStoredByS2: false) == .leaderCompleteness)
  }

  @Test("an entry may not be applied twice, applied early or left unapplied")
  func applying() {
    expectViolation(of: .replication) {
      try $0.step(2, on: appendEntries([1], commitIndex: 1), log: [1], commitIndex: 1)
    }
    expectViolation(of: .stateMachineSafety) { cluster in
      try cluster.step(
        2, on: appendEntries([1], commitIndex: 1), log: [1], commitIndex: 1,
        effects: [apply(term: 1, index: 1), apply(term: 1, index: 1)])
    }
    expectViolation(of: .stateMachineSafety) {
      try $0.step(2, on: appendEntries([1]), log: [1], effects: [apply(term: 1, index: 1)])
    }
  }

  @Test("a leader's matchIndex and nextIndex must be consistent with the logs")
  func progress() {
    expectViolation(of: .followerProgress) {
      try $0.step(1, isLeader: true, log: [1], followers: progressOfS2(match: 1, next: 2))
    }

    func violatedRuleAfterAppend(match: Index, next: Index) -> Property? {
      violatedRule { cluster in
        try cluster.step(1, isLeader: true, log: [1], followers: progressOfS2(match: 0, next: 1))
        try cluster.step(1, isLeader: true, log: [1, 1], followers: progressOfS2(match: match, next: next))
      }
    }
    #expect(violatedRuleAfterAppend(match: 1, next: 2) == .followerProgress)
    #expect(violatedRuleAfterAppend(match: 0, next: 4) == .followerProgress)
    #expect(violatedRuleAfterAppend(match: 0, next: 0) == .followerProgress)
    #expect(violatedRuleAfterAppend(match: 0, next: 3) == nil)
  }

  @Test("a follower's reply must be consistent with its log")
  func replies() {
    // A follower acknowledges more than it stores.
    expectViolation(of: .followerProgress) {
      try $0.step(2, on: appendEntries([1]), log: [1], effects: [reply(.matched(through: 2))])
    }

    // A follower acknowledges less than it was sent.
    expectViolation(of: .replication) {
      try $0.step(2, on: appendEntries([1]), log: [1], effects: [reply(.matched(through: 0))])
    }

    // A follower reports a conflict although its log matches.
    expectViolation(of: .replication) {
      try $0.step(2, on: appendEntries([1]), log: [1], effects: [reply(.conflict(at: .origin, hint: .origin))])
    }

    // A follower reports a match at a position that it lacks.
    let missing = LogPosition(term: 1, index: 5)
    expectViolation(of: .logMatching) {
      try $0.step(2, on: appendEntries([], after: missing), log: [], effects: [reply(.matched(through: 5))])
    }

    // A follower's conflict hint is beyond the end of its log.
    expectViolation(of: .followerProgress) {
      try $0.step(
        2, on: appendEntries([], after: missing), log: [], effects: [reply(.conflict(at: missing, hint: missing))])
    }
  }

  @Test("request numbers must increase, and a reply must echo its request's number")
  func numbers() {
    expectViolation(of: .requestNumbers) {
      try $0.step(2, on: appendEntries([1]), log: [1], effects: [reply(.matched(through: 1), number: 3)])
    }

    func violatedRuleAfterSending(_ numbers: [RequestNumber]) -> Property? {
      violatedRule { cluster in
        let followers = progressOfS2(match: 0, next: 1)
        for number in numbers {
          try cluster.step(1, isLeader: true, log: [1], followers: followers, effects: [request(number: number)])
        }
      }
    }
    #expect(violatedRuleAfterSending([0, 1, 4]) == nil)
    #expect(violatedRuleAfterSending([0, 1, 1]) == .requestNumbers)
    #expect(violatedRuleAfterSending([5, 4]) == .requestNumbers)
  }

  @Test("matchIndex may decrease only to zero, and only after a current conflict at or below it")
  func matchIndexReset() {
    /// Lowers S2's matchIndex from 2 when S2 replies to request `number`, and returns the violated rule. The leader's
    /// latest request has the number 1.
    func lowerMatchIndex(to match: Index, number: RequestNumber, _ outcome: AppendEntries.Reply.Outcome) -> Property? {
      violatedRule { cluster in
        try cluster.step(2, on: appendEntries([1, 1]), log: [1, 1])
        try cluster.step(
          1, isLeader: true, log: [1, 1], followers: progressOfS2(match: 0, next: 3), effects: [request(number: 0)])
        let applied = [apply(term: 1, index: 1), apply(term: 1, index: 2)]
        try cluster.step(
          1, isLeader: true, log: [1, 1], commitIndex: 2, followers: progressOfS2(match: 2, next: 3),
          effects: applied + [request(number: 1, commitIndex: 2)])
        let reply = AppendEntries.Reply(term: 1, number: number, outcome: outcome)
        try cluster.step(
          1, on: .message(.appendEntriesReply(reply), from: 2), isLeader: true, log: [1, 1], commitIndex: 2,
          followers: progressOfS2(match: match, next: 3))
      }
    }
    let conflict = { (index: Index) in
      AppendEntries.Reply.Outcome.conflict(at: LogPosition(term: 1, index: index), hint: .origin)
    }

    #expect(lowerMatchIndex(to: 0, number: 1, conflict(2)) == nil)
    #expect(lowerMatchIndex(to: 0, number: 0, conflict(2)) == .followerProgress, "The conflict is stale.")
    #expect(lowerMatchIndex(to: 1, number: 1, conflict(2)) == .followerProgress, "matchIndex does not drop to zero.")
    #expect(lowerMatchIndex(to: 0, number: 1, conflict(3)) == .followerProgress, "The conflict is above matchIndex.")
    #expect(
      lowerMatchIndex(to: 0, number: 1, .matched(through: 2)) == .followerProgress, "The reply reports no conflict.")
  }
}
