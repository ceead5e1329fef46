import KeyValue
import Vocabulary

/// A client that sends its reads to all members in turn, and everything else to the leader.
///
/// Lesson 6's client is inside, and decides when to retry and which server to ask. This one sends the first attempt of
/// a read to another server, the reader. If the reader redirects the client or does not respond, the read goes to the
/// server that the client inside has chosen. So a read that fails elsewhere does not make the client forget its leader.
public struct ReadingClient<Machine: ReadableMachine>: ServiceClient {
  /// A read that was sent to another server than the client inside has chosen.
  private struct Detour: Hashable, Sendable {
    let read: Request
    let reader: ServerID
    let chosen: ServerID
  }

  private var client: Client
  /// The number of the latest read.
  private var number: UInt64 = 0
  /// The latest read, until it goes to the chosen server.
  private var detour: Detour?
  /// The readers that have not responded yet.
  private var silent: ServerSet = []
  private let consistency: ReadConsistency
  private let retry: ClosedRange<Duration>

  /// A client of the service on these servers. Its reads are linearizable, unless told otherwise.
  public init(
    of servers: ServerSet, _ settings: ServiceSettings = ServiceSettings(),
    consistency: ReadConsistency = .linearizable
  ) {
    client = Client(of: servers, settings)
    self.consistency = consistency
    retry = settings.retry
  }

  /// Calls the service for the user.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    let effects = client.call(command)
    return directed(effects)
  }

  /// Handles a server's response. To the client inside, the reader's response comes from the server that it has chosen.
  public mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    silent.remove(server)
    guard let detour, detour.read.number == response.number, detour.reader == server else {
      return directed(client.receive(response, from: server))
    }
    if case .redirected = response.answer { return end(detour) }
    return directed(client.receive(response, from: detour.chosen))
  }

  /// Handles the timeout of the retry timer.
  public mutating func retryTimerFired() -> [ClientEffect] {
    if let detour { return end(detour) }
    return directed(client.retryTimerFired())
  }

  /// The reader has no answer: sends the read to the chosen server.
  private mutating func end(_ detour: Detour) -> [ClientEffect] {
    self.detour = nil
    return [.armRetry(retry), .send(detour.read, to: detour.chosen)]
  }

  /// The effects of the client inside, with its reads marked, and the first attempt of each sent to the next member.
  private mutating func directed(_ effects: [ClientEffect]) -> [ClientEffect] {
    effects.flatMap { effect -> [ClientEffect] in
      guard case .send(let request, let server) = effect else { return [effect] }
      detour = nil
      guard case .command(let command, _) = request.call, Machine().read(command) != nil else { return [effect] }
      let read = Request(number: request.number, request.call, consistency: consistency)
      guard request.number != number else { return [.send(read, to: server)] }
      number = request.number
      return begin(read, chosen: server)
    }
  }

  /// Sends a read to the next member. If that one has not responded to its last read, the chosen server gets this one,
  /// too: the client must not wait for a server that is down, and must find out when it is back.
  private mutating func begin(_ read: Request, chosen: ServerID) -> [ClientEffect] {
    let members = Array(client.members)
    let reader = members.isEmpty ? chosen : members[Int(read.number % UInt64(members.count))]
    guard reader != chosen else { return [.send(read, to: chosen)] }
    detour = Detour(read: read, reader: reader, chosen: chosen)
    let hasResponded = silent.insert(reader).inserted
    return hasResponded ? [.send(read, to: reader)] : [.send(read, to: reader), .send(read, to: chosen)]
  }
}
