import Checkers
import Schedules
import Simulator
import Vocabulary

/// Runs the servers' code for a search: unchecked to compute a transition, and on a `CheckedCluster` to check a
/// schedule.
final class ServerModel<Server: RaftServer> {
  private let start: ScheduleRunner<Server>
  private let requests: RequestHandlers<Server>
  /// The simulation into which a node is installed to compute its transition.
  private var scratch: Simulation<Server>
  private var nodes = Numbering<Node<Server>>()
  /// The servers in the initial state, in order.
  private(set) var initialNodes: [NodeSummary] = []

  init(_ start: ScheduleRunner<Server>, requests: RequestHandlers<Server>) {
    self.start = start
    self.requests = requests
    scratch = start.cluster.simulation
    precondition(start.cluster.running == start.cluster.servers, "a search starts with all servers running")
    precondition(start.cluster.servers.count <= 4, "a search supports at most four servers")
    initialNodes = start.cluster.servers.compactMap(summary(of:))
  }

  // MARK: Transitions

  /// Returns how a node reacts to an input, or nil if the input is impossible or the server fails to restart.
  func computeTransition(_ node: Number, to input: Input) -> ServerTransition? {
    let id = input.server
    scratch.install(nodes[node])
    scratch.world.manual = ManualControl(crash: input.crash)
    let handler = requests.handler(for: input.event)
    let result = handler.map { $0(&scratch, input.event, id) } ?? scratch.perform(input.event, at: id).map { ($0, nil) }
    guard let (step, reply) = result else { return nil }
    var steps = [step]
    var messages: [AnyMessage] = []
    var snapshots = takeOutput(into: &messages)
    if !scratch.world.isUp(id) {
      guard let restart = try? scratch.boot(id) else { return nil }
      steps.append(restart)
      snapshots = takeOutput(into: &messages)
    }
    // The state machine returns snapshots immediately. A server that keeps asking for them is cut short.
    for _ in 0..<Self.maxSnapshots where !snapshots.isEmpty {
      if let step = scratch.perform(snapshots.removeFirst(), at: id) { steps.append(step) }
      snapshots += takeOutput(into: &messages)
    }
    let sent = messages.compactMap { message -> Input? in
      guard case .server(let envelope) = message else { return nil }
      return Input(server: envelope.receiver, event: .message(envelope.message, from: id))
    }
    var signature = Hasher()
    signature.combine(reply)
    for step in steps { step.addSignature(to: &signature) }
    // Without a disk, a crash between two effects is the same as a crash after the event and lost messages.
    let effects = Server.writesToDisk ? step.effects.count : 0
    return summary(of: id).map {
      ServerTransition(node: $0, sent: sent, effects: effects, signature: signature.finalize())
    }
  }

  private static var maxSnapshots: Int { 4 }

  /// Collects the sent messages, and returns the snapshots that were taken.
  private func takeOutput(into messages: inout [AnyMessage]) -> [Step.Event] {
    defer { scratch.world.manual = ManualControl(crash: nil) }
    messages += scratch.world.manual?.messages ?? []
    return scratch.world.manual?.snapshots ?? []
  }

  private func summary(of id: ServerID) -> NodeSummary? {
    guard let view = scratch.status(id), let state = scratch.persistentState(of: id) else { return nil }
    let node = scratch.node(id)
    let safetyState = SafetyState(
      id: id, term: view.term, isLeader: view.isLeader, base: Int(clamping: state.base.index.number),
      terms: state.entries.map { $0.term }, commitIndex: Int(clamping: view.commitIndex.number))
    return NodeSummary(number: nodes.number(of: node), safetyState: safetyState, timers: node.timers)
  }

  // MARK: Checking

  /// Replays schedules with all of the suites' checks, and returns the first violation.
  ///
  /// The schedules are sorted, so that the steps that they have in common are executed only once.
  func check(_ paths: [[Number]], inputs: [Input]) -> (violation: Violation, schedule: Schedule)? {
    let paths = paths.sorted { $0.lexicographicallyPrecedes($1) }
    // The number of steps that each path has in common with the previous one.
    let shared = [0] + zip(paths, paths.dropFirst()).map { zip($0, $1).prefix { $0 == $1 }.count }
    // Copying a runner is expensive, so it is saved only where a later path branches off.
    var saved = [(depth: 0, runner: start)]
    for (index, path) in paths.enumerated() {
      while saved[saved.count - 1].depth > shared[index] { saved.removeLast() }
      var (depth, runner) = saved[saved.count - 1]
      var branches = Self.branches(in: shared[(index + 1)...], after: depth)
      for input in path[depth...] {
        do throws(Violation) {
          try execute(inputs[Int(input)], on: &runner)
        } catch {
          return (error, runner.executed)
        }
        depth += 1
        if branches.last == depth { saved.append((branches.removeLast(), runner)) }
      }
    }
    return nil
  }

  /// Returns the depths, in descending order, at which later paths leave the current one after `depth`.
  private static func branches(in shared: ArraySlice<Int>, after depth: Int) -> [Int] {
    var depths: [Int] = []
    for count in shared.prefix(while: { $0 > depth }) where count < depths.last ?? .max { depths.append(count) }
    return depths
  }

  /// Executes a schedule for the sake of its trace.
  func trace(_ path: [Input], on runner: ScheduleRunner<Server>) {
    var runner = runner
    for input in path where (try? execute(input, on: &runner)) == nil { return }
  }

  /// Executes the commands that correspond to `computeTransition`, one millisecond apart.
  private func execute(_ input: Input, on runner: inout ScheduleRunner<Server>) throws(Violation) {
    let id = input.server
    func execute(_ action: ScheduledCommand.Action, crash: ScheduledCommand.Crash? = nil) throws(Violation) {
      let number = runner.executed.last.map { $0.id + 1 } ?? 0
      try runner.execute(
        ScheduledCommand(id: number, time: runner.cluster.now + .milliseconds(1), action, crash: crash))
    }
    if case .message(let message, let sender) = input.event {
      let origin = runner.messages.origin(of: message, from: sender, to: id)
      try execute(.deliver(.message(message.kind, from: sender, to: id), origin), crash: input.crash)
    } else {
      try execute(.handle(input.event, id), crash: input.crash)
    }
    if !runner.cluster.simulation.world.isUp(id) { try execute(.handle(.boot, id)) }
    for _ in 0..<Self.maxSnapshots where runner.hasSnapshot(for: id) {
      try execute(.handle(.snapshot(through: .zero, []), id))
    }
  }
}
