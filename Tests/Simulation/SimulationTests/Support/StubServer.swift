import Vocabulary

/// The event handlers of a `StubServer`.
protocol StubBehaviour: Hashable, Sendable {
  static func starts(_ id: ServerID, _ status: inout Status) -> [Effect]
  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect]
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect]
  static func receives(_ request: Request, from client: ClientID, _ id: ServerID) -> [Effect]
  /// The client of the service that it offers, if it offers one.
  associatedtype Client: ServiceClient = NoClient
}

extension StubBehaviour {
  static func starts(_ id: ServerID, _ status: inout Status) -> [Effect] { [] }
  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    []
  }
  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] { [] }
  static func receives(_ request: Request, from client: ClientID, _ id: ServerID) -> [Effect] { [] }
}

/// A server that does what a test wants, to see what its host or the checkers make of it.
struct StubServer<Acts: StubBehaviour>: RaftServer {
  typealias Client = Acts.Client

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
    let effects = Acts.starts(id, &status)
    return (StubServer(id: id, status: status, disk: disk), effects)
  }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    Acts.receives(message, from: sender, id, &status)
  }

  mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    Acts.receives(request, from: client, id)
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] {
    Acts.fired(timer, id, &status)
  }
}

extension Effect {
  /// Starts the timer with exactly this duration.
  static func arm(_ timer: Timer, for duration: Duration) -> Effect { .arm(timer, duration...duration) }
}

extension Message {
  /// A heartbeat of this term: a message whose content does not matter.
  static func emptyHeartbeat(_ term: Term = 0) -> Message {
    .appendEntries(AppendEntries(term: term, previous: .origin, commitIndex: .zero))
  }

  static func request(_ term: Term) -> Message { .requestVote(RequestVote(term: term, last: .origin)) }

  static func vote(_ granted: Bool, _ term: Term) -> Message {
    .requestVoteReply(RequestVote.Reply(term: term, granted: granted))
  }
}
