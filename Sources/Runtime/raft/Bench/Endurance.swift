import Cluster
import Console
import Foundation

/// `lab cluster endurance`: clients use a cluster for long, and no server may need more and more memory or files.
struct Endurance {
  static let name = "endurance"

  /// What a server uses.
  struct Use: Equatable {
    /// The most memory that it has had so far, in bytes.
    let memory: Int
    /// Its open files and sockets.
    let descriptors: Int
  }

  private let minutes: Int
  private let count: Int

  init(_ words: [String]) throws {
    let arguments = try Arguments(
      words, of: "cluster \(Self.name)", values: ["--minutes", "--servers"], help: CommandName.raft.helpCommand)
    try arguments.refuseOperands(after: 0)
    minutes = try arguments.number("--minutes", atLeast: 2, atMost: 10_000) ?? 60
    count = try arguments.number("--servers", atLeast: 1, atMost: 9) ?? 3
  }

  /// Returns whether the servers need no more at the end than in the middle.
  func run(on terminal: Terminal) throws -> Bool {
    let cluster = try MeasuredCluster(of: count)
    defer { cluster.stop() }
    let load = try BenchLoad(of: 64, sending: 16, .set, to: cluster.leader())
    var uses: [[Use]] = []
    for minute in 1...minutes {
      let figures = try load.run(for: .seconds(60))
      uses.append(try cluster.servers.map { try Self.use(of: $0) })
      let words = zip(cluster.servers, uses[minute - 1]).map { server, use in
        "S\(server.number) \(use.memory >> 20) MB, \(use.descriptors) files"
      }
      try terminal.say("minute \(minute): \(Int(figures.rate)) a second; \(words.joined(separator: "; "))")
    }
    let growth = Self.growth(in: uses)
    try terminal.say(growth ?? "No server needs more at the end than in the middle.")
    return growth == nil
  }

  /// Between two snapshots the log grows by so much. That is no leak.
  private static let log = NodePlan.settings.snapshots.interval ?? 0
  /// While a snapshot is taken, so many more files are open.
  private static let snapshotFiles = 2

  /// What has grown in the second half, in words; nil if nothing has.
  static func growth(in uses: [[Use]]) -> String? {
    guard let last = uses.last else { return nil }
    for (place, (before, after)) in zip(uses[(uses.count - 1) / 2], last).enumerated() {
      if after.memory > before.memory + before.memory / 10 + log {
        return "S\(place + 1) needs more and more memory: \(before.memory >> 20) MB, and then \(after.memory >> 20) MB"
      }
      if after.descriptors > before.descriptors + snapshotFiles {
        return "S\(place + 1) has more and more open files: \(before.descriptors), and then \(after.descriptors)"
      }
    }
    return nil
  }

  private static func use(of server: LocalServer) throws -> Use {
    let status = try Administrator(at: server.redisAddress).status()
    func number(_ name: String) -> Int? {
      status.split(whereSeparator: \.isNewline).first { $0.hasPrefix("\(name):") }
        .flatMap { Int($0.dropFirst(name.count + 1)) }
    }
    guard let memory = number("memory"), let descriptors = number("descriptors") else {
      throw CommandError.failed("S\(server.number) does not say what it uses")
    }
    return Use(memory: memory, descriptors: descriptors)
  }
}
