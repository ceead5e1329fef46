import Simulator
import Vocabulary

/// A simulated cluster of a `ReplicationModel`, with one writer. Links take 1 ms unless the caller changes them.
struct ModelCluster<Model: ReplicationModel> {
  var simulation: Simulation<Model>
  let writer: ClientID = 1

  var servers: ServerSet { simulation.world.servers }

  /// Starts the servers. A sync takes 20 ms on the servers in `slow`, and `syncTime` on the others.
  init(servers count: Int = 3, syncTime: Duration = .milliseconds(2), slow: ServerSet = [], seed: UInt64 = 1) throws {
    simulation = Simulation(servers: count, link: Link(latency: .milliseconds(1) ... .milliseconds(1)), seed: seed)
    for id in servers {
      _ = try simulation.boot(id)
      let time = slow.contains(id) ? .milliseconds(20) : syncTime
      simulation.world.changeDisk(of: id) { $0.faults.syncTime = time...time }
    }
    simulation.add([Model.writer(among: servers)])
  }

  // MARK: Calls

  /// Adds a client and returns its identifier.
  mutating func add(_ client: QuorumClient) -> ClientID {
    simulation.add([client])
    return ClientID(simulation.world.clients)
  }

  /// Advances simulated time.
  mutating func run(for duration: Duration) {
    let end = simulation.world.now + duration
    while simulation.step(until: end) != nil {}
  }

  /// Appends data through the writer, and returns the latency.
  @discardableResult
  mutating func write(_ data: [UInt8]) throws -> Duration { try call(data, by: writer).latency }

  /// Reads the file through a new client, which is the model's reader by default.
  mutating func read(with reader: QuorumClient? = nil) throws -> (data: [UInt8], latency: Duration) {
    try call([], by: add(reader ?? Model.reader(among: servers)))
  }

  /// The error of a call that did not complete within a simulated second.
  struct Timeout: Error {}

  private mutating func call(_ command: [UInt8], by client: ClientID) throws -> (data: [UInt8], latency: Duration) {
    let callIndex = simulation.clients.calls.count
    simulation.call(command, by: client)
    for _ in 0..<1000 {
      run(for: .milliseconds(1))
      let call = simulation.clients.calls[callIndex]
      if case .done(let data)? = call.outcome, let end = call.end { return (data, end.duration(since: call.start)) }
    }
    throw Timeout()
  }

  // MARK: Measurements

  /// Returns the mean latency of ten consecutive writes.
  static func writeLatency(syncTime: Duration = .milliseconds(2), slow: ServerSet = []) throws -> Duration {
    var cluster = try Self(syncTime: syncTime, slow: slow)
    let latencies = try (1...10).map { try cluster.write([$0]) }
    return latencies.reduce(.zero, +) / latencies.count
  }

  /// Returns the write throughput that the busiest sender's network interface allows, as a fraction of its bandwidth.
  ///
  /// The simulator limits the bandwidth of links, not of interfaces, so this divides the size of a 16 KiB write by the
  /// bytes that the busiest server or client sends for it.
  static func throughputLimit(servers count: Int = 3) throws -> Double {
    let data = [UInt8](repeating: 0, count: 16 << 10)
    var cluster = try Self(servers: count)
    try cluster.write(data)
    cluster.run(for: .seconds(1))
    let busiest = cluster.servers.map(cluster.bytesSent).reduce(cluster.bytesSentByWriter, max)
    return Double(data.count) / Double(busiest)
  }

  private var bytesSentByWriter: Int {
    servers.reduce(0) { $0 + simulation.world.traffic(ofRequestsFrom: writer, to: $1).bytes }
  }

  private func bytesSent(by id: ServerID) -> Int {
    let responses = simulation.world.traffic(ofResponsesFrom: id, to: writer).bytes
    return servers.reduce(responses) { $0 + simulation.world.traffic(from: id, to: $1).bytes }
  }
}
