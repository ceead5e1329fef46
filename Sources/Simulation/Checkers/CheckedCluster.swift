import Simulator
import Vocabulary

/// A simulated cluster whose every step is checked against the rules.
///
/// Each function here throws the first `Violation`, and the run ends with it.
public struct CheckedCluster<Server: RaftServer>: Sendable {
  /// The simulation.
  public var simulation: Simulation<Server>
  var electionRules: ElectionRules
  var logRules: LogRules
  private var availabilityRules = AvailabilityRules()
  /// The run ends after this many events, whatever its story has in mind: a person wants to see the cluster as it is
  /// then. Nil: when the story ends.
  public var end: Int?
  /// When the current second of simulated time began, and how many events it has seen.
  private var second = (began: Instant.start, events: 0)

  /// How many events may occur in a second of simulated time. More of them are a loop.
  private static var busiestSecond: Int { 10_000 }

  /// Servers S1 to S`count`, none of which is started.
  ///
  /// - Precondition: `count` is 1 to 64.
  ///
  /// - Parameter voters: the servers that are the cluster at the beginning, if not all of them.
  public init(
    of count: Int, voters: ServerSet? = nil, settings: Settings = Settings(), link: Link = Link(), seed: UInt64,
    trace: Trace? = nil
  ) {
    simulation = Simulation(
      servers: count, configuration: voters.map { Configuration(voters: $0) }, settings: settings, link: link,
      seed: seed)
    electionRules = ElectionRules(simulation.configuration)
    logRules = LogRules(
      simulation.configuration, servers: count, compact: Server.compactsLog)
    simulation.world.trace = trace
  }

  /// All servers, running or not.
  public var servers: ServerSet { simulation.world.servers }

  /// The servers that run.
  public var running: ServerSet { simulation.world.running }

  /// The current moment.
  public var now: Instant { simulation.world.now }

  /// What has occurred so far.
  public var coverage: Coverage { simulation.world.coverage }

  /// All entries that were ever committed, from index 1 on.
  public var committed: [Entry] { logRules.committed }

  /// A server's log, as it is, or as it was when the server went down.
  public func log(_ id: ServerID) -> [Entry] { logRules.logs[id.number - 1] }

  /// A server's persistent state, or nil while it is down. Its entries are those that were not compacted.
  public func state(_ id: ServerID) -> PersistentState? { simulation.persistentState(of: id) }

  /// What a server shows of itself, or nil while it is down.
  public func status(_ id: ServerID) -> ServerView? { simulation.status(id) }

  // MARK: Time

  /// Lets time pass.
  public mutating func run(for duration: Duration) throws(Violation) {
    let end = now + duration
    while try step(until: end) != nil {}
  }

  /// Lets time pass until a condition holds after some event, at most for `limit`. True if it holds.
  public mutating func run(
    until condition: (borrowing CheckedCluster) throws(Violation) -> Bool, within limit: Duration
  ) throws(Violation) -> Bool {
    let end = now + limit
    while try !condition(self) {
      guard try step(until: end) != nil else { return false }
    }
    return true
  }

  /// Lets the next event happen, if it comes at `end` or before it. Otherwise it is `end` now, and the result is nil.
  @discardableResult
  public mutating func step(until end: Instant) throws(Violation) -> Step? {
    guard let step = simulation.step(until: end) else { return nil }
    try checkPace(of: step)
    return try check(step)
  }

  /// Servers that send each other messages without end would make the run endless.
  private mutating func checkPace(of step: Step) throws(Violation) {
    if step.time > second.began + .seconds(1) { second = (step.time, 0) }
    second.events += 1
    try require(
      second.events < Self.busiestSecond, .cost,
      """
      More than \(Self.busiestSecond) events occurred in one second of simulated time. Either a timer expires as soon \
      as it is armed, or every message triggers another message.
      """)
  }

  // MARK: Checks

  @discardableResult
  mutating func check(_ step: Step) throws(Violation) -> Step {
    do throws(Violation) {
      try checkRules(for: step)
    } catch {
      throw error.caused(by: step)
    }
    if let end, coverage.events >= end {
      throw Violation(.coverage, "The run was stopped after \(end) events, as requested.")
    }
    return step
  }

  private mutating func checkRules(for step: Step) throws(Violation) {
    simulation.world.coverage.note(step)
    try electionRules.check(step)
    try availabilityRules.check(step)
    let isWaiting = simulation.world.isWaiting(step.server)
    let changes = logRules.configurations.count
    let state = LogRules.mayChangeLog(step) ? simulation.persistentState(of: step.server) : nil
    try logRules.check(step, isWaiting: isWaiting, state: state)
    if Server.holdsStateMachine {
      if logRules.comparesState(after: step), let state = simulation.server(step.server)?.stateMachineSnapshot {
        try logRules.check(state, after: step)
      }
    } else {
      try logRules.check(
        simulation.world.stateMachine(of: step.server), complaint: simulation.world.complaint(of: step.server),
        of: step.server)
    }
    simulation.world.coverage[.committedConfiguration] += logRules.configurations.count - changes
    try checkTimers(of: step)
  }
}

extension Coverage {
  /// Counts what occurred in a step.
  fileprivate mutating func note(_ step: Step) {
    if case .boot = step.event { self[.restart] += 1 }
    var (asksForElection, asksForConfirmation) = (false, false)
    for effect in step.effects {
      switch effect {
      case .send(.requestVoteReply(let reply), _): if !reply.granted { self[.refusedVote] += 1 }
      case .send(.preVote, _): asksForElection = true
      case .send(.confirmLeadership, _): asksForConfirmation = true
      default: break
      }
    }
    if step.isIgnoredCandidate { self[.ignoredCandidate] += 1 }
    if asksForElection { self[.preVote] += 1 }
    if step.isQuorumLoss { self[.quorumLoss] += 1 }
    if case .message(.timeoutNow, _) = step.event { self[.timeoutNow] += 1 }
    if asksForConfirmation { self[.readRound] += 1 }
    if step.answersAtOnce { self[.immediateAnswer] += 1 }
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
  /// Whether a client's command is executed in the event in which it arrives.
  fileprivate var answersAtOnce: Bool {
    guard case .request = event else { return false }
    return responses.contains { if case .done = $0.response.answer { true } else { false } }
  }
}
