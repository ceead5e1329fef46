import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A client adopts the identity of one cluster and refuses servers of any other. Each data folder has a random number,
/// and those of the founders identify the cluster. An *unrelated* server belongs to another cluster with the same name.
@Suite("How a client identifies its cluster", .deadline, .serialized, .blocking)
struct ClientIdentityTests {
  private let cluster: TestCluster

  init() throws { cluster = try TestCluster.onTestClock(of: 3, startingServers: false) }

  /// What a new client knows: the addresses of `ids`, the kind of service, and any server in its own process.
  private func makeKnownCluster(
    _ ids: ServerSet = [1, 2, 3], as kind: ServiceKind = .keyValue, localServer: ServerID? = nil
  ) -> KnownCluster {
    KnownCluster(
      "test", running: kind, at: cluster.addresses.filter { ids.contains($0.key) }, password: nil,
      localServer: localServer)
  }

  /// Runs the servers and the client's connections until a condition holds.
  private func run(_ client: ServerConnections, until condition: () -> Bool) throws {
    try cluster.run(
      until: {
        var sockets = WatchedSockets()
        client.watch(&sockets)
        sockets.wait(until: .now)
        _ = client.receive(sockets)
        return condition()
      }, "the client's connections")
  }

  @Test("a client refuses another kind of service", arguments: [ServiceKind.typed, .byteLevel])
  func service(kind: ServiceKind) throws {
    try cluster.start(1)
    let client = ServerConnections(to: makeKnownCluster([1], as: kind))
    try run(client) { client.isRefusedByAll || client.isConnected(to: 1) }
    #expect(client.refusal?.hasSuffix("for \(kind.name), but S1 runs the built-in key-value store") == true)
  }

  @Test("a byte-level client may use the store only if it encodes batches", arguments: [true, false])
  func ownEncoding(isBatch: Bool) throws {
    try cluster.start(1)
    let client = ServerConnections(to: makeKnownCluster([1], as: .byteLevel))
    client.cluster.prepare(for: isBatch ? Batch([[1]]).bytes : Array("increment".utf8))
    try run(client) { client.isRefusedByAll || client.isConnected(to: 1) }
    #expect(client.isConnected(to: 1) == isBatch)
  }

  @Test("a client from before the first election accepts a reset, but not an unrelated server")
  func lifetime() throws {
    let knownCluster = makeKnownCluster()
    let client = ServerConnections(to: knownCluster)
    try cluster.start(1)
    try run(client) { client.isConnected(to: 1) }
    for id in [2, 3] as ServerSet { try cluster.start(id) }
    try run(client) { knownCluster.identity != nil }
    try cluster.awaitReplication()

    for id in [1, 2] as ServerSet { try cluster.killAndDeleteFolder(of: id) }
    try cluster.awaitNoLeader()
    #expect(try cluster.adminCommand(3, "RESET 3") == "OK")

    // S1 founds a new cluster by itself. It would stop if S3 told it of its earlier folder.
    cluster.kill(3)
    try cluster.editOwnerFile(of: 3) { $0.addresses[1] = nil }
    try cluster.start(3, withAddressesOf: [3])
    try cluster.start(1, withAddressesOf: [1])
    client.reset()
    try run(client) { client.isConnected(to: 3) && (client.refusal != nil || client.isConnected(to: 1)) }
    #expect(client.refusal?.contains("S1 belongs to another cluster") == true && !client.isConnected(to: 1))
  }

  @Test(
    "an unrelated server that replies first is outvoted, unless it is the client's local server",
    arguments: [nil, ServerID(3)])
  func choice(localServer: ServerID?) {
    let knownCluster = makeKnownCluster(localServer: localServer)
    var introductions: [ServerID: ServerIntroduction] = [:]
    var chosenFolders: [UInt64?] = []
    // S3 is unrelated, and replies first.
    for (id, folder) in [(3, 9), (1, 7), (2, 7)] as [(ServerID, UInt64)] {
      let identity = ClusterIdentity(founders: [1], folders: [1: folder], isEstablished: true)
      introductions[id] = ServerIntroduction(server: id, service: .keyValue, takesBatches: true, identity: identity)
      // Each server introduces itself when the client connects. `awaiting` counts those that have not yet.
      knownCluster.chooseIdentity(among: introductions, awaiting: 3 - introductions.count)
      chosenFolders.append(knownCluster.identity?.folders[1])
    }
    #expect(chosenFolders == (localServer == nil ? [nil, nil, 7] : [9, 9, 9]))
  }

  @Test("a client never uses two clusters")
  func twoClusters() throws {
    for id in [1, 2] as ServerSet { try cluster.start(id, withAddressesOf: [id]) }
    let client = ServerConnections(to: makeKnownCluster([1, 2]))
    try run(client) { client.refusal != nil || client.ids.allSatisfy(client.isConnected) }
    #expect(!client.ids.allSatisfy(client.isConnected))
  }

  @Test("a silent server does not keep a client from choosing its cluster")
  func silentServer() throws {
    try cluster.start(1, withAddressesOf: [1])
    let listener = try Socket.listening(at: try #require(cluster.addresses[2]))
    let client = ServerConnections(to: makeKnownCluster([1, 2]))
    try withExtendedLifetime(listener) { try run(client) { client.isConnected(to: 1) } }
  }

  @Test(
    "a client follows a server that has moved, although one server advertises its old address",
    arguments: [[1], [1, 3]] as [ServerSet])
  func moved(given: ServerSet) throws {
    for id in cluster.servers { try cluster.start(id) }
    let client = ServerConnections(to: makeKnownCluster(given))
    try run(client) { client.isConnected(to: 3) }
    for id in [2, 3] as ServerSet { cluster.kill(id) }
    try run(client) { !client.isConnected(to: 3) }

    var newAddresses = cluster.addresses
    newAddresses[3] = Address(host: "127.0.0.1", port: try TestPorts.take(1)[0])
    for id in [2, 3] as ServerSet {
      try cluster.start(id) {
        $0 = try NodeConfiguration(id, of: "test", at: newAddresses, redis: nil, folder: $0.folder)
      }
    }
    try run(client) { client.isConnected(to: 3) }
  }

  @Test("a client returns to its given address if the advertised one is unreachable")
  func unreachableAdvertisedAddress() throws {
    let knownCluster = makeKnownCluster([1])
    let given = try #require(cluster.addresses[1])
    let advertised = try #require(cluster.addresses[2])
    knownCluster.learn([ServerAddress(1, at: "\(advertised)")], from: 1)
    #expect(knownCluster.addresses(of: 1).first == given && knownCluster.address(of: 1, after: advertised) == given)
  }
}
