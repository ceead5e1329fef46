import Checkers
import JournalProtocol
import JournalRules
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests competing writers and a reader under random faults.
@Suite("Long runs")
struct LongRuns {
  /// Chooses random fault rates for this run's links and disks.
  private func configureRandomFaults(for cluster: inout Cluster) {
    var linkFaults = FaultMix()
    linkFaults.loss = Double(cluster.randomNumber(in: 0...4)) / 100
    linkFaults.duplication = Double(cluster.randomNumber(in: 0...20)) / 100
    linkFaults.delay = Double(cluster.randomNumber(in: 0...4)) / 100
    cluster.world { $0.setLinks(linkFaults) }
    cluster.world { $0.network.changeAll { $0.maxDelay = .milliseconds(100) } }
    for node in cluster.servers {
      var faults = MemoryDisk.Faults()
      faults.tearsWrites = true
      if cluster.chance(0.5) { faults.syncTime = .zero ... .milliseconds(2) }
      cluster.world { $0.setDiskFaults(faults, of: node) }
    }
  }

  /// Restarts crashed nodes, and sometimes crashes one or cuts off the writer.
  private func injectRandomFaults(into cluster: inout Cluster, writer: ClientID) throws {
    if cluster.chance(0.5) { try cluster.startAll() }
    if cluster.chance(0.06) {
      let node = cluster.randomServer()
      let effectCount = cluster.randomNumber(in: 0...5)
      cluster.world { $0.crash(node, afterEffects: effectCount) }
    }
    // A writer that reaches only one node leaves different copies behind, in whichever step it is.
    if cluster.chance(0.06) { cluster.connect(writer, to: [cluster.randomServer()]) }
  }

  /// Sometimes makes a client take over as the writer, and then submits a random command. Replaced writers keep
  /// writing, because they are not notified.
  private func submitRandomCommands(in cluster: inout Cluster, writer: inout ClientID, round: Int) {
    func submitIfIdle(_ command: JournalCommand, by client: ClientID) {
      let isBusy = cluster.calls.contains { $0.client == client && $0.outcome == nil }
      if !isBusy { cluster.submit(command, by: client) }
    }

    let lastCall = cluster.calls.last { $0.client == writer }
    let hasFailed = lastCall?.outcome.map { JournalResult($0) == nil } == true
    if lastCall == nil || hasFailed || cluster.chance(0.02) {
      writer = ClientID(cluster.randomNumber(in: 1...3))
      let majority = cluster.majorities[cluster.randomNumber(in: 0...cluster.majorities.count - 1)]
      cluster.connect(writer, to: cluster.chance(0.5) ? majority : cluster.servers)
      submitIfIdle(.takeOver, by: writer)
    }

    let randomClient = ClientID(cluster.randomNumber(in: 1...3))
    let choice = cluster.randomNumber(in: 1...10)
    switch choice {
    case 1: submitIfIdle(.roll, by: writer)
    case 2: submitIfIdle(.read, by: 4)
    case 3, 4: submitIfIdle(.write(edits("x\(round)")), by: randomClient)
    default: submitIfIdle(.write(edits(choice == 5 ? "e\(round) f\(round)" : "e\(round)")), by: writer)
    }
  }

  @Test(
    "No acknowledged edit is lost under random takeovers, crashes and network faults", .graded("HDFS-3077"),
    arguments: [3, 5])
  func faults(servers: Int) {
    let settings = Settings(service: ServiceSettings(maxRetryTimeout: .milliseconds(20)))
    lab.alwaysRunning(seeds: 9, 11, 17, 23).examine(
      servers: servers, seeds: 30, settings: settings, covering: .crash, .restart, .lostMessage, .duplicateMessage
    ) { cluster in
      cluster.addClients()
      configureRandomFaults(for: &cluster)

      var writer: ClientID = 1
      for round in 1...150 {
        try injectRandomFaults(into: &cluster, writer: writer)
        submitRandomCommands(in: &cluster, writer: &writer, round: round)
        try cluster.run(for: .milliseconds(cluster.randomNumber(in: 2...16)))
      }

      try cluster.heal()
      try cluster.finishCalls()
      // Wait until the delayed requests have arrived, so that none of them fences the last writer.
      try cluster.run(for: .seconds(1))
      // C1 must be able to take over and write, and every majority must show the same journal.
      try cluster.expectRecovery(by: 1)
    }
  }
}
