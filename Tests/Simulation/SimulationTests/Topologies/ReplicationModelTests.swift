import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import Topologies

/// Checks the claims of the braft library's comparison of replication models, which `Notes/reference/systems.md` lists.
///
/// Unless a test says otherwise, there are three servers, a message takes 1 ms, and a sync takes 2 ms, or 20 ms on a
/// slow server. In a chain, each server forwards a write to the next one. In the tree, the primary S1 forwards it to
/// all others. In the fan-out, the client sends it to every server.
@Suite("Replication models", .deadline)
struct ReplicationModelTests {
  private typealias Basic = ModelCluster<BasicChain>
  private typealias Pipelined = ModelCluster<PipelinedChain>
  private typealias TreeCluster = ModelCluster<MajorityTree>
  private typealias FanOutCluster = ModelCluster<ClientFanOut>

  // MARK: Throughput and latency

  @Test("throughput is the bandwidth divided by the copies that the busiest sender transmits", arguments: [3, 5])
  func throughput(servers: Int) throws {
    // Headers and acknowledgements add less than 2 %.
    func limit(copies: Int) -> Range<Double> { 0.98 / Double(copies)..<1 / Double(copies) }
    #expect(try limit(copies: 1).contains(Basic.throughputLimit(servers: servers)))
    #expect(try limit(copies: 1).contains(Pipelined.throughputLimit(servers: servers)))
    #expect(try limit(copies: servers - 1).contains(TreeCluster.throughputLimit(servers: servers)))
    #expect(try limit(copies: servers).contains(FanOutCluster.throughputLimit(servers: servers)))
  }

  @Test("latency falls from chain to tree to fan-out, but the basic chain ties with the tree if syncs are free")
  func latency() throws {
    for sync in [Duration.zero, .milliseconds(2)] {
      #expect(try Basic.writeLatency(syncTime: sync) == .milliseconds(4) + sync * 3)
      #expect(try Pipelined.writeLatency(syncTime: sync) == .milliseconds(6) + sync)
      #expect(try TreeCluster.writeLatency(syncTime: sync) == .milliseconds(4) + sync)
      #expect(try FanOutCluster.writeLatency(syncTime: sync) == .milliseconds(2) + sync)
    }
  }

  // MARK: Slow servers

  @Test("any slow server stalls a chain, only the primary stalls the tree, and none stalls the fan-out")
  func oneSlowServer() throws {
    let singleServers: [ServerSet] = [[1], [2], [3]]
    #expect(try singleServers.filter(Basic.isStalled) == singleServers)
    #expect(try singleServers.filter(Pipelined.isStalled) == singleServers)
    #expect(try singleServers.filter(TreeCluster.isStalled) == [[1]])
    #expect(try singleServers.filter(FanOutCluster.isStalled) == [])
  }

  @Test("two slow servers stall the tree and the fan-out", arguments: [[1, 2], [1, 3], [2, 3]] as [ServerSet])
  func slowMajority(slow: ServerSet) throws {
    #expect(try TreeCluster.isStalled(by: slow))
    #expect(try FanOutCluster.isStalled(by: slow))
  }

  @Test("only the fan-out's servers never contact each other")
  func messagesBetweenServers() throws {
    func messages<Model>(_: ModelCluster<Model>.Type) throws -> Int {
      var cluster = try ModelCluster<Model>()
      try cluster.write([1])
      _ = try cluster.read()
      let servers = cluster.servers
      let world = cluster.simulation.world
      return servers.flatMap { sender in servers.map { world.traffic(from: sender, to: $0).messages } }.reduce(0, +)
    }
    #expect(try [messages(Basic.self), messages(Pipelined.self), messages(TreeCluster.self)] == [2, 4, 4])
    #expect(try messages(FanOutCluster.self) == 0)
  }

  // MARK: Reads

