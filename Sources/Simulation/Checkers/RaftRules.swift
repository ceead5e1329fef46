import Simulator
import Vocabulary

/// Raft's invariants for one group of servers: those of elections, availability, logs and timers.
public struct RaftRules: RuleSet {
  /// The initial configuration.
  let configuration: Configuration
  var elections: ElectionRules
  var logs: LogRules
  private var availability = AvailabilityRules()
  private var timers: TimerRules
  private var states = ServiceStates()
  /// If set, these rules take the place of all others.
  var harm: HarmRules?

  /// Creates the rules for a group.
  ///
  /// - Parameters:
  ///   - configuration: the group's initial configuration.
  ///   - count: the number of servers in the whole simulation.
  ///   - compactsLog: whether the servers take snapshots.
  public init(_ configuration: Configuration, servers count: Int, compactsLog: Bool) {
    self.configuration = configuration
    timers = TimerRules(initial: configuration, compactsLog: compactsLog)
    elections = ElectionRules(configuration)
    logs = LogRules(configuration, servers: count, compactsLog: compactsLog)
  }

  /// Sets the conventions to enforce.
  public mutating func enforce(_ conventions: Conventions) {
    elections.conventions = conventions
    logs.conventions = conventions
    availability.conventions = conventions
    timers.conventions = conventions
    harm = conventions == .onlyHarm ? harm ?? HarmRules(servers: logs.logs.count) : nil
  }

  /// Every entry committed so far.
  var committed: [Entry] { harm?.committed ?? logs.committed }

  /// Returns a server's log, including compacted entries.
  func log(of id: ServerID) -> [Entry] { (harm?.logs ?? logs.logs)[id.number - 1] }

  /// Checks an event against all of Raft's invariants.
  public mutating func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
    if try harm?.check(step, in: simulation) != nil { return }
    let id = step.server
    try elections.check(step)
    try availability.check(step)
    let state = LogRules.mayChangeLog(step) ? simulation.persistentState(of: id) : nil
    try logs.check(step, isWaiting: simulation.world.isWaiting(id) && Server.writesToDisk, state: state)
    if !Server.holdsStateMachine {
      try logs.check(simulation.world.stateMachine(of: id), restoreError: simulation.world.complaint(of: id), of: id)
    } else if step.changesState {
      try checkState(of: id, in: simulation)
    }
    try timers.check(step, simulation.settings.election, in: simulation.world)
  }

  /// Comparing states is more expensive than all other checks, so it happens only at every eighth entry. A difference
  /// normally persists until then.
  private mutating func checkState<Server>(of id: ServerID, in simulation: borrowing Simulation<Server>)
    throws(Violation)
  {
    let applied = logs.applied[id.number - 1]
    guard applied > .zero, applied.number % 8 == 0, let state = simulation.server(id)?.stateMachineSnapshot else {
      return
    }
    try require(
      state.last == applied, .safety(.stateMachineSafety),
      """
      Expected \(id)'s state machine to have applied all entries through index \(applied), but its snapshot reports \
      index \(state.last).
      """)
    try states.compare(state, of: id, decoding: simulation.decodeState, conventions: logs.conventions)
  }
}
