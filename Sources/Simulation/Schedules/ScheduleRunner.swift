// The Schedules module executes runs that are given as lists of commands, and shrinks the ones that violate a rule.
//
// A traced run yields a `Schedule`. `ScheduleRunner` executes a schedule on a `CheckedCluster`, skipping the commands
// that have become impossible. `Shrinker` uses that to remove every command that the violation does not need, and
// `Adversary` extends a schedule in search of harm.
//
// Start with `ScheduleRunner.execute` below, then read Shrinker.swift.

import Checkers
import Simulator
import Vocabulary

/// Executes the commands of a schedule on a cluster, and checks every step.
///
/// Timers expire when a command says so, because Raft's safety does not depend on timing. Leases are the exception;
/// see `expireLeases(at:)`. A runner is a value, so a copy can continue with different commands.
package struct ScheduleRunner<Server: RaftServer> {
  package private(set) var cluster: CheckedCluster<Server>
  /// The commands that were executed. Each delivery names the origin of the message that it actually delivered.
  package private(set) var executed: Schedule = []
  /// The whole schedule, if a user will see the run. Messages are then reported as lost or kept in flight.
  package var fullSchedule: Schedule?
  let requests: RequestHandlers<Server>
  package private(set) var messages = SentMessages()
  /// The snapshots that each server has requested but not yet received, oldest first.
  private var snapshots: [ServerID: [Step.Event]] = [:]

  package init(_ cluster: CheckedCluster<Server>, requests: RequestHandlers<Server>) {
    self.cluster = cluster
    self.requests = requests
  }

  /// Executes a command, or skips it if it is impossible in the current state.
  package mutating func execute(_ command: ScheduledCommand) throws(Violation) {
    var command = command
    var message: AnyMessage?
    if case .deliver(let route, let origin) = command.action {
      guard command.server.map(cluster.simulation.world.isUp) != false, let sent = messages.take(route, origin)
      else { return }
      message = sent.message
      command.action = .deliver(route, sent.origin)
    }
    cluster.simulation.world.skip(to: command.time)
    executed.append(command)
    if let id = command.server, usesLeases { try expireLeases(at: id) }

    cluster.simulation.world.manual = ManualControl(crash: command.crash)
    defer { collectOutput(of: command) }
    guard try perform(command.action, message) else {
      executed.removeLast()
      return
    }
    try cluster.checkCalls()
    // The event may have had too few effects for the crash to interrupt it.
    if command.crash != nil, let id = command.server { try cluster.crash(id) }
  }

  /// Returns false if the action is impossible.
  private mutating func perform(_ action: ScheduledCommand.Action, _ message: AnyMessage?) throws(Violation) -> Bool {
    switch action {
    case .handle(let event, let id): return try perform(event, at: id)
    case .retry(let client): return cluster.simulation.retry(client)
    case .call(let command, let client): cluster.simulation.call(command, by: client)
    case .deliver:
      guard let message else { return false }
      if fullSchedule != nil { cluster.simulation.world.withhold(message) }
      switch message {
      case .server(let envelope): try cluster.deliver(envelope)
      case .client(let envelope): try cluster.deliver(envelope)
      }
    }
    return true
  }

  private mutating func perform(_ event: Step.Event, at id: ServerID) throws(Violation) -> Bool {
    guard cluster.simulation.world.isUp(id) != (event == .boot) else { return false }
    switch event {
    case .boot:
      snapshots[id] = nil
      try cluster.start(id)
      return true
    case .timer(let timer) where usesLeases && !mayExpireEarly(timer, at: id): return false
    case .snapshot where hasSnapshot(for: id):
      return try check(cluster.simulation.perform(snapshots[id, default: []].removeFirst(), at: id))
    default:
      guard let handler = requests.handler(for: event) else {
        return try check(cluster.simulation.perform(event, at: id))
      }
      guard let (step, reply) = handler(&cluster.simulation, event, id) else { return false }
      try cluster.check(step, reply)
      return true
    }
  }

  private mutating func check(_ step: Step?) throws(Violation) -> Bool {
    if let step { try cluster.check(step) }
    return step != nil
  }

  /// Returns whether a server has requested a snapshot that it has not received yet.
  package func hasSnapshot(for id: ServerID) -> Bool { snapshots[id]?.isEmpty == false }

  /// Takes the messages and snapshots that a command produced, and returns control to the world.
  private mutating func collectOutput(of command: ScheduledCommand) {
    guard let output = cluster.simulation.world.manual.take() else { return }
    if let id = command.server, !output.snapshots.isEmpty { snapshots[id, default: []] += output.snapshots }
    for message in output.messages {
      let origin = messages.add(message, sentBy: command.id)
      guard let fullSchedule, command.id != fullSchedule.last?.id else { continue }
      let route = message.route
      let delivery = fullSchedule.first { if case .deliver(route, origin) = $0.action { true } else { false } }
      cluster.simulation.world.dispatch(message, arriving: delivery?.time)
    }
  }

  // MARK: Leases

  var usesLeases: Bool { cluster.simulation.settings.reads.mode == .lease }

  /// Returns whether a timer may expire before its deadline although a lease depends on the servers' clocks.
  private func mayExpireEarly(_ timer: Timer, at id: ServerID) -> Bool {
    timer == .election
      ? cluster.simulation.world.deadline(of: Timer("stickiness"), at: id) == nil : Self.isUnrelatedToLeases(timer)
  }

  /// Returns whether a timer is known to play no part in a lease.
  private static func isUnrelatedToLeases(_ timer: Timer) -> Bool {
    [.election, .heartbeat, Timer("quorum check"), Timer("transfer"), Timer("read retry")].contains(timer)
  }

  /// Fires a server's overdue timers that a lease may depend on. They follow the clock instead of the schedule.
  /// Otherwise, removing a command could extend a lease and make a correct server serve a stale read.
  private mutating func expireLeases(at id: ServerID) throws(Violation) {
    for timer in cluster.simulation.world.armedTimers(of: id) where !Self.isUnrelatedToLeases(timer) {
      guard let deadline = cluster.simulation.world.deadline(of: timer, at: id), deadline <= cluster.now else {
        continue
      }
      cluster.simulation.world.manual = ManualControl(crash: nil)
      defer { cluster.simulation.world.manual = nil }
      _ = try check(cluster.simulation.perform(.timer(timer), at: id))
    }
  }
}
