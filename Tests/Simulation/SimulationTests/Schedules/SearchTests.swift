import Checkers
import LogReplication
import Schedules
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import ScheduleSearch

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
  func finds() throws {
    let search = try search(ForgetfulServer.self, SearchBounds(.crash, faults: 3, term: 1, maxStates: 100_000))
    let (violation, schedule) = try #require(search.finding)
    #expect(violation.property == .oneVote)
    #expect(schedule.count { if case .handle(.crash, _) = $0.action { true } else { false } } == 1)

    var runner = ScheduleRunner(CheckedCluster<ForgetfulServer>(of: 3, seed: 1), requests: .replicating)
    #expect(throws: violation) { for command in schedule { try runner.execute(command) } }
  }

  @Test(
    "each kind of fault adds states, and none accuses correct servers",
    arguments: [SearchBounds.Fault.loss, .delay, .duplicate, .race, .crash])
  func covers(fault: SearchBounds.Fault) throws {
    let searches = try (0...1).map {
      try search(ReplicatingServer.self, SearchBounds(fault, faults: $0, term: 2, maxStates: 100_000))
    }
    #expect(searches.allSatisfy { $0.finding == nil && $0.coverage.hasCommit && $0.coverage.cutOff == nil })
    #expect(searches.map(\.coverage.faults) == [0, 1])
    #expect(searches[1].coverage.states > searches[0].coverage.states)
  }

  @Test("without faults, one election has one schedule for each candidate")
  func counts() throws {
    // A timeout, and two each of RequestVote, its reply, AppendEntries and its reply.
    let coverage = try search(ReplicatingServer.self, SearchBounds(.loss, faults: 0, term: 1, maxStates: 1_000))
      .coverage
    #expect(coverage.states == 1 + 3 * 9)
  }

  @Test("a search that reaches its limit reports only the faults that it has completed")
  func isCutOff() throws {
    let coverage = try search(ReplicatingServer.self, SearchBounds(.loss, faults: 9, term: 1, maxStates: 40)).coverage
    #expect(coverage.cutOff == .states && coverage.faults == 0 && coverage.states < 50)
    let idle = try search(ReplicatingServer.self, SearchBounds(.loss, faults: 1, term: 0, maxStates: 40)).coverage
    #expect(!idle.hasLeader && !idle.hasCommit)
  }

  @Test("servers that multiply messages stop the search before they exhaust the memory")
  func stopsFloods() throws {
    struct Doubling: StubBehaviour {
      static func starts(_ id: ServerID, _ status: inout Status) -> [Effect] {
        [.arm(.election, ElectionSettings().timeout)]
      }
      static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
        [.send(.emptyHeartbeat(), to: 2)]
      }
      static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status)
        -> [Effect]
      {
        [.send(message, to: 1), .send(message, to: 2)]
      }
    }
    var start = ScheduleRunner(CheckedCluster<StubServer<Doubling>>(of: 2, seed: 1), requests: RequestHandlers())
    for id in start.cluster.servers {
      try start.execute(ScheduledCommand(id: id.number, time: .start, .handle(.boot, id)))
    }
    var bounds = SearchBounds(.loss, faults: 0, term: 1, maxStates: 1_000_000)
    bounds.checksTransitions = false
    var search = ScheduleSearch(within: bounds, from: start, requests: RequestHandlers())
    while search.advance() {}
    #expect(search.coverage.cutOff == .messages && search.coverage.faults == nil)
  }

  @Test("the history notices a second leader, a leader without a committed entry, and a conflicting commit")
  func tracksHistory() {
    func contradicts(_ states: (id: ServerID, term: Term, leads: Bool, log: [Term], committed: Int)...) -> Bool {
      var (histories, facts, history) = (Histories(), Numbering<SafetyState>(), Number?.some(0))
      for (id, term, leads, log, committed) in states {
        let number = facts.number(
          of: SafetyState(id: id, term: term, isLeader: leads, base: 0, terms: log, commitIndex: committed))
        history = history.flatMap { histories.adding(number, from: facts, to: $0) }
      }
      return history == nil
    }
    #expect(contradicts((1, 1, true, [], 0), (1, 2, false, [], 0), (2, 1, true, [], 0)))
    #expect(contradicts((1, 1, true, [1], 1), (1, 1, false, [1], 0), (2, 2, true, [2], 0)))
    #expect(contradicts((1, 1, false, [1], 1), (2, 2, false, [2], 1)))
    // The leader of an earlier term may be elected late.
    #expect(!contradicts((1, 3, true, [3], 1), (2, 2, true, [2], 0)))
  }

  @Test("equal queues have equal numbers, however they were built")
  func numbersQueues() {
    var queues = Queues()
    let long = (0..<2_000 as Range<Number>).reduce(0) { queues.appending($1, to: $0) }
    let short = (1..<2_000 as Range<Number>).reduce(0) { queues.appending($1, to: $0) }
    #expect(queues.rest(of: long) == short)
    #expect(queues.first(of: long) == 0 && queues.first(of: short) == 1)
  }
}
