import Cluster
import Console
import Foundation

/// `lab cluster endurance`: a soak test that checks the servers for memory and file descriptor leaks.
struct Endurance {
  static let name = "endurance"

  /// A server's resource usage.
  struct Usage: Equatable {
    /// The peak memory, in bytes.
    let memory: Int
    /// The number of open file descriptors.
    let descriptors: Int
  }

  private let minutes: Int
  private let count: Int

  init(_ commandLine: [String]) throws {
    let arguments = try Arguments(
      commandLine, of: "cluster \(Self.name)", values: ["--minutes", "--servers"], help: CommandName.raft.helpCommand)
    try arguments.rejectOperands(after: 0)
    minutes = try arguments.number("--minutes", atLeast: 2, atMost: 10_000) ?? 60
    count = try arguments.number("--servers", atLeast: 1, atMost: 9) ?? 3
  }

  /// Returns whether resource usage was stable during the second half of the run.
  func run(on terminal: Terminal) throws -> Bool {
    let cluster = try BenchCluster(of: count)
    defer { cluster.stop() }
    let load = try BenchLoad(of: 64, sending: 16, .set, to: cluster.leader())
    var samples: [[Usage]] = []
    for minute in 1...minutes {
      let statistics = try load.run(for: .seconds(60))
      samples.append(try cluster.servers.map { try Self.usage(of: $0) })
      let summaries = zip(cluster.servers, samples[minute - 1]).map { server, usage in
        "S\(server.number) \(usage.memory >> 20) MB, \(usage.descriptors) open files"
      }
      try terminal.printLine(
        "minute \(minute): \(Int(statistics.rate)) commands/s; \(summaries.joined(separator: "; "))")
    }
    let growth = Self.growth(in: samples)
    try terminal.printLine(growth ?? "Memory use and open files were stable during the second half of the run.")
    return growth == nil
  }

  /// The growth of the log between snapshots, which is not a leak.
  private static let maxLogGrowth = NodeConfiguration.settings.snapshots.interval ?? 0
  /// The number of extra files that are open during a snapshot.
  private static let snapshotFiles = 2

  /// Describes a resource that grew during the second half of the run, or returns nil if none did.
  static func growth(in samples: [[Usage]]) -> String? {
    guard let last = samples.last else { return nil }
    for (index, (before, after)) in zip(samples[(samples.count - 1) / 2], last).enumerated() {
      if after.memory > before.memory + before.memory / 10 + maxLogGrowth {
        return "S\(index + 1)'s memory use grew from \(before.memory >> 20) MB to \(after.memory >> 20) MB"
      }
      if after.descriptors > before.descriptors + snapshotFiles {
        return "S\(index + 1)'s open files grew from \(before.descriptors) to \(after.descriptors)"
      }
    }
    return nil
  }

  private static func usage(of server: LocalServer) throws -> Usage {
    let status = try Administrator(at: server.redisAddress).status()
    func number(_ name: String) -> Int? {
      status.split(whereSeparator: \.isNewline).first { $0.hasPrefix("\(name):") }
        .flatMap { Int($0.dropFirst(name.count + 1)) }
    }
    guard let memory = number("memory"), let descriptors = number("descriptors") else {
      throw CommandError.failed("S\(server.number) did not report its resource usage")
    }
    return Usage(memory: memory, descriptors: descriptors)
  }
}
