import Cluster
import Console
import FileDisk
import Foundation
import Synchronization
import Vocabulary

/// `lab cluster bench`: how many commands a cluster on this machine executes, and how long a client waits.
struct Bench {
  static let name = "bench"

  private let duration: Duration
  private let count: Int
  /// The servers' setting `spare_delay`.
  private let spareDelay: Int
  private static let turns = 15

  init(_ words: [String]) throws {
    let arguments = try Arguments(
      words, of: "cluster bench", values: ["--seconds", "--servers", "--spare-delay"],
      help: CommandName.raft.helpCommand)
    try arguments.refuseOperands(after: 0)
    duration = .seconds(try arguments.number("--seconds", atLeast: 1, atMost: 3600) ?? 3)
    count = try arguments.number("--servers", atLeast: 1, atMost: 9) ?? 3
    spareDelay = try arguments.number("--spare-delay", atLeast: 0, atMost: 10) ?? LocalServer.defaultSpareDelay
  }

  func run(on terminal: Terminal) throws {
    let cluster = try MeasuredCluster(of: count, spareDelay: spareDelay)
    defer { cluster.stop() }
    let leader = try cluster.leader()
    try terminal.say("\(counted(count, "server")), with a spare delay of \(spareDelay) ms.")
    try terminal.say(try latency(at: leader, in: cluster.folder, terminal) + "\n")
    for (clients, commands) in [(1, 1), (64, 1), (64, 16)] {
      for exchange in [BenchLoad.Exchange.set, .get] {
        let figures = try measure(clients, commands, exchange, at: leader, terminal)
        let load = "\(counted(clients, "client"))\(commands > 1 ? ", \(commands) commands at a time" : "")"
        let rate = "\(Int(figures.rate)) a second".padded(to: 20)
        try terminal.say("\(exchange.name.padded(to: 5))\(load.padded(to: 34))\(rate)median \(figures.median.text)")
      }
    }
  }

  /// What a single client waits for, beside what the network and the disk take. All are measured in short turns: a
  /// machine is faster in one second than in the next.
  private func latency(at leader: Address, in folder: URL, _ terminal: Terminal) throws -> String {
    terminal.progress("round trips, syncs and commands, in turns")
    defer { terminal.endProgress() }
    func median(of exchange: BenchLoad.Exchange) throws -> Duration {
      try BenchLoad(of: 1, sending: 1, exchange, to: leader).run(for: duration / 10).median
    }
    let turns = try (0..<Self.turns).map { _ in
      (
        shared: try Self.medianSync(by: count, in: folder), trip: try median(of: .ping),
        sync: try Self.medianSync(by: 1, in: folder), set: try median(of: .set)
      )
    }
    let ratio = turns.map { $0.set / ($0.trip + $0.sync * 2) }.median
    return """
      A round trip takes \(turns.map(\.trip).median.text) (all times are medians).
      An append with its sync takes \(turns.map(\.sync).median.text) \
      (\(turns.map(\.shared).median.text) beside those of the other servers).
      One client's SET takes \(turns.map(\.set).median.text): \(ratio.twoDecimals) times a round trip and two syncs.
      """
  }

  private func measure(
    _ clients: Int, _ commands: Int, _ exchange: BenchLoad.Exchange, at leader: Address, _ terminal: Terminal
  ) throws -> BenchLoad.Figures {
    terminal.progress("\(exchange.name) by \(counted(clients, "client"))")
    defer { terminal.endProgress() }
    return try BenchLoad(of: clients, sending: commands, exchange, to: leader).run(for: duration)
  }

  /// How long the disk takes to append as many bytes as a command has in a journal, while so many threads do so. Most
  /// syncs of a server are faster: they leave the size of the file alone.
  private static func medianSync(by count: Int, in folder: URL) throws -> Duration {
    let results = Mutex<[Result<[Duration], any Error>]>([])
    let group = DispatchGroup()
    for number in 1...count {
      // A queue of its own has a thread of its own.
      DispatchQueue(label: "sync \(number)").async(group: group) {
        let result = Result { try syncs(in: folder.appending(path: "sync-\(number)").path) }
        results.withLock { $0.append(result) }
      }
    }
    group.wait()
    return try results.withLock(\.self).flatMap { try $0.get() }.median
  }

  private static func syncs(in folder: String) throws -> [Duration] {
    // To write over the bytes of an earlier turn is faster.
    defer { try? FileManager.default.removeItem(atPath: folder) }
    do {
      var disk = try FileDisk(folder: folder)
      return try (0..<200).map { place in
        try ContinuousClock().measure {
          try disk.perform(.bytes(Array(repeating: 1, count: 100), of: "journal", at: 100 * place))
          try disk.sync()
        }
      }
    } catch let failure as DiskFailure {
      throw CommandError.environment(failure.description)
    }
  }
}

extension Duration {
  /// In milliseconds, as in `0.25 ms`.
  fileprivate var text: String { String(format: "%.2f ms", self / .milliseconds(1)) }
}
