import Checkers
import KeyValue
import LabSuite
import Persistence
import Reads
import Simulator
import Testing
import Vocabulary

/// Tests reads together with the features of all earlier lessons in long randomized simulations.
@Suite("Long runs")
struct LongRuns {
  @Test("Reads and writes are linearizable under random changes, transfers and faults", .graded("Thesis §6.4"))
  func faults() {
    durableLab.auditing([.service, .availability, .reads]).examineMix(servers: 5, seeds: 40) { cluster in
      cluster.add((1...3).map { _ in SubmittedClient(of: cluster.servers, cluster.simulation.settings.service) })
      var directReader = DirectReader()
      // `weight` is how often the mixed run chooses this action, relative to the others.
      let read = Action<Submitted<Durable<StoreServer>>>(weight: 10) { cluster, id in
        try directReader.read(at: cluster.chance(0.5) ? id : cluster.randomServer(), in: &cluster)
      }
      try cluster.run(
        for: .seconds(4), mixing: [.calls(mostlyReads(keys: 2)), read, .compact, .change, .setLearners, .transfer])

      try cluster.healAndAwaitStability()
      try cluster.finishCalls()
      // Cut the member `id` off from the other servers, but not from the clients.
      try cluster.finishCallsWithoutOneMember { cluster, id in
        for _ in 1...3 { try directReader.read(at: id, in: &cluster) }
        for client in cluster.clients {
          for command in [get, put("\(client)"), get] { cluster.call(command, by: client) }
        }
      }

      // Shut down a majority for good, and force the survivors to form a new cluster.
      try cluster.recoverFromLostMajority()
      for id in cluster.leaderConfiguration?.members ?? [] { try directReader.expectAnswer(from: id, in: &cluster) }
      try cluster.expectLinearizable()
    }
  }

  @Test("Steady reads neither depose a leader nor prevent the election of the next one", .graded("§5.2"))
  func steadyLoad() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      let leader = try cluster.awaitLeader()
      let term = cluster.term(leader)
      try readSteadily(in: &cluster, times: 40)
      try require(
        cluster.term(leader) == term, .progress(.stability),
        "Every server received a read every 10 ms. Expected \(leader) to remain the leader, but it was deposed.",
        advice: "Check that a read never postpones a heartbeat.")

      try cluster.crash(leader)
      for _ in 1...30 where cluster.leader == nil { try readSteadily(in: &cluster, times: 10) }
      try require(
        cluster.leader != nil, .progress(.liveness),
        "The leader crashed, and the others received a read every 10 ms. Expected a new leader in 3 s, but got none.",
        advice: "Check that a read never postpones an election.")
    }
  }

  /// Sends a read to every running server once every 10 ms. The event count serves as a unique request number.
  private func readSteadily(in cluster: inout Cluster, times: Int) throws {
    for _ in 1...times {
      for id in cluster.running { try cluster.sendRead(number: UInt64(cluster.coverage.events), at: id) }
      try cluster.run(for: .milliseconds(10))
    }
  }

  @Test("Reads follow the earlier labs' conventions for terms and timers", .graded("§5.1, §5.2"))
  func conventions() {
    lab.enforcing(.currentTerm, .electionTimer).examine(servers: 3, link: .fifo) { cluster in
      try cluster.startTerm(of: 1, with: [2])
      try cluster.commitLog(of: 1, with: [2])
      // S3 learns of its leader before it has an entry from the leader's term. Its first ReadIndex is lost.
      cluster.dropAll()
      try cluster.fire(.heartbeat, of: 1)
      try cluster.deliver(.appendEntries, from: 1, to: 3)
      cluster.isolate(3)
      for id in cluster.servers { try cluster.sendRead(number: UInt64(id.number), at: id) }
      try cluster.run(for: .milliseconds(140))
      for id in cluster.servers { try cluster.restart(id) }
    }
  }
}

/// Sends every kind of read directly to a chosen server, which the lesson's client cannot do. The cluster's auditors
/// check the answers.
private struct DirectReader {
  /// The number of reads so far, from which request numbers are derived.
  private var count: UInt64 = 0
  /// The client whose reads leave the choice of method to the leader. They may go through the log, so it needs a
  /// session.
  private let sessionClient: ClientID = 6

  /// Sends a read with a random consistency level, or with none.
  mutating func read<Server: Service>(at id: ServerID, in cluster: inout CheckedCluster<Server>) throws {
    guard cluster.isResponsive(id) else { return }
    count += 1
    if cluster.chance(0.25) { return try readInSession(at: id, in: &cluster) }
    let consistency: ReadConsistency = cluster.chance(0.2) ? .stale : .linearizable
    // Two clients take turns, so that different reads have the same number.
    let client: ClientID = count.isMultiple(of: 2) ? 4 : 5
    try cluster.send(
      Request(number: count / 2, .command(get, in: .zero), consistency: consistency), from: client, to: id)
  }

  /// Checks that a read at a member of a healthy cluster returns a value.
  mutating func expectAnswer<Server: Service>(from id: ServerID, in cluster: inout CheckedCluster<Server>) throws {
    var answer: Response.Answer? = .busy
    // A delayed request can briefly fill a small table of pending requests.
    for _ in 1...5 where answer == .busy {
      count += 1
      try cluster.sendRead(number: count, at: id)
      _ = try cluster.run(until: { [count] in !$0.answers(to: count).isEmpty }, within: .milliseconds(200))
      answer = cluster.answers(to: count).first
      if answer == .busy { try cluster.run(for: .milliseconds(100)) }
    }
    try cluster.conventions.requireIfStrict(
      answer?.isResult == true, .followerReads, "Expected \(id) to serve a read itself, but got \(describe(answer)).")
    answer = try cluster.awaitResult(of: count, at: id)
    try require(
      answer?.isResult == true, .progress(.followerReads),
      "Expected a read at \(id), a member of a healthy cluster, to return a value, but got \(describe(answer)).")
  }

  /// Sends a read without a consistency level, or a request to open a session if there is none yet.
  private func readInSession<Server: Service>(at id: ServerID, in cluster: inout CheckedCluster<Server>) throws {
    var call = Request.Call.open
    for (response, _) in cluster.responses(to: sessionClient) {
      if case .opened(let session) = response.answer { call = .command(get, in: session) }
    }
    try cluster.send(Request(number: count, call), from: sessionClient, to: id)
  }
}
