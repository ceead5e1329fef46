import Availability
import Checkers
import Persistence
import Reads
import Simulator
import Vocabulary

/// Sends calls to three simulated servers under faults, and checks the results against a sequential replay.
///
/// Each result reveals its call's position in the log's order. The history is linearizable if that order respects real
/// time and the replay gives the same results, so no search is needed, whatever the size of the state.
struct ClusterRun<Machine: ReadableMachine> {
  private typealias Recorder = RecordingMachine<Machine>

  private let formatter: MachineFormatter<Machine>
  private var cluster: CheckedCluster<Durable<ReadingServer<Recorder, AvailableServer>>>

  init(_ formatter: MachineFormatter<Machine>, seed: UInt64) {
    self.formatter = formatter
    // Sessions keep every result, so that each call has a known outcome.
    let service = ServiceSettings(sessions: SessionLimits(resultSize: 1 << 30))
    cluster = CheckedCluster(of: 3, settings: Settings(service: service), seed: seed)
    cluster.conventions = .ignored
    cluster.add((1...4).map { _ in ReadingClient<Recorder>(of: [1, 2, 3], service) })
  }

  mutating func check(_ calls: [[UInt8]]) throws(CheckFailure) -> Coverage {
    do { try run(calls) } catch {
      // Raft's rules also notice a faulty state machine, but they would blame the event that revealed it.
      try ReplicaChecks(formatter).check(executedCommands)
      try compareWithReplay()
      let explanation = [error.property.name, error.explanation].joined(separator: ": ")
      throw CheckFailure(.cluster, "The simulated cluster failed. \(explanation)", advice: Self.clusterAdvice)
    }
    try compareWithReplay()
    try checkRealTimeOrder()
    return cluster.coverage
  }

  private static var clusterAdvice: String {
    "Unless the state machine failed or is rarely nondeterministic, this is a bug in RaftLabs."
  }

  // MARK: Running

  private mutating func run(_ calls: [[UInt8]]) throws(Violation) {
    var faults = FaultMix()
    faults.loss = 0.03
    faults.duplication = 0.1
    faults.delay = 0.02
    faults.disturbances = [.crash, .restart, .restart, .restart, .partition, .isolation, .pause, .mending, .mending]
    var remaining = calls[...]
    var latest: [ClientID: Int] = [:]
    try cluster.startAll()
    for round in 1... {
      for client in cluster.clients where latest[client].map({ cluster.calls[$0].outcome != nil }) ?? true {
        latest[client] = remaining.popFirst().map { cluster.call($0, by: client) }
      }
      if remaining.isEmpty { break }
      try cluster.run(for: .milliseconds(150), under: faults)
      // Frequent snapshots make a server that falls behind or restarts depend on one.
      let server = ServerID(round % 3 + 1)
      if round.isMultiple(of: 2), cluster.isResponsive(server) { try cluster.compact(server) }
      if round.isMultiple(of: 40) { try finishCalls() }
    }
    try finishCalls()
    try cluster.run(for: .seconds(1))
  }

  private mutating func finishCalls() throws(Violation) {
    try cluster.heal()
    try cluster.awaitEnd(within: .seconds(30))
  }

  // MARK: Checking

  private var replicas: [(id: ServerID, recorder: Recorder)] {
    cluster.running.compactMap { id in cluster.simulation.server(id).map { (id, $0.server.service.machine) } }
  }

  /// The commands that the most advanced server has executed.
  private var executedCommands: [[UInt8]] { replicas.map(\.recorder.commands).max { $0.count < $1.count } ?? [] }

  private func outcome(of call: Call) -> (position: Int, result: [UInt8])? {
    if case .done(let bytes)? = call.outcome { Recorder.split(bytes) } else { nil }
  }

  /// Replays the executed commands one at a time, and compares each result and each server's state with the replay.
  private func compareWithReplay() throws(CheckFailure) {
    let commands = executedCommands
    let replicas = replicas
    let calls = Dictionary(grouping: cluster.calls) { outcome(of: $0)?.position }
    var model = Machine()
    var latest: [UInt8] = []
    for position in 0...commands.count {
      if position > 0 { latest = model.apply([commands[position - 1]]).first ?? [] }
      for call in calls[position] ?? [] {
        let expected = model.read(call.command) ?? latest
        let actual = outcome(of: call)?.result ?? []
        guard actual != expected else { continue }
        throw divergence(
          "The cluster's result of \(excerpt(of: formatter.call(call.command)))", at: position,
          formatter.differences(expected, actual, of: call.command, labels: ("replay", "cluster")))
      }
      for (id, recorder) in replicas where recorder.commands.count == position && recorder.fatalErrorMessage == nil {
        guard recorder.machine.serialized != model.serialized else { continue }
        throw divergence(
          "The state of \(id)", at: position,
          formatter.differences(model, recorder.machine, labels: ("replay", "\(id)")))
      }
    }
  }

  private func divergence(_ subject: String, at position: Int, _ evidence: CheckFailure.Evidence) -> CheckFailure {
    CheckFailure(
      .nondeterminism, "\(subject) differs from a sequential replay at position \(position).", evidence,
      advice: """
        The state machine depends on something other than its commands, such as a clock, a property that its snapshots
        omit or, in the byte-level API, the size of a batch or an event passed to `observe`.
        """)
  }

  /// Checks that each command was executed once, and that each call took effect after all that ended before it began.
  private func checkRealTimeOrder() throws(CheckFailure) {
    let commands = executedCommands
    let initial = Machine()
    var unclaimed = Set(commands.indices.map { $0 + 1 })
    var minPositions: [Int: Int] = [:]
    var minPosition = 0
    for event in cluster.simulation.clients.moments {
      switch event {
      case .began(let index): minPositions[index] = minPosition
      case .ended(let index):
        let call = cluster.calls[index]
        let earliest = minPositions[index] ?? 0
        let position = outcome(of: call)?.position ?? -1
        let respectsRealTime =
          initial.read(call.command) != nil
          ? (earliest...max(earliest, commands.count)).contains(position)
          : position > earliest && unclaimed.remove(position) != nil && commands[position - 1] == call.command
        guard respectsRealTime else {
          throw notLinearizable("\(excerpt(of: formatter.call(call.command))) is out of order")
        }
        minPosition = max(minPosition, position)
      }
    }
    if let position = unclaimed.min() { throw notLinearizable("no call accounts for command \(position)") }
  }

  private func notLinearizable(_ reason: String) -> CheckFailure {
    CheckFailure(.cluster, "The calls are not linearizable: \(reason).", advice: Self.clusterAdvice)
  }
}
