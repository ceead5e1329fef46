import KeyValue
import Membership
import TestTraits
import Testing
import Vocabulary

/// Lesson 6's given code. The lab's suite cannot require this behavior, because earlier solutions keep their marks.
@Suite("A service that runs for a long time", .deadline)
struct LongLivedServiceTests {
  private typealias Server = ServiceServer<Store, ReconfigurableServer>

  @Test("a leader's idle time expires sessions in its own term, but not when it returns", arguments: [false, true])
  func idleLeader(returns: Bool) throws {
    let settings = Settings(service: ServiceSettings(sessions: SessionLimits(lifetime: .seconds(1))))
    var (server, _) = try Server.boot(1, in: Configuration(voters: [1]), settings: settings, from: DiskImage())
    let open = Request(number: 1, .open)
    _ = server.receive(open, from: 1)
    for _ in 1...100 { _ = server.timerFired(.heartbeat) }
    if returns {
      let command = LogCommand(open, at: .milliseconds(50), limits: settings.service.sessions)
      let request = AppendEntries(
        term: 2, previous: server.status.last, entries: [Entry(term: 2, .command(command.bytes))], commitIndex: 3)
      _ = server.receive(.appendEntries(request), from: 2)
      _ = server.timerFired(.election)
      _ = server.timerFired(.heartbeat)
    }
    _ = server.receive(open, from: 3)
    #expect(server.replica.sessions.time == .milliseconds(returns ? 100 : 5000))
    #expect(server.replica.sessions.count == (returns ? 3 : 1))
  }

  /// Returns the number of timeouts that a call takes, or nil if it does not end. The client last heard from S21, and
  /// knows `former` former members, from S1 on. `answer` gets a server and the timeouts so far.
  private func timeouts(
    members: ServerSet, former: Int, answer: (ServerID, Int) -> Response.Answer?
  ) -> Int? {
    var client = Client(of: ServerSet(first: former).union([21]), ServiceSettings(attempts: nil))
    _ = client.call([1])
    var effects = client.receive(Response(to: 1, .opened(2), members: members, asOf: 9), from: 21)
    var timeouts = 0
    for _ in 1...500 {
      if effects.contains(.report(.done([]))) { return timeouts }
      if case .send(let request, let server)? = effects.last, let answer = answer(server, timeouts) {
        effects = client.receive(Response(to: request.number, answer, members: members, asOf: 9), from: server)
      } else {
        timeouts += 1
        effects = client.retryTimerFired()
      }
    }
    return nil
  }

  @Test("former members do not delay the retry of a lost request", arguments: [0, 1, 9, 20], [false, true])
  func lostRequest(former: Int, areRunning: Bool) {
    let count = timeouts(members: [21, 22, 23], former: former) { server, timeouts in
      if server == 21 { return timeouts > 0 ? .done([]) : nil }
      return server > 21 || areRunning ? .redirected(to: 21) : nil
    }
    #expect(count == 2)
  }

  @Test(
    "former members cost one timeout after an outage of all members", arguments: [[21], [21, 22, 23]] as [ServerSet])
  func outage(members: ServerSet) {
    let count = timeouts(members: members, former: 20) { $0 == 21 && $1 >= members.count ? .done([]) : nil }
    #expect(count == members.count + 1)
  }

  @Test("any former member can still lead the client to the leader", arguments: 1...5)
  func fallback(guide: Int) {
    let count = timeouts(members: [21, 22], former: 5) { server, _ in
      [21: .redirected(to: nil), guide: .redirected(to: 30), 30: .done([])][server.number]
    }
    #expect(count != nil)
  }
}
