import Cluster
import Console
import Foundation
import Linearizability

/// `lab cluster trial`: runs clients against real server processes while injecting crashes, pauses, partitions, slow
/// disks, membership changes and leadership transfers, and checks the resulting history for linearizability.
struct Trial {
  static let name = "trial"

  private let rounds: Int
  private let servers: Int
  /// The fault to inject in every round, if any.
  private let constant: TrialCluster.Fault?
  private let folder: URL
  private static let clients = 8
  private static let bounds = Bounds(steps: 30_000_000)
  /// The number of rounds per checked history. Histories are kept short, because a call without a result may take
  /// effect at any time, and checking many such calls together can take minutes.
  private static let roundsPerHistory = 5
  private static let patience = Duration.seconds(60)

  init(_ words: [String]) throws {
    let arguments = try Arguments(
      words, of: "cluster trial", values: ["--rounds", "--servers", "--always"], help: CommandName.raft.helpCommand)
    try arguments.refuseOperands(after: 0)
    rounds = try arguments.number("--rounds", atLeast: 1) ?? 100
    servers = try arguments.number("--servers", atLeast: 3, atMost: 9) ?? 3
    constant = try arguments.choice("--always", of: TrialCluster.Fault.allCases.map(\.rawValue))
      .flatMap(TrialCluster.Fault.init)
    folder = FileManager.default.temporaryDirectory.appending(
      path: "raft-trial-\(ProcessInfo.processInfo.processIdentifier)")
  }

  /// Runs all rounds and returns whether the trial passed.
  func run(on terminal: Terminal) throws -> Bool {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    noteSignals()
    let disks = constant == .fullDisk ? try TrialDisks(for: servers, in: folder) : nil
    let cluster = try TrialCluster(of: servers, in: folder, on: disks)
    defer { cluster.stop() }
    guard try play(on: cluster, terminal) else {
      terminal.note("The server logs, the data folders and the client history are in \(folder.path).")
      return false
    }
    try disks?.unmount()
    try? FileManager.default.removeItem(at: folder)
    return true
  }

  private func play(on cluster: TrialCluster, _ terminal: Terminal) throws -> Bool {
    var load = TrialLoad(of: Self.clients, at: cluster)
    try load.run(for: Self.patience, until: { $0.haveAllAdvanced }, "the cluster to serve requests")
    for round in 1...rounds where !isEnding.load(ordering: .relaxed) {
      let faults = drawFaults()
      let words = faults.map(\.words).joined(separator: " and ")
      terminal.progress("round \(round) of \(rounds): \(words)")
      for fault in faults { try cluster.begin(fault) }
      try load.run(for: .milliseconds(Int.random(in: 100...1500)))
      try load.run(for: Self.patience, until: { _ in cluster.hasMetFullDisk }, "the server with the full disk to stop")
      try cluster.heal()
      load.beginRound()
      try load.run(for: Self.patience, until: { $0.haveAllAdvanced }, "every client to get a reply after \(words)")
      try load.run(for: Self.patience, until: { _ in cluster.isWhole }, "all servers to be members after \(words)")
      if round % Self.roundsPerHistory == 0 || round == rounds {
        guard try judge(&load, after: round, terminal) else { return false }
      }
    }
    return true
  }

  /// Picks one or two faults. A full disk is injected alone, because a server notices it only when it receives entries.
  private func drawFaults() -> [TrialCluster.Fault] {
    guard constant != .fullDisk else { return [.fullDisk] }
    let others = TrialCluster.Fault.allCases.filter { $0 != .fullDisk && $0 != constant }.shuffled()
    return Array(([constant].compactMap(\.self) + others).prefix(.random(in: 1...2)))
  }

  private func judge(_ load: inout TrialLoad, after round: Int, _ terminal: Terminal) throws -> Bool {
    let history = try load.takeHistory(within: Self.patience)
    try keep(history)
    terminal.endProgress()
    let calls = counted(history.effective.count, "call")
    switch LinearizabilityChecker(KeyValueModel(), bounds: Self.bounds).check(history) {
    case .linearizable:
      try terminal.say("Round \(round) of \(rounds): checked \(calls), linearizable")
      return true
    case .notLinearizable(let found):
      try terminal.say("Round \(round): the history is not linearizable: \(found)\n\n\(found.timeline(last: 16))")
    case .unknown(let reason):
      try terminal.say("Round \(round): the linearizability check was inconclusive: \(reason)")
    }
    return false
  }

