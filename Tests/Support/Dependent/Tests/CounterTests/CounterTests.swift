import Checkers
import CounterService
import RaftTesting
import Reads
import Simulator
import Testing
import Vocabulary

private typealias Cluster = CheckedCluster<CounterServer>

private let settings = Settings(snapshots: SnapshotSettings(interval: 500))

@Test("the counter is deterministic, and its snapshots and reads are correct")
func contract() throws {
  try Counter.simulate { _, random in (Bool.random(using: &random) ? CounterCommand.increment : .get).bytes }
}

@Test("every increment is executed and billed exactly once, despite faults", arguments: 1...10 as ClosedRange<UInt64>)
func faults(seed: UInt64) throws {
  var cluster = try Cluster.started(seed: seed)
  var jobs = cluster.servers.map { _ in BillingJob(settings) }
  var faults = FaultMix()
  faults.loss = 0.05
  faults.duplication = 0.1
  faults.delay = 0.05
  // A disturbance that is listed twice is twice as likely. `.mending` heals a partition.
  faults.disturbances = [.crash, .restart, .restart, .partition, .mending, .mending]
  cluster.setWorkload { _, _, _ in CounterCommand.increment.bytes }
  for _ in 1...200 {
    try cluster.run(for: .milliseconds(200), under: faults)
    for id in cluster.running { try cluster.step(&jobs[id.number - 1], on: id) }
  }
  cluster.setWorkload(nil)
  try cluster.heal()
  try cluster.awaitEnd()

  // A lost increment would repeat a result, and a duplicated one would leave a gap.
  let total = cluster.calls.count
  #expect(cluster.calls.compactMap(\.number).sorted() == Array(1...total))
  for event in [.crash, .partition, .retry, .compaction, .installedSnapshot] as [Coverage.Counter] {
    #expect(cluster.coverage[event] > 0, "the run must include \(event)")
  }

  // Each server restores its snapshot at startup, before it hears from a leader.
  for id in cluster.servers { try cluster.restart(id) }
  for id in cluster.servers { #expect(try cluster.counter(at: id).count > 0) }
  let leader = try cluster.awaitLeader()
  try cluster.finish(&jobs[leader.number - 1], on: leader)
  for id in cluster.servers {
    let counter = try cluster.counter(at: id)
    #expect(counter.count == total && counter.billed == total)
  }
}

@Test("an amount from an earlier term is billed twice unless the proposal names its term", arguments: [false, true])
func staleAmount(checksTerm: Bool) throws {
  var cluster = try Cluster.started(seed: 1)
  for _ in 1...5 { cluster.call(CounterCommand.increment.bytes, by: 1) }
  try cluster.awaitEnd()
  let first = try cluster.awaitLeader()
  let second = ServerID(first.number % 3 + 1)
  var slowJob = BillingJob(settings)
  var otherJob = BillingJob(settings)

  // The first leader opens its session, and then reads that 5 increments are unbilled.
  try cluster.step(&slowJob, on: first)
  try cluster.run(for: .milliseconds(200))
  try cluster.step(&slowJob, on: first)
  try #require(slowJob.pendingAmount == 5)

  // The second leader bills them.
  try cluster.transfer(from: first, to: second)
  try cluster.finish(&otherJob, on: second)
  try #require(cluster.counter(at: first).billed == 5)

  // The first server is the leader again, and its job proposes the old amount.
  try cluster.transfer(from: second, to: first)
  let server = try #require(cluster.simulation.server(first))
  try slowJob.step(on: server) { entry, term in
    try checksTerm ? cluster.propose(entry, expecting: term, to: first) : cluster.propose(entry, to: first)
  }
  try cluster.finish(&slowJob, on: first)
  for id in cluster.servers { #expect(try cluster.counter(at: id).billed == (checksTerm ? 5 : 10)) }
}

@Test("an unknown command is a fatal error, and nothing after it is executed")
func unknownCommand() {
  var counter = Counter()
  let increment = CounterCommand.increment.bytes
  #expect(counter.apply([increment, Array("reset".utf8), increment]) == [Array("1".utf8)])
  #expect(counter.count == 1)
  #expect(counter.fatalErrorMessage == "unknown command \"reset\"; upgrade this server")
}

extension Cluster {
  /// Returns three running servers with three clients.
  fileprivate static func started(seed: UInt64) throws -> Cluster {
    var cluster = Cluster(of: 3, settings: settings, seed: seed)
    try cluster.startAll()
    cluster.add((1...3).map { _ in ReadingClient<Counter>(of: [1, 2, 3]) })
    return cluster
  }

  fileprivate func counter(at id: ServerID) throws -> Counter { try #require(simulation.server(id)).replica.machine }

  fileprivate mutating func step(_ job: inout BillingJob, on id: ServerID) throws {
    let server = try #require(simulation.server(id))
    try job.step(on: server) { entry, term in try propose(entry, expecting: term, to: id) }
  }

  /// Runs a job for long enough to drop an old amount, open a session, read the counter and bill.
  fileprivate mutating func finish(_ job: inout BillingJob, on id: ServerID) throws {
    for _ in 1...4 {
      try step(&job, on: id)
      try run(for: .milliseconds(200))
    }
  }

  fileprivate mutating func transfer(from leader: ServerID, to target: ServerID) throws {
    try transferLeadership(to: target, at: leader)
    let isDone = try run(until: { $0.leader == target }, within: .seconds(1))
    try #require(isDone)
    try awaitLeader()
  }
}

extension Call {
  /// The count that an increment returned.
  fileprivate var number: Int? {
    if case .done(let result)? = outcome { Int(String(decoding: result, as: UTF8.self)) } else { nil }
  }
}
