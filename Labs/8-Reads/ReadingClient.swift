import KeyValue
import Vocabulary

/// A client that distributes reads round-robin across all members and sends every other request to the leader.
///
/// It wraps lesson 6's `Client`, which decides when to retry and chooses a server for each attempt. The wrapper
/// overrides that choice for the first attempt of each read, which it sends to the next member in round-robin order. If
/// that member redirects the client, is busy or does not respond, the wrapper resends the read to the server originally
/// chosen. The wrapped client never sees the failed attempt, so it does not forget the leader.
public struct ReadingClient<Machine: ReadableMachine>: ServiceClient {
  /// A read that the wrapped client addressed to `chosen`, but that was sent to `reader` for load balancing.
  private struct ReroutedRead: Hashable, Sendable {
    let read: Request
    let reader: ServerID
    let chosen: ServerID
  }

  private var client: Client
  /// The request number of the latest read.
  private var number: UInt64 = 0
  /// The latest read that was rerouted for load balancing. It is reset to nil when the read falls back to the server
  /// originally chosen, or when the wrapped client ends the call or sends another request.
  private var rerouted: ReroutedRead?
  /// The servers that have not responded since a read was last rerouted to them.
  private var silent: ServerSet = []
  private let consistency: ReadConsistency
  private let retry: ClosedRange<Duration>

  /// Creates a client for the cluster that consists of `servers`. Reads are linearizable by default.
  public init(
    of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings(),
    consistency: ReadConsistency = .linearizable
  ) {
    client = Client(of: servers, settings)
    self.consistency = consistency
    retry = settings.retry
  }

  /// Submits a command on behalf of the user.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    let effects = client.call(command)
    return routing(effects)
  }

  /// Handles a server's response. The wrapped client receives the response to a rerouted read as if it came from the
  /// server originally chosen.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    silent.remove(server)
    guard let rerouted, rerouted.read.number == response.number, rerouted.reader == server else {
      return routing(client.receive(response, from: server))
    }
    if case .redirected = response.answer { return fallBack(rerouted) }
    if response.answer == .busy { return fallBack(rerouted) }
    return routing(client.receive(response, from: rerouted.chosen))
  }

  /// Handles the expiry of the retry timer.
  public mutating func retryTimerFired() -> [ClientEffect] {
    if let rerouted { return fallBack(rerouted) }
    return routing(client.retryTimerFired())
  }

  /// Resends a rerouted read to the server originally chosen, after the first attempt has failed.
  private mutating func fallBack(_ rerouted: ReroutedRead) -> [ClientEffect] {
    self.rerouted = nil
    return [.armRetry(retry), .send(rerouted.read, to: rerouted.chosen)]
  }

  /// Rewrites the wrapped client's effects: sets the consistency of every read, and reroutes each read's first attempt
  /// to the next member in round-robin order.
  private mutating func routing(_ effects: [ClientEffect]) -> [ClientEffect] {
    effects.flatMap { effect -> [ClientEffect] in
      if case .report = effect { rerouted = nil }
      guard case .send(let request, let server) = effect else { return [effect] }
      rerouted = nil
      guard case .command(let command, _) = request.call, Machine().read(command) != nil else { return [effect] }
      let read = Request(number: request.number, request.call, consistency: consistency)
      guard request.number != number else { return [.send(read, to: server)] }
      number = request.number
      return reroute(read, chosen: server)
    }
  }

  /// Sends a read to the next member in round-robin order.
  ///
  /// If that member never responded to its previous read, this read also goes to `chosen`, the server that the wrapped
  /// client selected. The client then does not wait for a server that is down, but still notices when that server
  /// recovers.
  private mutating func reroute(_ read: Request, chosen: ServerID) -> [ClientEffect] {
    let members = Array(client.members)
    let reader = members.isEmpty ? chosen : members[Int(read.number % UInt64(members.count))]
    guard reader != chosen else { return [.send(read, to: chosen)] }
    rerouted = ReroutedRead(read: read, reader: reader, chosen: chosen)
    let hasResponded = silent.insert(reader).inserted
    return hasResponded ? [.send(read, to: reader)] : [.send(read, to: reader), .send(read, to: chosen)]
  }
}
