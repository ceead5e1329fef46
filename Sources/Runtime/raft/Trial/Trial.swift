import Cluster
import Console
import Foundation
import Linearizability

/// `lab cluster trial`: clients use a cluster of real processes while these are killed, stopped and cut off, while
/// their disks are slow, and while the members and the leader are changed. A checker judges what the clients have seen.
struct Trial {
  static let name = "trial"

  private let rounds: Int
  private let servers: Int
  /// The fault that is in every round, if there is one.
  private let constant: TrialCluster.Fault?
  private let folder: URL
  private static let clients = 8
  private static let bounds = Bounds(steps: 30_000_000)
  /// After so many rounds the history is judged, and a new one begins. Some calls have no result, and may take effect
  /// at any time: to judge many of them together can take minutes.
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

  /// Plays all rounds, and returns whether all was well.
  func run(on terminal: Terminal) throws -> Bool {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    noteSignals()
    let disks = constant == .fullDisk ? try TrialDisks(for: servers, in: folder) : nil
    let cluster = try TrialCluster(of: servers, in: folder, on: disks)
    defer { cluster.stop() }
    guard try play(on: cluster, terminal) else {
      terminal.note("What the servers have said and stored, and what the clients have seen, is in \(folder.path).")
      return false
    }
    try disks?.unmount()
    try? FileManager.default.removeItem(at: folder)
    return true
  }

  private func play(on cluster: TrialCluster, _ terminal: Terminal) throws -> Bool {
    var load = TrialLoad(of: Self.clients, at: cluster)
    try load.run(for: Self.patience, until: { $0.haveAllAdvanced }, "the cluster serves")
    for round in 1...rounds where !isEnding.load(ordering: .relaxed) {
      let faults = drawFaults()
      let words = faults.map(\.words).joined(separator: ", and ")
      terminal.progress("round \(round) of \(rounds): \(words)")
      for fault in faults { try cluster.begin(fault) }
      try load.run(for: .milliseconds(Int.random(in: 100...1500)))
      try load.run(for: Self.patience, until: { _ in cluster.hasMetFullDisk }, "a server with a full disk stops")
      try cluster.heal()
      load.beginRound()
      try load.run(for: Self.patience, until: { $0.haveAllAdvanced }, "every client gets a reply after \(words)")
      try load.run(for: Self.patience, until: { _ in cluster.isWhole }, "all servers are members after \(words)")
      if round % Self.roundsPerHistory == 0 || round == rounds {
        guard try judge(&load, after: round, terminal) else { return false }
      }
    }
    return true
  }

  /// One or two faults. A full disk comes alone: a server notices it only while it receives entries.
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
      try terminal.say("\(round) of \(rounds) rounds: \(calls) since the last line, linearizable")
      return true
    case .notLinearizable(let found):
      try terminal.say("After round \(round) the calls are not linearizable: \(found)\n\n\(found.timeline(last: 16))")
    case .unknown(let reason):
      try terminal.say("After round \(round) it is unknown whether the calls are linearizable: \(reason)")
    }
    return false
  }

  /// Writes a history down before it is judged: that can take long, and the calls are worth more than the verdict.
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
  /// How many calls of each client had a result when the round began.
  private var before: [Int]
  /// The keys of a history belong to it alone, so that the next one begins with an empty store.
  private var epoch = 0
  private var values = 0
  private var areCalling = true

  init(of count: Int, at cluster: TrialCluster) {
    self.cluster = cluster
    clients = (1...count).map { TrialClient($0, ports: cluster.redisPorts) }
    before = clients.map(\.completed)
  }

  /// Whether every client has got a result since the round began.
  var haveAllAdvanced: Bool { zip(clients, before).allSatisfy { $0.completed > $1 } }

  mutating func beginRound() { before = clients.map(\.completed) }

  /// Lets clients and links go on for some time, or until a condition holds, which must be within that time.
  mutating func run(
    for duration: Duration, until isEnough: (TrialLoad) -> Bool = { _ in false }, _ what: String? = nil
  ) throws {
    let end = MonotonicInstant.now + duration
    while !isEnough(self) {
      guard MonotonicInstant.now < end else {
        guard let what else { return }
        throw CommandError.failed("\(what): not within \(duration)")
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

  /// The history so far, when no call is under way any more. It ends with a read of each key, so that the loss of a
  /// last write shows, too.
  mutating func takeHistory(within patience: Duration) throws -> History<KeyValueModel> {
    areCalling = false
    try run(for: patience, until: { $0.clients.allSatisfy(\.isIdle) }, "open calls end")
    for key in Self.keys.map(key) { try read(key, within: patience) }
    defer { (history, epoch, areCalling) = (History(), epoch + 1, true) }
    return history
  }

  /// Reads a key, again and again until a read has a result.
  private mutating func read(_ key: String, within patience: Duration) throws {
    let (reader, end) = (clients[0], MonotonicInstant.now + patience)
    let before = reader.completed
    while reader.completed == before {
      try reader.call((.get(key), "GET \(key)"), in: &history)
      try run(for: end - .now, until: { _ in reader.isIdle }, "the last read of \(key) has a result")
    }
  }
}
