import Vocabulary

/// The event handlers of a `StubServer`. Each does nothing by default.
protocol StubBehavior: Hashable, Sendable {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect]
  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect]
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect]
  static func receive(_ request: Request, from client: ClientID, _ id: ServerID) -> [Effect]
  /// The client type, if the server handles clients' requests.
  associatedtype Client: ServiceClient = NoClient
}

extension StubBehavior {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] { [] }
  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    []
  }
  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] { [] }
  static func receive(_ request: Request, from client: ClientID, _ id: ServerID) -> [Effect] { [] }
}

/// A server whose handlers are written by a test, in order to test the simulator or the checkers.
struct StubServer<Behavior: StubBehavior>: RaftServer {
  typealias Client = Behavior.Client

  let id: ServerID
  var status: Status
  let disk: DiskImage
  var persistent: PersistentState { PersistentState(term: status.term, vote: status.vote) }

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (StubServer, [Effect]) {
    var status = Status(
      term: disk.savedState.term, vote: disk.savedState.vote, role: .follower(of: nil), last: .origin,
      commitIndex: .zero)
    let effects = Behavior.boot(id, &status)
    return (StubServer(id: id, status: status, disk: disk), effects)
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    Behavior.receive(message, from: sender, id, &status)
  }

  mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    Behavior.receive(request, from: client, id)
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] {
    Behavior.timerFired(timer, id, &status)
  }
}

extension Effect {
  /// Starts the timer with exactly this duration.
  static func arm(_ timer: Timer, for duration: Duration) -> Effect { .arm(timer, duration...duration) }
}

extension Message {
  /// A heartbeat, for tests in which the content of a message does not matter.
  static func emptyHeartbeat(term: Term = 0) -> Message {
    .appendEntries(AppendEntries(term: term, previous: .origin, commitIndex: .zero))
  }

  /// A RequestVote from a candidate with an empty log.
  static func voteRequest(term: Term) -> Message { .requestVote(RequestVote(term: term, last: .origin)) }

  static func voteReply(granted: Bool, term: Term) -> Message {
    .requestVoteReply(RequestVote.Reply(term: term, granted: granted))
  }
}
