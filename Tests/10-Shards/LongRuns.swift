import Checkers
import KeyValue
import LabSuite
import ShardProtocol
import Simulator
import Testing
import Vocabulary

/// Tests clients and competing movers under random faults.
@Suite("Long runs")
struct LongRuns {
  /// Varies the settings with the seed. Small limits make snapshots, lost sessions and uncached results common.
  private static func varySettings(_ settings: inout Settings, seed: UInt64) {
    var random = Random(seed: seed)
    settings.reads.mode = random.element(of: ReadSettings.Mode.allCases) ?? .readIndex
    settings.snapshots.interval = random.chance(0.5) ? 2000 : nil
    settings.service.sessions = SessionLimits(
      lifetime: .seconds(random.chance(0.3) ? 1 : 3600), resultSize: random.chance(0.3) ? 16 : 1 << 16)
    settings.service.retry = .milliseconds(20) ... .milliseconds(40)
    settings.service.maxRetryTimeout = .milliseconds(100)
  }

  /// Starts a random call on a client if it is idle. C1 and C4 are movers.
  private func startRandomCall(by client: ClientID, in cluster: inout Cluster) {
    if let lastCall = cluster.calls.last(where: { $0.client == client }), lastCall.outcome == nil { return }
    if client == 1 || client == 4 {
      submitRandomAdminCommand(by: client, in: &cluster)
    } else {
      submitRandomStoreCommand(by: client, in: &cluster)
    }
  }

  private func submitRandomAdminCommand(by client: ClientID, in cluster: inout Cluster) {
    let group = cluster.shardGroups[cluster.randomNumber(in: 0...2)]
    let move = AdminCommand.move(shard: cluster.randomNumber(in: 1...3), to: group.id)
    let commands = [.join(group), .join(group), .leave(group: group.id), move, move, move, .resume]
    cluster.submit(commands[cluster.randomNumber(in: 0...6)], by: client)
  }

  private func submitRandomStoreCommand(by client: ClientID, in cluster: inout Cluster) {
    let key = ["a", "m", "b", "c", "k"][cluster.randomNumber(in: 0...4)]
    let value = bytes("\(cluster.calls.count) ")
    let commands: [StoreCommand] = [
      .get(key), .get(key), .get(key), .append(key, value), .append(key, value), .append(key, value), .put(key, value),
      .delete(key), .compareAndSwap(key, nil, value),
    ]
    cluster.submit(commands[cluster.randomNumber(in: 0...8)], by: client)
  }

  /// Sometimes cuts a client off from a random group, or reconnects it to all.
  private func changeConnectivity(of client: ClientID, in cluster: inout Cluster) {
    let group = cluster.groups[cluster.randomNumber(in: 0...3)].servers
    if cluster.chance(0.03) { cluster.world { $0.cutOff(client, from: group) } }
    if cluster.chance(0.08) { cluster.connect(client, to: cluster.servers) }
  }

  /// Makes random calls under random faults for four seconds, and heals the faults. Then exactly the current map's
  /// owners must have its shards, and no write may be lost.
  private func runScenario(_ cluster: inout Cluster) throws {
    try cluster.addClients(7)
    try cluster.perform(.join(cluster.shardGroups[0]))

    var faults = cluster.simulation.world.drawFaults()
    // A lease is safe only if clocks are accurate. A group that stays down would leave the rest of the run idle,
    // so restarts and network repairs (`mending`) are added.
    faults.disturbances = faults.disturbances.filter { $0 != .wrongClock } + [.restart, .mending]
    faults.loss /= 2
    faults.delay /= 2
    faults.interval = .milliseconds(100) ... .milliseconds(400)
    try cluster.run(for: .zero, under: faults)

    for round in 1...100 {
      for client in cluster.clients {
        changeConnectivity(of: client, in: &cluster)
        if cluster.chance(0.6) { startRandomCall(by: client, in: &cluster) }
      }
      if round.isMultiple(of: 5) {
        try cluster.run(for: .milliseconds(40), under: faults)
      } else {
        try cluster.run(for: .milliseconds(40))
      }
    }
    try cluster.expectLinearizable()

    try cluster.heal()
    try cluster.run(for: .seconds(1))
    try cluster.expectSettled()
    // No outcome may be unknown: `result` throws for such a call.
    for index in cluster.calls.indices where cluster.calls[index].outcome == .unknown { try cluster.result(of: index) }
  }

  @Test(
    "The history is linearizable under random moves and faults, and every call ends after they heal",
    .graded("lesson 10"))
  func faults() {
    makeLab(groupsOf: 1, adjust: Self.varySettings).examine(servers: 4, seeds: 12, covering: .crash, .lostMessage) {
      try runScenario(&$0)
    }
  }

  @Test("The same holds for a directory and three groups of three servers each", .graded("lesson 10"))
  func replicated() {
    let harness = makeLab(groupsOf: 3, adjust: Self.varySettings).alwaysRunning(seeds: 3)
    harness.examine(servers: 12, seeds: 3, covering: .crash, .installedSnapshot) {
      try runScenario(&$0)
    }
  }
}