  /// Saves the history before it is checked, because checking can be slow and the history is needed for debugging.
  private func keep(_ history: History<KeyValueModel>) throws {
    let lines = history.effective.map { call in
      let (response, output) = (call.response.map { "\($0)" } ?? "", call.output.map { "\($0)" } ?? "no result")
      return "\(call.invocation)-\(response) client \(call.client): \(call.input), \(output)\n"
    }
    try Data(lines.joined().utf8).write(to: folder.appending(path: "calls.txt"))
  }
}

/// The clients of a trial, and the history of their calls.
struct TrialLoad {
  private let cluster: TrialCluster
  private let clients: [TrialClient]
  private var history = History<KeyValueModel>()
  /// Each client's number of completed calls at the start of the round.
  private var before: [Int]
  /// Each history uses its own keys, so that it effectively starts with an empty store.
  private var epoch = 0
  private var values = 0
  private var areCalling = true

  init(of count: Int, at cluster: TrialCluster) {
    self.cluster = cluster
    clients = (1...count).map { TrialClient($0, ports: cluster.redisPorts) }
    before = clients.map(\.completed)
  }

  /// Whether every client has completed a call since the start of the round.
  var haveAllAdvanced: Bool { zip(clients, before).allSatisfy { $0.completed > $1 } }

  mutating func beginRound() { before = clients.map(\.completed) }

  /// Runs the clients and links for `duration` or until `isEnough` is true. If `what` describes the condition, a
  /// timeout is an error.
  mutating func run(
    for duration: Duration, until isEnough: (TrialLoad) -> Bool = { _ in false }, _ what: String? = nil
  ) throws {
    let end = MonotonicInstant.now + duration
    while !isEnough(self) {
      guard MonotonicInstant.now < end else {
        guard let what else { return }
        throw CommandError.failed("timed out after \(duration) waiting for \(what)")
      }
      do throws(ClusterFailure) { try turn() } catch { throw CommandError.failed(error.description) }
    }
  }

  private mutating func turn() throws(ClusterFailure) {
    var sockets = WatchedSockets()
    cluster.watch(&sockets)
    for client in clients { client.watch(&sockets) }
    sockets.wait(until: .now + .milliseconds(2))
    cluster.advance(sockets)
    for client in clients {
      try client.advance(in: &history)
      if areCalling, client.isIdle { try client.call(operation(), in: &history) }
    }
  }

  private static let keys = 1...10

  private func key(_ number: Int) -> String { "k\(epoch).\(number)" }

  private mutating func operation() -> TrialClient.Operation {
    let key = key(.random(in: Self.keys))
    values += 1
    return switch Int.random(in: 0..<10) {
    case 0...3: (.get(key), "GET \(key)")
    case 4...6: (.put(key, "\(values)"), "SET \(key) \(values)")
    case 7: (.append(key, ",\(values)"), "APPEND \(key) ,\(values)")
    case 8: (.compareAndSwap(key, nil, "\(values)"), "SET \(key) \(values) NX")
    default: (.delete(key), "DEL \(key)")
    }
  }

  /// Waits for all pending calls and returns the history. It ends with a read of every key, which exposes a lost final
  /// write.
  mutating func takeHistory(within patience: Duration) throws -> History<KeyValueModel> {
    areCalling = false
    try run(for: patience, until: { $0.clients.allSatisfy(\.isIdle) }, "pending calls to finish")
    for key in Self.keys.map(key) { try read(key, within: patience) }
    defer { (history, epoch, areCalling) = (History(), epoch + 1, true) }
    return history
  }

  /// Reads a key, retrying until a read succeeds.
  private mutating func read(_ key: String, within patience: Duration) throws {
    let (reader, end) = (clients[0], MonotonicInstant.now + patience)
    let before = reader.completed
    while reader.completed == before {
      try reader.call((.get(key), "GET \(key)"), in: &history)
      try run(for: end - .now, until: { _ in reader.isIdle }, "the final read of \(key)")
    }
  }
}
