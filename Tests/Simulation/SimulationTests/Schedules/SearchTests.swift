import Checkers
import LogReplication
import Schedules
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import ScheduleSearch

/// Tests the model checker, which explores every schedule of deliveries, timeouts and faults within given bounds. A
/// search's `finding` is its violation, if any. Its `coverage` describes what it explored, and `cutOff` is the limit
/// that stopped it early.
@Suite("Schedule search", .deadline)
struct SearchTests {
  private func search<Server: ReplicatedLog>(
    _ server: Server.Type, _ bounds: SearchBounds
  ) throws -> ScheduleSearch<Server> {
    var start = ScheduleRunner(CheckedCluster<Server>(of: 3, seed: 1), requests: .replicating)
    for id in start.cluster.servers {
      try start.execute(ScheduledCommand(id: id.number, time: .start, .handle(.boot, id)))
    }
    var search = ScheduleSearch(within: bounds, from: start, requests: .replicating)
    while search.advance() {}
    return search
  }

  @Test("a bug is found with the fewest faults that it needs, and its schedule reproduces it")
  func findsBug() throws {
    let search = try search(ForgetfulServer.self, SearchBounds(.crash, faults: 3, term: 1, maxStates: 100_000))
    let (violation, schedule) = try #require(search.finding)
    #expect(violation.property == .oneVote)
    #expect(schedule.count { if case .handle(.crash, _) = $0.action { true } else { false } } == 1)

    var runner = ScheduleRunner(CheckedCluster<ForgetfulServer>(of: 3, seed: 1), requests: .replicating)
    #expect(throws: violation) { for command in schedule { try runner.execute(command) } }
  }

  /// A `.race` is a timeout or a request while messages are in flight.
  @Test(
    "each kind of fault adds states, and none produces a violation with correct servers",
    arguments: [SearchBounds.Fault.loss, .delay, .duplicate, .race, .crash])
  func coversFault(fault: SearchBounds.Fault) throws {
    let searches = try (0...1).map {
      try search(ReplicatingServer.self, SearchBounds(fault, faults: $0, term: 2, maxStates: 100_000))
    }
    #expect(searches.allSatisfy { $0.finding == nil && $0.coverage.hasCommit && $0.coverage.cutOff == nil })
    #expect(searches.map(\.coverage.faults) == [0, 1])
    #expect(searches[1].coverage.states > searches[0].coverage.states)
  }

  @Test("without faults, one election has one schedule for each candidate")
  func countsStates() throws {
    // A timeout, and two each of RequestVote, its reply, AppendEntries and its reply.
    let coverage = try search(ReplicatingServer.self, SearchBounds(.loss, faults: 0, term: 1, maxStates: 1_000))
      .coverage
    #expect(coverage.states == 1 + 3 * 9)
  }

  @Test("a search that reaches its limit reports only the number of faults that it has fully explored")
  func isCutOff() throws {
    let coverage = try search(ReplicatingServer.self, SearchBounds(.loss, faults: 9, term: 1, maxStates: 40)).coverage
    #expect(coverage.cutOff == .states && coverage.faults == 0 && coverage.states < 50)

    let noElections = SearchBounds(.loss, faults: 1, term: 0, maxStates: 40)
    let coverageWithoutElections = try search(ReplicatingServer.self, noElections).coverage
    #expect(!coverageWithoutElections.hasLeader && !coverageWithoutElections.hasCommit)
  }

  @Test("servers that multiply messages stop the search before they exhaust the memory")
  func stopsFloods() throws {
    struct DoublesMessages: StubBehavior {
      static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] {
        [.arm(.election, ElectionSettings().timeout)]
      }
      static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
        [.send(.emptyHeartbeat(), to: 2)]
      }
      static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status)
        -> [Effect]
      {
        [.send(message, to: 1), .send(message, to: 2)]
      }
    }
    var start = ScheduleRunner(CheckedCluster<StubServer<DoublesMessages>>(of: 2, seed: 1), requests: RequestHandlers())
    for id in start.cluster.servers {
      try start.execute(ScheduledCommand(id: id.number, time: .start, .handle(.boot, id)))
    }
    var bounds = SearchBounds(.loss, faults: 0, term: 1, maxStates: 1_000_000)
    // These servers break other rules, so check only for two leaders or a lost entry.
    bounds.checksTransitions = false
    var search = ScheduleSearch(within: bounds, from: start, requests: RequestHandlers())
    while search.advance() {}
    #expect(search.coverage.cutOff == .messages && search.coverage.faults == nil)
  }

  @Test(
    "the search's safety filter detects a second leader, a leader without a committed entry, and a conflicting commit")
  func tracksHistory() {
    func state(_ id: ServerID, term: Term, isLeader: Bool, log: [Term], committed: Int) -> SafetyState {
      SafetyState(id: id, term: term, isLeader: isLeader, base: 0, terms: log, commitIndex: committed)
    }
    func violatesSafety(_ states: SafetyState...) -> Bool {
      // Here a history summarizes the servers' earlier states, and is nil once they violate safety. The search stores
      // each state and history once, and refers to it by number. 0 is the empty history.
      var histories = Histories()
      var numbering = Numbering<SafetyState>()
      var history: Number? = 0
      for state in states {
        let number = numbering.number(of: state)
        history = history.flatMap { histories.adding(number, from: numbering, to: $0) }
      }
      return history == nil
    }

    #expect(
      violatesSafety(
        state(1, term: 1, isLeader: true, log: [], committed: 0),
        state(1, term: 2, isLeader: false, log: [], committed: 0),
        state(2, term: 1, isLeader: true, log: [], committed: 0)))
    #expect(
      violatesSafety(
        state(1, term: 1, isLeader: true, log: [1], committed: 1),
        state(1, term: 1, isLeader: false, log: [1], committed: 0),
        state(2, term: 2, isLeader: true, log: [2], committed: 0)))
    #expect(
      violatesSafety(
        state(1, term: 1, isLeader: false, log: [1], committed: 1),
        state(2, term: 2, isLeader: false, log: [2], committed: 1)))
    // The leader of an earlier term may be elected late.
    #expect(
      !violatesSafety(
        state(1, term: 3, isLeader: true, log: [3], committed: 1),
        state(2, term: 2, isLeader: true, log: [2], committed: 0)))
  }

  @Test("equal queues have equal numbers, however they were built")
  func numbersQueues() {
    // Each distinct queue is stored once and identified by a number. 0 is the empty queue.
    var queues = Queues()
    let long = (0..<2_000 as Range<Number>).reduce(0) { queues.appending($1, to: $0) }
    let short = (1..<2_000 as Range<Number>).reduce(0) { queues.appending($1, to: $0) }
    #expect(queues.rest(of: long) == short)
    #expect(queues.first(of: long) == 0 && queues.first(of: short) == 1)
  }
}
