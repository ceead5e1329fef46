import Cluster
import Console
import Foundation
import Linearizability

/// `lab cluster trial`: runs clients against real server processes while injecting crashes, pauses, partitions, slow
/// disks, membership changes and leadership transfers, and checks the resulting history for linearizability. Between
/// faults, a `TrialOperator` carries out the procedures of the operations guide.
struct Trial {
  static let name = "trial"

  private let rounds: Int
  private let servers: Int
  private let lesson: Int
  /// The fault to inject in every round, if any.
  private let constantFault: TrialCluster.Fault?
  /// The actions from which the operator chooses, and the number of rounds per action on average.
  private let actions: [TrialOperator.Action]
  private let roundsPerAction: Int
  private let seed: UInt64
  private let folder: URL
  private static let clients = 8
  private static let bounds = Bounds(steps: 30_000_000)
  /// The number of rounds per checked history. Histories are kept short, because a call without a result may take
  /// effect at any time, and checking many such calls together can take minutes.
  private static let roundsPerHistory = 5
  static let timeout = Duration.seconds(60)

  init(_ commandLine: [String]) throws {
    let arguments = try Arguments(
      commandLine, of: "cluster trial", values: ["--rounds", "--servers", "--always", "--seed", "--lesson"],
      help: CommandName.raft.helpCommand)
    try arguments.rejectOperands(after: 0)
    rounds = try arguments.number("--rounds", atLeast: 1) ?? 100
    servers = try arguments.number("--servers", atLeast: 3, atMost: 9) ?? 3

    let faults = TrialCluster.Fault.allCases
    let allActions = TrialOperator.Action.allCases
    // `--always` names a fault or an action for every round. "operator" stands for any action.
    let everyRoundChoice = try arguments.choice(
      "--always", of: faults.map(\.rawValue) + allActions.map(\.rawValue) + ["operator"])
    constantFault = faults.first { $0.rawValue == everyRoundChoice }
    let lesson = try ServeCommand.lesson(in: arguments)
    let requestedActions = allActions.filter {
      everyRoundChoice == nil || everyRoundChoice == "operator" || everyRoundChoice == $0.rawValue
    }
    self.lesson = lesson
    actions = requestedActions.filter { $0.refusal(inLesson: lesson) == nil }
    let lacksRequestedAction = everyRoundChoice != nil && actions.isEmpty
    let actionRefusal = lacksRequestedAction ? requestedActions.first?.refusal(inLesson: lesson) : nil
    let faultRefusal = constantFault?.refusal(inLesson: lesson)
    let refusal = ServerFeature.entries.refusal(of: "a trial", inLesson: lesson) ?? faultRefusal ?? actionRefusal
    if let refusal { throw CommandError.failed(refusal) }

    roundsPerAction = everyRoundChoice == nil ? 5 : 1
    seed = try arguments.number("--seed", atLeast: 0) ?? .random(in: 1...999_999)
    folder = FileManager.default.temporaryDirectory.appending(
      path: "raft-trial-\(ProcessInfo.processInfo.processIdentifier)")
  }

  /// Runs all rounds and returns whether the trial passed.
  func run(on terminal: Terminal) throws -> Bool {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    installSignalHandlers()
    let disks = constantFault == .fullDisk ? try TrialDisks(for: servers, in: folder) : nil
    let cluster = try TrialCluster(of: servers, lesson: lesson, in: folder, on: disks)
    defer { cluster.stop() }
    try terminal.printLine(
      "Seed \(seed). To repeat these faults and actions, though not their timing, pass --seed \(seed).")
    if !unsupported.isEmpty {
      try terminal.printLine("Skipping what these servers do not support: \(listed(unsupported)).")
    }
    var hasPassed = false
    defer {
      if !hasPassed {
        terminal.printStatus("The server logs, the data folders and the client history are in \(folder.path).")
      }
    }
    hasPassed = try runRounds(on: cluster, terminal)
    guard hasPassed else { return false }
    cluster.stop()
    try disks?.unmount()
    try? FileManager.default.removeItem(at: folder)
    return true
  }

  /// The names of the faults and actions that the lesson's servers do not support.
  private var unsupported: [String] {
    TrialCluster.Fault.allCases.filter { $0.refusal(inLesson: lesson) != nil }.map(\.rawValue)
      + TrialOperator.Action.allCases.filter { $0.refusal(inLesson: lesson) != nil }.map(\.rawValue)
  }

