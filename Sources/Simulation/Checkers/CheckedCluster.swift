// The Checkers module checks Raft's invariants during a simulation. The lessons' tests and the playgrounds are built on
// it.
//
// `CheckedCluster` wraps a `Simulation` and passes every `Step` to the `RaftRules` of the server's group, and to any
// other `RuleSet`. Each invariant is a named `Property`, and each `Check` of it concerns safety, progress or a
// convention. The first check that fails throws a `Violation`, unless `Conventions` exempts it. With `onlyHarm`, a run
// continues until `HarmRules` finds actual harm. The extensions of `CheckedCluster` let a test script a scenario and
// check its clients' history for linearizability.
//
// Start with `checkRules(for:)` below, then read RaftRules.swift and ElectionRules.swift.

import Simulator
import Vocabulary

/// A simulated cluster that checks invariants after every step. Unless it is given other rules, they are Raft's.
///
/// Its methods throw the first `Violation` that they detect, which ends the run.
public struct CheckedCluster<Server: RaftServer>: Sendable {
  /// The underlying simulation.
  public var simulation: Simulation<Server>
  /// The Raft groups with their rules. `committed`, `log(_:)` and the audit use the history that the rules keep.
  var raft: [CheckedGroup]
  /// The other rule sets.
  private var ruleSets: [RuleGroup<Server>] = []
  /// Caches `!ruleSets.isEmpty`, which would otherwise cost a generic metadata lookup on every event.
  private var hasRuleSets = false
  /// How traces and reports describe the servers and their clients' messages.
  public private(set) var wording = Wording()
  /// The additional checks of a mixed run. An inline existential would keep closures from capturing a borrowed cluster.
  package var auditors: [AnyAuditor] = []
  /// The conventions that end the run if a server breaks them. Set it to `.ignored` to check only safety and progress.
  public var conventions = Conventions.all {
    didSet {
      for index in raft.indices { raft[index].rules.enforce(conventions) }
      for index in auditors.indices { auditors[index].enforce(conventions) }
      for index in ruleSets.indices { ruleSets[index].enforce(conventions) }
    }
  }
  /// Stops the run after this many events, so that a user can inspect the cluster at that point. If nil, the scenario
  /// runs to completion.
  public var end: Int?
  /// The violation that ended the run, if the rules looked for nothing but harm.
  package private(set) var harm: Violation?
  /// When the test last delivered a message or fired a timer by hand.
  package internal(set) var lastScriptedStep: Instant?
  /// The start of the current second of simulated time, and the number of events in it.
  private var rateWindow = (began: Instant.start, events: 0)

  /// The limit on events per second of simulated time. Reaching it indicates a livelock.
  private var maxEventsPerSecond: Int { 10_000 * max(1, raft.count) }

  /// Creates a cluster of servers S1 through S`count`. All servers are initially down.
  ///
  /// - Precondition: `count` is in the range 1 to 64.
  ///
  /// - Parameter voters: the voters of the initial configuration. The default is all servers.
  public init(
    of count: Int, voters: ServerSet? = nil, settings: Settings = Settings(), link: Link = Link(), seed: UInt64,
    trace: Trace? = nil
  ) {
    let group = RaftGroup(ServerSet(first: count), configuration: voters.map { Configuration(voters: $0) })
    self.init(groups: [group], settings: settings, link: link, seed: seed, trace: trace)
  }

  /// Creates a cluster of several Raft groups, and checks Raft's invariants in each. All servers are initially down.
  ///
  /// - Precondition: The groups do not overlap, and their servers are numbered from S1 without gaps.
  ///
  /// - Parameters:
  ///   - rules: further rules to check, such as those that relate the groups to each other.
  ///   - wording: how traces and reports describe the servers and their clients' messages.
  public init(
    groups: [RaftGroup], rules: [RuleGroup<Server>] = [], wording: Wording = Wording(), settings: Settings = Settings(),
    link: Link = Link(), seed: UInt64, trace: Trace? = nil
  ) {
    simulation = Simulation(groups: groups, settings: settings, link: link, seed: seed)
    let count = simulation.world.servers.count
    raft = groups.map { group in
      CheckedGroup(group: group, rules: RaftRules(group.configuration, servers: count, compactsLog: Server.compactsLog))
    }
    ruleSets = rules
    hasRuleSets = !rules.isEmpty
    self.wording = wording
    setTrace(trace)
  }

