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
  }

  /// Checks an event against all of Raft's invariants.
  public mutating func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
    let id = step.server
    try elections.check(step)
    try availability.check(step)
    let state = LogRules.mayChangeLog(step) ? simulation.persistentState(of: id) : nil
    try logs.check(step, isWaiting: simulation.world.isWaiting(id) && Server.writesToDisk, state: state)
    if !Server.holdsStateMachine {
      try logs.check(simulation.world.stateMachine(of: id), restoreError: simulation.world.complaint(of: id), of: id)
    } else if logs.comparesState(after: step), let state = simulation.server(id)?.stateMachineSnapshot {
      try logs.check(state, after: step, decoding: simulation.decodeState)
    }
    try timers.check(step, simulation.settings.election, in: simulation.world)
  }
}
