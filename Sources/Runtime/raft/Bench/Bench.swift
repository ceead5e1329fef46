import Cluster
import Console
import FileDisk
import Foundation
import Synchronization
import Vocabulary

/// `lab cluster bench`: measures the throughput and latency of a local cluster.
struct Bench {
  static let name = "bench"

  private let duration: Duration
  private let count: Int
  /// The servers' setting `spare_delay`.
  private let spareDelay: Int
  private static let sampleCount = 15

  init(_ commandLine: [String]) throws {
    let arguments = try Arguments(
      commandLine, of: "cluster bench", values: ["--seconds", "--servers", "--spare-delay"],
      help: CommandName.raft.helpCommand)
    try arguments.rejectOperands(after: 0)
    duration = .seconds(try arguments.number("--seconds", atLeast: 1, atMost: 3600) ?? 3)
    count = try arguments.number("--servers", atLeast: 1, atMost: 9) ?? 3
    spareDelay = try arguments.number("--spare-delay", atLeast: 0, atMost: 10) ?? LocalServer.defaultSpareDelay
  }

  func run(on terminal: Terminal) throws {
    let cluster = try BenchCluster(of: count, spareDelay: spareDelay)
    defer { cluster.stop() }
    let leader = try cluster.leader()
    try terminal.printLine("\(counted(count, "server")), spare delay \(spareDelay) ms")
    try terminal.printLine(try latency(at: leader, in: cluster.folder, terminal) + "\n")
    for (clients, commands) in [(1, 1), (64, 1), (64, 16)] {
      for exchange in [BenchLoad.Exchange.set, .get] {
        let statistics = try measure(clients, commands, exchange, at: leader, terminal)
        let load = "\(counted(clients, "client"))\(commands > 1 ? ", pipeline depth \(commands)" : "")"
        let rate = "\(Int(statistics.rate)) commands/s".padded(to: 20)
        try terminal.printLine(
          "\(exchange.name.padded(to: 5))\(load.padded(to: 34))\(rate)median \(statistics.median.text)")
      }
    }
  }

  /// Compares a single client's write latency with the cost of a round trip and a sync. The measurements are
  /// interleaved in short runs, because the machine's speed varies from second to second.
  private func latency(at leader: Address, in folder: URL, _ terminal: Terminal) throws -> String {
    terminal.progress("measuring round trips, syncs and write latency")
    defer { terminal.endProgress() }
    func median(of exchange: BenchLoad.Exchange) throws -> Duration {
      try BenchLoad(of: 1, sending: 1, exchange, to: leader).run(for: duration / 10).median
    }
    let samples = try (0..<Self.sampleCount).map { _ in
      (
        shared: try Self.medianSync(by: count, in: folder), roundTrip: try median(of: .ping),
        sync: try Self.medianSync(by: 1, in: folder), set: try median(of: .set)
      )
    }
    let ratio = samples.map { $0.set / ($0.roundTrip + $0.sync * 2) }.median
    return """
      Median round trip:       \(samples.map(\.roundTrip).median.text)
      Median append and sync:  \(samples.map(\.sync).median.text) \
      (\(samples.map(\.shared).median.text) with \(counted(count, "concurrent writer")))
      Median SET, one client:  \(samples.map(\.set).median.text) \
      (\(ratio.twoDecimals) times the sum of one round trip and two syncs)
      """
  }

  private func measure(
    _ clients: Int, _ commands: Int, _ exchange: BenchLoad.Exchange, at leader: Address, _ terminal: Terminal
  ) throws -> BenchLoad.Statistics {
    terminal.progress("measuring \(exchange.name) with \(counted(clients, "client"))")
    defer { terminal.endProgress() }
    return try BenchLoad(of: clients, sending: commands, exchange, to: leader).run(for: duration)
  }

  /// The median time to append and sync a command-sized record, with `count` threads doing so concurrently. Most of a
  /// server's syncs are faster, because they do not change the file size.
  private static func medianSync(by count: Int, in folder: URL) throws -> Duration {
    let results = Mutex<[Result<[Duration], any Error>]>([])
    let group = DispatchGroup()
    for number in 1...count {
      // A separate queue gives each writer its own thread.
      DispatchQueue(label: "sync \(number)").async(group: group) {
        let result = Result { try syncs(in: folder.appending(path: "sync-\(number)").path) }
        results.withLock { $0.append(result) }
      }
    }
    group.wait()
    return try results.withLock(\.self).flatMap { try $0.get() }.median
  }

  private static func syncs(in folder: String) throws -> [Duration] {
    // Start with a new file each time, because overwriting is faster than appending.
    defer { try? FileManager.default.removeItem(atPath: folder) }
    do {
      var disk = try FileDisk(folder: folder)
      return try (0..<200).map { index in
        try ContinuousClock().measure {
          try disk.perform(.bytes(Array(repeating: 1, count: 100), of: "journal", at: 100 * index))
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