  @Test("a completed write is visible on any server of a chain, on the tree's primary, and on any majority")
  func writeVisibility() throws {
    let singles: [ServerSet] = [[1], [2], [3]]
    let pairs: [ServerSet] = [[1, 2], [1, 3], [2, 3]]
    #expect(try (singles + pairs).filter(Basic.alwaysFindsWrite) == singles + pairs)
    #expect(try (singles + pairs).filter(Pipelined.alwaysFindsWrite) == singles + pairs)
    #expect(try (singles + pairs).filter(TreeCluster.alwaysFindsWrite) == [[1]] + pairs)
    #expect(try (singles + pairs).filter(FanOutCluster.alwaysFindsWrite) == pairs)
  }

  @Test("reading at the wrong end of a chain exposes a write that a later read misses")
  func wrongEnd() throws {
    func reads<Model>(_ cluster: ModelCluster<Model>, at end: ServerID, delaying link: (ServerID, ServerID)) throws
      -> [[UInt8]]
    {
      var cluster = cluster
      cluster.simulation.world.network[link.0, link.1] = .congested
      cluster.simulation.call([1], by: cluster.writer)
      cluster.run(for: .milliseconds(10))
      return try [cluster.read(with: QuorumClient(asking: [end])).data, cluster.read().data]
    }
    #expect(try reads(Basic(), at: 1, delaying: (2, 3)) == [[1], []])
    #expect(try reads(Pipelined(), at: 3, delaying: (3, 2)) == [[1], []])
  }

  @Test("fan-out reads of a majority can go back in time, and reads of all servers cannot")
  func incompleteWrite() throws {
    var cluster = try FanOutCluster()
    for id: ServerID in [2, 3] { cluster.simulation.world.network[requestsOf: cluster.writer, to: id] = .congested }
    cluster.simulation.call([1], by: cluster.writer)
    cluster.run(for: .milliseconds(10))
    #expect(try cluster.read(with: QuorumClient(asking: [1, 2], waitingFor: 2)).data == [1])
    #expect(try cluster.read(with: QuorumClient(asking: [2, 3], waitingFor: 2)).data == [])
    #expect(try cluster.read().data == [])
  }

  @Test("a slow server stalls a fan-out read of all servers, but not one that the writer directs", arguments: 1...3)
  func fanOutReadLatency(slow: Int) throws {
    var cluster = try FanOutCluster(slow: [ServerID(slow)])
    try cluster.write([1])
    // The writer directs the reader to a server that has acknowledged the write.
    let upToDateServer = try #require(cluster.simulation.client(cluster.writer)?.lastQuorum.min())
    let directed = try cluster.read(with: QuorumClient(asking: [upToDateServer]))
    let majority = try cluster.read(with: QuorumClient(asking: cluster.servers, waitingFor: 2))
    let all = try cluster.read()
    #expect([directed.data, majority.data, all.data] == [[1], [1], [1]])
    #expect([directed.latency, majority.latency] == [.milliseconds(2), .milliseconds(2)])
    #expect(all.latency > .milliseconds(10))
  }

  // MARK: Concurrent clients

  @Test("reads are linearizable, with three writers in a chain or tree and one in the fan-out", arguments: 1...3)
  func concurrentClients(seed: Int) throws {
    try Basic.checkConcurrentCalls(writers: 3, seed: UInt64(seed))
    try Pipelined.checkConcurrentCalls(writers: 3, seed: UInt64(seed))
    try TreeCluster.checkConcurrentCalls(writers: 3, seed: UInt64(seed))
    try FanOutCluster.checkConcurrentCalls(writers: 1, seed: UInt64(seed))
  }

  @Test("two fan-out writers make the servers diverge, and a majority read misses a completed write")
  func twoFanOutWriters() throws {
    var cluster = try FanOutCluster()
    let secondWriter = cluster.add(ClientFanOut.writer(among: cluster.servers))
    // The second writer reaches S1 first, and the original writer reaches S2 and S3 first.
    for id: ServerID in [2, 3] { cluster.simulation.world.network[requestsOf: secondWriter, to: id] = .congested }
    cluster.simulation.call([2], by: secondWriter)
    try cluster.write([1])
    cluster.run(for: .seconds(1))
    #expect(cluster.contents == [[2], [1], [1]])
    #expect(cluster.simulation.clients.calls.map(\.outcome) == [nil, .done([])])
    #expect(try cluster.read(with: QuorumClient(asking: [1, 2], waitingFor: 2)).data == [2])
  }
}

