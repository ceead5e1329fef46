import KeyValue
import ShardProtocol
import Vocabulary

/// Sends requests to Raft groups, one at a time, with one of lesson 6's `Client`s for each list of servers.
///
/// Each `Client` finds its group's leader and keeps a session there. It gives up after a few attempts, because the
/// group may have left permanently. Only one `Client` has a call in progress, so they can share the host's retry timer.
///
/// A response names neither its group nor its session, and every `Client` numbers its requests from 1. They are
/// therefore renumbered in one sequence, so that a response is accepted only for the request that it answers.
struct GroupConnections: Hashable, Sendable {
  /// Lists that merely overlap share nothing, because one of them may be a mistake.
  private var clients: [ServerSet: Client] = [:]
  /// The list for which a request is in progress.
  private var active: ServerSet?
  /// The latest request's number on the network.
  private var lastNumber: UInt64 = 0
  /// The active `Client`'s own number for that request.
  private var clientNumber: UInt64?
  private let settings: ServiceSettings

  init(_ settings: ServiceSettings) { self.settings = settings }

  /// Starts sending a request to the group that has these servers. The previous request must have ended.
  mutating func send(_ request: ShardRequest, to servers: ServerSet, into effects: inout [ClientEffect]) {
    // Every server gets a turn, and the timeout can double a few times. Redirects count as attempts too.
    var settings = settings
    settings.attempts = servers.count + 3
    active = servers
    clientNumber = nil
    _ = forward(clients[servers, default: Client(of: servers, settings)].call(request.bytes), into: &effects)
  }

  /// Forgets the session and the members that were learned through a list, and abandons any request to it.
  mutating func close(_ servers: ServerSet, into effects: inout [ClientEffect]) {
    clients[servers] = nil
    guard active == servers else { return }
    active = nil
    effects.append(.disarmRetry)
  }

  /// Returns the voters of the group that has opened a session for the request in progress, if the response says so.
  func voters(openingSessionIn response: Response) -> ServerSet? {
    guard response.number == lastNumber, case .opened = response.answer else { return nil }
    return response.members
  }

  /// Handles a response, and returns the request's outcome if it has ended.
  mutating func receive(_ response: Response, from server: ServerID, into effects: inout [ClientEffect]) -> CallOutcome?
  {
    guard let active, let clientNumber, response.number == lastNumber else { return nil }
    let own = Response(to: clientNumber, response.answer, members: response.members, asOf: response.membersIndex)
    return forward(clients[active]?.receive(own, from: server) ?? [], into: &effects)
  }

  /// Handles the expiry of the retry timer, and returns the request's outcome if it has ended.
  mutating func retryTimerFired(into effects: inout [ClientEffect]) -> CallOutcome? {
    guard let active else { return nil }
    return forward(clients[active]?.retryTimerFired() ?? [], into: &effects)
  }

  /// Passes a `Client`'s effects on to the host, except for the outcome.
  ///
  /// `disarmRetry` follows the outcome, so the next request must not start before all effects have been passed on.
  private mutating func forward(_ requested: [ClientEffect], into effects: inout [ClientEffect]) -> CallOutcome? {
    var outcome: CallOutcome?
    for effect in requested {
      switch effect {
      case .send(let request, let server):
        if request.number != clientNumber { (clientNumber, lastNumber) = (request.number, lastNumber + 1) }
        effects.append(.send(Request(number: lastNumber, request.call, consistency: request.consistency), to: server))
      case .report(let reported): (outcome, active) = (reported, nil)
      default: effects.append(effect)
      }
    }
    return outcome
  }
}