  /// Creates a cluster that checks the given rules instead of treating all servers as one Raft group.
  ///
  /// Groups may overlap, and those with `RaftRules` count as Raft groups. Every server starts with all servers as its
  /// configuration; use `init(groups:)` to give each group its own.
  ///
  /// - Precondition: `count` is in the range 1 to 64, and every server is in at least one group.
  ///
  /// - Parameter wording: how traces and reports describe the servers and their clients' messages.
  public init(
    of count: Int, rules: [RuleGroup<Server>], wording: Wording = Wording(), settings: Settings = Settings(),
    link: Link = Link(), seed: UInt64, trace: Trace? = nil
  ) {
    self.init(of: count, settings: settings, link: link, seed: seed)
    precondition(servers.allSatisfy { id in rules.contains { $0.servers.contains(id) } }, "a server has no rules")
    raft = rules.compactMap { group in
      group.raft.map { CheckedGroup(group: RaftGroup(group.servers, configuration: $0.configuration), rules: $0) }
    }
    ruleSets = rules.filter { $0.raft == nil }
    hasRuleSets = !ruleSets.isEmpty
    self.wording = wording
    setTrace(trace)
  }

  /// Replaces the trace, and tells the new one how to describe the cluster.
  package mutating func setTrace(_ trace: Trace?) {
    let wording = wording
    let groups = groups
    simulation.decodeState = wording.decoder.state
    simulation.world.trace = trace
    simulation.world.trace?.use(wording, groups: groups)
  }

  /// Adds rules to check. No server may have started yet.
  package mutating func add(_ rules: RuleGroup<Server>) {
    ruleSets.append(rules)
    hasRuleSets = true
  }

  /// Replaces the initial configuration and the settings of a single Raft group. No server may have started yet.
  package mutating func setUp(_ configuration: Configuration, settings: Settings) {
    let group = RaftGroup(servers, configuration: configuration)
    var rules = RaftRules(configuration, servers: servers.count, compactsLog: Server.compactsLog)
    rules.enforce(conventions)
    raft = [CheckedGroup(group: group, rules: rules)]
    simulation.setUp(group, settings: settings)
  }

  /// All servers, running or not.
  public var servers: ServerSet { simulation.world.servers }

  /// The running servers.
  public var running: ServerSet { simulation.world.running }

  /// The current simulated time.
  public var now: Instant { simulation.world.now }

  /// The counts of notable events so far.
  public var coverage: Coverage { simulation.world.coverage }

  /// Every entry committed so far, starting at index 1. It is empty unless there is exactly one Raft group; see
  /// `committed(in:)`.
  public var committed: [Entry] { raft.count == 1 ? raft[0].rules.committed : [] }

  /// Returns a server's log, including compacted entries. If the server is down, returns its log at the time of the
  /// crash. A server outside all Raft groups has only the entries in `state(_:)`.
  public func log(_ id: ServerID) -> [Entry] {
    groupIndex(of: id).map { raft[$0].rules.log(of: id) } ?? state(id)?.entries ?? []
  }

  /// Returns a server's persistent state, or nil if it is down. The state excludes compacted entries.
  public func state(_ id: ServerID) -> PersistentState? { simulation.persistentState(of: id) }

  /// Returns a server's observable state, or nil if it is down.
  public func status(_ id: ServerID) -> ServerView? { simulation.status(id) }

  /// Returns whether a server is running and not paused.
  package func isResponsive(_ id: ServerID) -> Bool { simulation.world.handlesEvents(id) }

  // MARK: Time

  /// Runs the cluster for the given amount of simulated time.
  public mutating func run(for duration: Duration) throws(Violation) {
    let end = now + duration
    while try step(until: end) != nil {}
  }

  /// Runs until `condition` is true or `limit` has elapsed, and returns whether the condition was met.
  public mutating func run(
    until condition: (borrowing CheckedCluster) throws(Violation) -> Bool, within limit: Duration
  ) throws(Violation) -> Bool {
    let end = now + limit
    while try !condition(self) {
      guard try step(until: end) != nil else { return false }
    }
    return true
  }

  /// Advances to the next server event and checks it. If there is none by `end`, advances to `end` and returns nil.
  @discardableResult
  public mutating func step(until end: Instant) throws(Violation) -> Step? {
    guard let step = hasRuleSets ? try nextStep(until: end) : simulation.step(until: end) else { return nil }
    try checkEventRate(at: step.time)
    return try check(step)
  }

  /// Advances to the next server event, and checks the calls after each client event on the way.
  private mutating func nextStep(until end: Instant) throws(Violation) -> Step? {
    while true {
      try checkCalls()
      switch simulation.handleNextEvent(until: end) {
      case .server(let step)?: return step
      case .client?: try checkEventRate(at: now)
      case nil: return nil
      }
    }
  }

  /// Detects a livelock, such as an endless exchange of messages, that would keep the run from finishing.
  private mutating func checkEventRate(at time: Instant) throws(Violation) {
    if time > rateWindow.began + .seconds(1) { rateWindow = (time, 0) }
    rateWindow.events += 1
    try require(
      rateWindow.events < maxEventsPerSecond, .progress(.cost),
      """
      More than \(maxEventsPerSecond) events occurred in one second of simulated time. Check whether a timer expires \
      as soon as it is armed, or every message triggers another message.
      """)
  }

