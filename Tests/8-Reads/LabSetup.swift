import Availability
import Checkers
import KeyValue
import LabSuite
import Linearizability
import Persistence
import Reads
import Simulator
import StoreHistory
import Vocabulary

/// A key-value server without a disk, which answers reads in the ways of this lesson.
typealias StoreServer = ReadingServer<Store, AvailableServer>

/// The lab of this lesson.
let lab = Lab<Submitted<StoreServer>>(lesson: 8)

/// The same for servers that write their persistent state to their disks.
let durableLab = Lab<Submitted<Durable<StoreServer>>>(lesson: 8)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<StoreServer>>

/// A client of the code under test.
typealias SubmittedClient = Submitted<StoreServer>.Client

/// Clients that soon try another server: their first retry comes before a leader that is cut off steps down.
let impatient = ServiceSettings(retry: .milliseconds(5) ... .milliseconds(10), longestRetry: .milliseconds(20))

/// Leaders rely on their leases. Heartbeats are so rare that a lease ends by its timer, and not with the next but one.
let withLeases = Settings(
  election: ElectionSettings(heartbeatInterval: .milliseconds(100)), service: impatient,
  reads: ReadSettings(way: .lease))

/// A text as bytes.
func bytes(_ text: String) -> [UInt8] { Array(text.utf8) }

/// The client that only reads, and that the test plays.
let reader: ClientID = 9

/// What the stories of this lesson use.
extension CheckedCluster where Server: Service, Server.Client == SubmittedClient {
  /// Waits until a leader has committed an entry, and returns it. C1 is there from then on.
  mutating func begin() throws -> ServerID {
    if clients.isEmpty { add([SubmittedClient(of: simulation.configuration.voters, simulation.settings.service)]) }
    try write("old")
    return try awaitLeader(of: simulation.configuration.voters)
  }

  /// Has C1 store a value, and waits until it is done.
  mutating func write(_ value: String, within limit: Duration = .seconds(3)) throws {
    let place = call(StoreCommand.put("a", bytes(value)).bytes, by: 1)
    try awaitEnd(of: [place], within: limit)
  }

  /// Fails unless there is an order of all calls so far that explains every result.
  func expectLinearizable() throws {
    try expectLinearizable(history(input: KeyValueModel.Input.init, output: KeyValueModel.Output.init), KeyValueModel())
  }
}

extension CheckedCluster where Server: Service {
  /// The reader's request arrives at a server: what is the value?
  @discardableResult
  mutating func read(
    as number: UInt64, at server: ServerID, _ consistency: ReadConsistency? = .linearizable
  ) throws -> Step {
    let get = Request.Call.command(StoreCommand.get("a").bytes, in: 1)
    return try send(Request(number: number, get, consistency: consistency), from: reader, to: server)
  }

  /// What the reader was answered to the request of this number, the oldest answer first.
  func answers(to number: UInt64) -> [Response.Answer] {
    responses(to: reader).map(\.response).filter { $0.number == number }.map(\.answer)
  }

  /// Waits for the answer to a read, which has to be this value.
  mutating func expect(
    _ value: String, as number: UInt64, at server: ServerID, _ property: Property, within limit: Duration,
    _ story: String, advice: String? = nil
  ) throws {
    _ = try run(until: { !$0.answers(to: number).isEmpty }, within: limit)
    let found = answers(to: number).first
    try require(
      found == .done(StoreResult.value(bytes(value)).bytes), property,
      """
      \(story). The reader asks \(server). Expected within \(limit): the value is "\(value)". The answer is \
      \(words(found)).
      """, advice: advice)
  }

  /// Fails if a read was answered with a value that is old.
  func expectNothingOld(as number: UInt64, at server: ServerID, _ property: Property, _ story: String) throws {
    let old = Response.Answer.done(StoreResult.value(bytes("old")).bytes)
    try require(
      !answers(to: number).contains(old), property,
      "\(story). Then the reader asks \(server). Expected: not the old value. The answer is \(words(old)).")
  }

  /// Another server is elected while this one is cut off and still leads, and C1 stores "new" there. False, if the old
  /// leader has stepped down meanwhile: then the story says nothing about it.
  mutating func replace(_ leader: ServerID, _ write: (inout CheckedCluster) throws -> Void) throws -> Bool {
    isolate(leader)
    world { $0.cutOff(1, from: [leader]) }
    _ = try run(until: { $0.leader != leader && $0.leader != nil }, within: .seconds(1))
    try write(&self)
    return leads(leader)
  }
}

extension Cluster {
  /// Has a leader hand its leadership to another server, and get it back in a later term.
  mutating func reelect(_ leader: ServerID, after other: ServerID) throws {
    for (former, next) in [(leader, other), (other, leader)] {
      try transferLeadership(to: next, at: former)
      try run(for: .milliseconds(200))
      try require(
        leads(next), .leadershipTransfer,
        "\(former) hands over to \(next). Expected: \(next) leads. Now \(summary(of: running)).")
    }
  }
}

/// An answer in a few words.
func words(_ answer: Response.Answer?) -> String {
  switch answer {
  case nil: "missing"
  case .done(let bytes): (try? StoreResult(bytes)).map { "\($0)" } ?? "\(bytes)"
  case .opened, .resultNotKept, .redirected, .refused, .busy, .expired:
    "\"\(answer.map { Response(to: 0, $0, members: [], asOf: 0).description } ?? "")\""
  }
}

/// Users who read most of the time. No value occurs twice.
func mostlyReads(keys: Int) -> CallPlan {
  { client, count, random in
    let key = "k\(random.below(UInt64(keys)))"
    let value = bytes("\(client.number).\(count) ")
    let command: StoreCommand =
      switch random.below(10) {
      case 0...5: .get(key)
      case 6, 7: .put(key, value)
      case 8: .append(key, value)
      default: .delete(key)
      }
    return command.bytes
  }
}

/// A command that stores this value.
func put(_ value: String) -> [UInt8] { StoreCommand.put("a", bytes(value)).bytes }

/// A command that reads the value.
let get = StoreCommand.get("a").bytes
