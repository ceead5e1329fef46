import KeyValue
import Membership
import TestTraits
import Testing
import Vocabulary

/// Tests code that lesson 6 provides to students. These tests are not in the lab's graded suite, because solutions from
/// earlier releases must keep their grades.
@Suite("A service that runs for a long time", .deadline)
struct LongLivedServiceTests {
  private typealias Server = ServiceServer<Store, ReconfigurableServer>

  @Test("a leader's idle time expires sessions in its own term, but not after a reelection", arguments: [false, true])
  func idleLeader(isReelected: Bool) throws {
    let settings = Settings(service: ServiceSettings(sessions: SessionLimits(lifetime: .seconds(1))))
    var (server, _) = try Server.boot(1, in: Configuration(voters: [1]), settings: settings, from: DiskImage())
    // This request opens a session.
    let open = Request(number: 1, .open)
    _ = server.receive(open, from: 1)
    for _ in 1...100 { _ = server.timerFired(.heartbeat) }
    if isReelected {
      let command = LogCommand(open, at: .milliseconds(50), limits: settings.service.sessions)
      let request = AppendEntries(
        term: 2, previous: server.status.last, entries: [Entry(term: 2, .command(command.bytes))], commitIndex: 3)
      _ = server.receive(.appendEntries(request), from: 2)
      _ = server.timerFired(.election)
      _ = server.timerFired(.heartbeat)
    }
    _ = server.receive(open, from: 3)
    #expect(server.replica.sessions.time == .milliseconds(isReelected ? 100 : 5000))
    #expect(server.replica.sessions.count == (isReelected ? 3 : 1))
  }

  /// Returns the number of timeouts that a call takes, or nil if it does not end.
  ///
  /// The client last heard from S21, and also knows the former members S1 to S`formerMembers`. `answer` returns a
  /// server's answer after a given number of timeouts, or nil if the server does not respond.
  private func timeouts(
    members: ServerSet, formerMembers: Int, answer: (ServerID, Int) -> Response.Answer?
  ) -> Int? {
    var client = Client(of: ServerSet(first: formerMembers).union([21]), ServiceSettings(attempts: nil))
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
  func lostRequest(formerMembers: Int, areRunning: Bool) {
    let timeoutCount = timeouts(members: [21, 22, 23], formerMembers: formerMembers) { server, timeouts in
      if server == 21 { return timeouts > 0 ? .done([]) : nil }
      return server > 21 || areRunning ? .redirected(to: 21) : nil
    }
    #expect(timeoutCount == 2)
  }

  @Test(
    "former members cost one timeout after an outage of all members", arguments: [[21], [21, 22, 23]] as [ServerSet])
  func outage(members: ServerSet) {
    let timeoutCount = timeouts(members: members, formerMembers: 20) { server, timeouts in
      server == 21 && timeouts >= members.count ? .done([]) : nil
    }
    #expect(timeoutCount == members.count + 1)
  }

  @Test("any former member can still lead the client to the leader", arguments: 1...5)
  func fallback(informedServer: Int) {
    let timeoutCount = timeouts(members: [21, 22], formerMembers: 5) { server, _ in
      // Only one former member knows that S30 is the leader.
      let answers: [Int: Response.Answer] = [
        21: .redirected(to: nil), informedServer: .redirected(to: 30), 30: .done([]),
      ]
      return answers[server.number]
    }
    #expect(timeoutCount != nil)
  }
}