  // MARK: Checks

  /// Stops checking that a leader commits only entries from its own term (§5.4.2). A run with that mistake then
  /// continues until a committed entry is actually lost, as in Figure 8.
  package mutating func tolerateOldTermCommits() {
    for index in raft.indices { raft[index].rules.logs.toleratesOldTermCommits = true }
  }

  /// Checks a step that `simulation` has just returned, and the server's reply if the event was a request.
  @discardableResult
  package mutating func check(_ step: Step, _ reply: Step.Reply? = nil) throws(Violation) -> Step {
    do throws(Violation) {
      recordAnswer(reply, in: step)
      try checkRules(for: step)
      if conventions != .onlyHarm { try audit(step, reply) }
    } catch {
      throw recordingHarm(error.caused(by: step))
    }
    if let end, coverage.events >= end {
      throw Violation(.progress(.coverage), "The run was stopped after \(end) events, as requested.")
    }
    return step
  }

  private mutating func recordAnswer(_ reply: Step.Reply?, in step: Step) {
    guard case .proposal(let command) = step.event, case .proposal(.accepted(let position)) = reply, step.after != nil,
      !simulation.world.isWaiting(step.server), let group = groupIndex(of: step.server)
    else { return }
    raft[group].rules.harm?.record(command, acceptedAt: position)
  }

  private mutating func audit(_ step: Step, _ reply: Step.Reply?) throws(Violation) {
    for index in auditors.indices {
      guard let group = groupIndex(of: step.server) else { break }
      try auditors[index].check(step, reply, logs: raft[group].rules.logs, in: simulation.world)
    }
    if let failure = step.failure {
      throw Violation(
        .safety(.stateMachineSafety), "\(step.server) stopped: \(failure)",
        advice: "Can its state machine decode every command in the log, and every snapshot that it writes?")
    }
    if case .proposal(let command) = step.event, case .proposal(let answer) = reply {
      try checkAnswer(answer, to: command, in: step)
    }
  }

  private mutating func recordingHarm(_ violation: Violation) -> Violation {
    if conventions == .onlyHarm, violation.category == .safety { harm = harm ?? violation }
    return violation
  }

  private mutating func checkRules(for step: Step) throws(Violation) {
    simulation.world.coverage.record(step)
    for index in raft.indices where raft[index].group.servers.contains(step.server) {
      let changes = raft[index].rules.logs.configurations.count
      try raft[index].rules.check(step, in: simulation)
      simulation.world.coverage[.committedConfiguration] += raft[index].rules.logs.configurations.count - changes
    }
    guard hasRuleSets else { return }
    for index in ruleSets.indices { try ruleSets[index].check(step, in: simulation) }
  }

  /// Checks the clients' calls. Raft's rules do not, so this matters only to a cluster with its own rule sets.
  package mutating func checkCalls() throws(Violation) {
    do throws(Violation) {
      for index in ruleSets.indices { try ruleSets[index].checkCalls(in: simulation) }
    } catch {
      throw recordingHarm(error)
    }
  }
}

extension Coverage {
  /// Counts the notable events in a step.
  fileprivate mutating func record(_ step: Step) {
    if case .boot = step.event, self[.crash] > 0 { self[.restart] += 1 }
    var sendsPreVote = false
    var sendsConfirmation = false
    for effect in step.effects {
      switch effect {
      case .send(.requestVoteReply(let reply), _): if !reply.granted { self[.refusedVote] += 1 }
      case .send(.preVote, _): sendsPreVote = true
      case .send(.confirmLeadership, _): sendsConfirmation = true
      default: break
      }
    }
    if step.isIgnoredVoteRequest { self[.ignoredCandidate] += 1 }
    if sendsPreVote { self[.preVote] += 1 }
    if step.isQuorumLoss { self[.quorumLoss] += 1 }
    if case .message(.timeoutNow, _) = step.event { self[.timeoutNow] += 1 }
    if sendsConfirmation { self[.readRound] += 1 }
    if step.respondsImmediately { self[.immediateAnswer] += 1 }
    guard let after = step.after, step.isChange else { return }
    if after.base != step.before?.base, step.before != nil {
      if case .snapshot = step.event { self[.compaction] += 1 } else { self[.installedSnapshot] += 1 }
    }
    let wasLeader = step.before?.isLeader == true && step.before?.term == after.term
    if after.isLeader, !wasLeader { self[.electedLeader] += 1 }
    guard after.vote == step.server, step.before?.term != after.term else { return }
    self[.election] += 1
    if case .candidate = step.before?.role { self[.splitVote] += 1 }
  }
}

extension Step {
  /// Whether the server executed a client's command in the same event in which it arrived.
  fileprivate var respondsImmediately: Bool {
    guard case .request = event else { return false }
    return responses.contains { if case .done = $0.response.answer { true } else { false } }
  }
}