extension Link {
  /// A link that is a hundred times slower than the others.
  fileprivate static let congested = Link(latency: .milliseconds(100) ... .milliseconds(100))
}

extension ModelCluster {
  /// The data that each server stores.
  fileprivate var contents: [[UInt8]?] { servers.map { simulation.server($0)?.log.records.flatMap(\.data) } }

  /// Returns whether these servers increase the write latency at all when they are slow.
  fileprivate static func isStalled(by slow: ServerSet) throws -> Bool { try writeLatency(slow: slow) > writeLatency() }

  /// Returns whether a read of these servers finds a write that has just completed, whichever server receives it last.
  fileprivate static func alwaysFindsWrite(at servers: ServerSet) throws -> Bool {
    try ServerSet(first: 3).allSatisfy { slowReceiver in
      var cluster = try Self()
      cluster.simulation.world.network[requestsOf: cluster.writer, to: slowReceiver] = .congested
      for sender in cluster.servers { cluster.simulation.world.network[sender, slowReceiver] = .congested }
      try cluster.write([1])
      return try cluster.read(with: QuorumClient(asking: servers, waitingFor: servers.count)).data == [1]
    }
  }

  /// Runs writers and two readers concurrently on links that reorder messages, and checks the history.
  fileprivate static func checkConcurrentCalls(writers: Int, seed: UInt64) throws {
    let callsPerClient = 10
    var cluster = try Self(seed: seed)
    for _ in 1..<writers { _ = cluster.add(Model.writer(among: cluster.servers)) }
    for _ in 0..<2 { _ = cluster.add(Model.reader(among: cluster.servers)) }
    cluster.simulation.world.network.changeAll { link in
      link.delay = 0.3
      link.maxDelay = .milliseconds(100)
    }
    // Each write appends one unique byte.
    cluster.simulation.setWorkload { client, count, _ in
      guard count < callsPerClient else { return nil }
      return client.number <= writers ? [UInt8(client.number * callsPerClient + count)] : []
    }
    cluster.run(for: .seconds(5))

    let clients = cluster.simulation.clients
    let file = try cluster.read().data
    #expect(clients.ended == (writers + 2) * callsPerClient, "\(Model.self)")
    #expect(file.sorted() == clients.calls.flatMap(\.command).sorted(), "\(Model.self)")
    #expect(cluster.contents == [file, file, file], "\(Model.self)")
    #expect(cluster.simulation.world.coverage[.reorderedMessage] > 0, "\(Model.self)")
    try checkOrder(of: clients, in: file)
  }

  /// Checks that each call takes effect in `file` after all calls that ended before it began.
  private static func checkOrder(of clients: Clients<QuorumClient>, in file: [UInt8]) throws {
    // The length of the file that completed calls have established, now and when each call began.
    var length = 0
    var lengthAtStart: [Int: Int] = [:]
    for callEvent in clients.moments {
      switch callEvent {
      case .began(let callIndex): lengthAtStart[callIndex] = length
      case .ended(let callIndex):
        let call = clients.calls[callIndex]
        let minimum = try #require(lengthAtStart[callIndex])
        if let byte = call.command.first {
          let offset = try #require(file.firstIndex(of: byte))
          #expect(offset >= minimum, "\(Model.self) ordered a write before an earlier call")
          length = max(length, offset + 1)
        } else if case .done(let data)? = call.outcome {
          #expect(file.starts(with: data) && data.count >= minimum, "\(Model.self) returned a stale or wrong read")
          length = max(length, data.count)
        }
      }
    }
  }
}
