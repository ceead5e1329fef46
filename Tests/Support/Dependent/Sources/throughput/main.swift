// The throughput program compares `RaftClient` and `RaftNode` with the byte-level `ClusterClient` and `Node`.
//
//     swift run -c release throughput [RUNS]
//
// It starts three server processes for each API, and alternates one-second runs between the two clusters.

import Availability
import Cluster
import Foundation
import Persistence
import RaftCluster
import Reads

/// The kind of call, and the number of callers that make one call at a time.
typealias Load = (isQuery: Bool, callers: Int)

func serve(_ api: String, _ id: ServerID, of servers: [ServerID: Address], in folder: String) async throws {
  // Exit with the parent process, which holds the other end of standard input.
  Thread.detachNewThread { while readLine() == nil { exit(0) } }
  let configuration = try NodeConfiguration(id, of: api, at: servers, folder: folder)
  if api == "async" {
    return try await RaftNode<Counters>.run(configuration, log: { _ in }) { for await _ in $0.leadership {} }
  }
  let node = try Node<Durable<ReadingServer<ByteCounters, AvailableServer>>>(configuration) { _ in }
  // Each turn is one round of the event loop.
  while true { try node.turn() }
}

func startCluster(_ api: String, ports: ArraySlice<UInt16>, in folder: URL) throws -> ([ServerID: Address], [Process]) {
  let list = ports.enumerated().map { "\($0 + 1)=127.0.0.1:\($1)" }.joined(separator: ",")
  let processes = try (1...ports.count).map { id in
    let process = Process()
    process.executableURL = Bundle.main.executableURL
    process.arguments = [api, "\(id)", list, folder.appending(path: "\(api)-\(id)").path]
    process.standardInput = Pipe()
    try process.run()
    return process
  }
  return (try Address.list(list), processes)
}

/// The calls per second of tasks that share one client. The first call connects, and is not measured.
func asyncRate(_ load: Load, _ servers: [ServerID: Address]) async throws -> Double {
  let client = try RaftClient<Counters>(of: servers, in: "async")
  @Sendable func call() async throws {
    _ = try await load.isQuery ? client.query("a") : client.submit(.add(name: "a", amount: 1))
  }
  try await call()
  return try await totalRate(of: load) {
    var count = 0.0
    let start = ContinuousClock.now
    while start.duration(to: .now) < .seconds(1) {
      try await call()
      count += 1
    }
    return count / (start.duration(to: .now) / .seconds(1))
  }
}

/// The calls per second of threads that have one client each.
func byteRate(_ load: Load, _ servers: [ServerID: Address]) async throws -> Double {
  @Sendable func measure() throws -> Double {
    let client = try ClusterClient(of: servers, in: "bytes")
    func call() throws {
      let request =
        load.isQuery ? ByteCounters.encode("a") : ByteCounters.encode(Counters.Command.add(name: "a", amount: 1))
      _ = ByteCounters.decode(try client.execute(request)) as Int?
    }
    try call()
    var count = 0.0
    let start = ContinuousClock.now
    while start.duration(to: .now) < .seconds(1) {
      try call()
      count += 1
    }
    return count / (start.duration(to: .now) / .seconds(1))
  }
  return try await totalRate(of: load) {
    try await withCheckedThrowingContinuation { continuation in
      Thread.detachNewThread { continuation.resume(with: Result(catching: measure)) }
    }
  }
}

/// Runs `load.callers` callers concurrently, and adds up their rates.
func totalRate(of load: Load, _ caller: @escaping @Sendable () async throws -> Double) async throws -> Double {
  try await withThrowingTaskGroup(of: Double.self) { group in
    for _ in 1...load.callers { group.addTask(operation: caller) }
    return try await group.reduce(0, +)
  }
}

/// The median, minimum and maximum.
func summary(_ values: [Double]) -> String {
  let sorted = values.sorted().map { Int($0.rounded()) }
  return "\(sorted[sorted.count / 2]) (\(sorted[0])–\(sorted[sorted.count - 1]))"
}

func compare(runs: Int) async throws {
  let folder = FileManager.default.temporaryDirectory.appending(path: "throughput-\(UUID())")
  try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  let ports = try Address.freePorts(6, from: .random(in: 10_000...19_000))
  let (byteServers, byteProcesses) = try startCluster("bytes", ports: ports[..<3], in: folder)
  let (asyncServers, asyncProcesses) = try startCluster("async", ports: ports[3...], in: folder)
  defer {
    for process in byteProcesses + asyncProcesses { kill(process.processIdentifier, SIGKILL) }
    try? FileManager.default.removeItem(at: folder)
  }
  print("| Calls | Callers | Byte-level, per second | Async, per second | Ratio in percent |")
  for load: Load in [(false, 1), (false, 64), (true, 1), (true, 64)] {
    var pairs: [(bytes: Double, async: Double)] = []
    for _ in 1...runs { pairs.append((try await byteRate(load, byteServers), try await asyncRate(load, asyncServers))) }
    let columns = [pairs.map(\.bytes), pairs.map(\.async), pairs.map { 100 * $0.async / $0.bytes }].map(summary)
    print("| \(load.isQuery ? "Queries" : "Commands") | \(load.callers) | \(columns.joined(separator: " | ")) |")
  }
}

let arguments = Array(CommandLine.arguments.dropFirst())
if arguments.count == 4, let id = Int(arguments[1]) {
  try await serve(arguments[0], ServerID(id), of: Address.list(arguments[2]), in: arguments[3])
} else if let runs = Int(arguments.first ?? "7"), runs > 0, arguments.count <= 1 {
  try await compare(runs: runs)
} else {
  print("usage: throughput [RUNS]")
  exit(64)
}