  private func runRounds(on cluster: TrialCluster, _ terminal: Terminal) throws -> Bool {
    let load = TrialLoad(of: Self.clients, at: cluster)
    var random = FastRandom(seed: seed)
    let admin = TrialOperator(of: cluster, under: load)
    try load.run(for: Self.timeout, until: { $0.hasEveryClientCompletedCall }, "the cluster to serve requests")
    for round in 1...rounds where !isShuttingDown.load(ordering: .relaxed) {
      let faults = randomFaults(using: &random)
      let summary = faults.map(\.summary).joined(separator: " and ")
      terminal.progress("round \(round) of \(rounds): \(summary)")
      for fault in faults { try cluster.inject(fault, using: &random) }
      try load.run(for: .milliseconds(Int.random(in: 100...1500, using: &random)))
      try load.run(
        for: Self.timeout, until: { _ in cluster.hasExitedOnFullDisk }, "the server with the full disk to stop")

      try cluster.heal()
      load.beginRound()
      try load.run(
        for: Self.timeout, until: { $0.hasEveryClientCompletedCall }, "every client to get a reply after \(summary)")
      try load.run(for: Self.timeout, until: { _ in cluster.isHealed }, "all servers to be members after \(summary)")

      let isActionDue = Int.random(in: 0..<roundsPerAction, using: &random) == 0
      var action = isActionDue ? actions.randomElement(using: &random) : nil
      if action != nil, admin.needsNewCluster { action = LessonServers.hasOwnFormat ? nil : .restore }
      if let action {
        // An action that loses writes ends the history, because no linearization can span it.
        if action.losesWrites { guard try checkHistory(load, after: round, terminal) else { return false } }
        terminal.progress("round \(round) of \(rounds): \(action.rawValue)")
        let outcome = try admin.perform(action, seed: random.next())
        terminal.endProgress()
        try terminal.printLine("Round \(round) of \(rounds): \(outcome); all replicas agree")
      }
      if round % Self.roundsPerHistory == 0 || round == rounds {
        guard try checkHistory(load, after: round, terminal) else { return false }
      }
    }
    return true
  }

  /// Picks one or two faults. A full disk is injected alone, because a server notices it only when it receives entries.
  private func randomFaults(using random: inout FastRandom) -> [TrialCluster.Fault] {
    guard constantFault != .fullDisk else { return [.fullDisk] }
    let supported = TrialCluster.Fault.allCases.filter { $0.refusal(inLesson: lesson) == nil }
    let others = supported.filter { $0 != .fullDisk && $0 != constantFault }.shuffled(using: &random)
    let candidates = [constantFault].compactMap(\.self) + others
    return Array(candidates.prefix(.random(in: 1...2, using: &random)))
  }

  /// Ends the current history, prints the linearizability checker's verdict, and returns whether the history passed.
  private func checkHistory(_ load: TrialLoad, after round: Int, _ terminal: Terminal) throws -> Bool {
    let history = try load.takeHistory(within: Self.timeout)
    try save(history)
    terminal.endProgress()
    let calls = counted(history.effective.count, "call")
    switch LinearizabilityChecker(KeyValueModel(), bounds: Self.bounds).check(history) {
    case .linearizable:
      try terminal.printLine("Round \(round) of \(rounds): checked \(calls), linearizable")
      return true
    case .notLinearizable(let counterexample):
      try terminal.printLine(
        "Round \(round): the history is not linearizable: \(counterexample)\n\n\(counterexample.timeline(last: 16))")
    case .unknown(let reason):
      try terminal.printLine("Round \(round): the linearizability check was inconclusive: \(reason)")
    }
    return false
  }

  /// Saves the history before it is checked, because checking can be slow and the history is needed for debugging.
  private func save(_ history: History<KeyValueModel>) throws {
    let lines = history.effective.map { call in
      let response = call.response.map { "\($0)" } ?? ""
      let output = call.output.map { "\($0)" } ?? "no result"
      return "\(call.invocation)-\(response) client \(call.client): \(call.input), \(output)\n"
    }
    try Data(lines.joined().utf8).write(to: folder.appending(path: "calls.txt"))
  }
}
