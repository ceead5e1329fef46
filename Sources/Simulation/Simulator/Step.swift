import Vocabulary

/// One event of a run, seen from outside: what a server handled, what it was before and after, and its effects.
public struct Step: Sendable {
  /// What a server can handle.
  public enum Event: Hashable, Sendable {
    /// It starts, for the first time or after a crash.
    case boot
    /// A message arrives.
    case message(Message, from: ServerID)
    /// A client's request arrives.
    case request(Request, from: ClientID)
    /// A timer runs out.
    case timer(Timer)
    /// A client proposes a command.
    case proposal([UInt8])
    /// The state machine returns a snapshot, of which the entry at this index is the last.
    case snapshot(through: Index, [UInt8])
    /// An administrator requests a membership change.
    case change(MembershipChange)
    /// An administrator declares these servers to be the cluster.
    case reset(ServerSet)
    /// An administrator requests a leadership transfer, to this server or to the best one.
    case transfer(to: ServerID?)
    /// It goes on with the effects of an earlier event, which had to wait for its disk.
    case resumption
    /// It crashes between two events.
    case crash
  }

  /// When the server handled the event.
  public let time: Instant
  /// The server that handled it.
  public let server: ServerID
  /// What it handled.
  public let event: Event
  /// What it was before, or nil if it was not running.
  public let before: ServerView?
  /// What it is after, or nil if it has crashed.
  public let after: ServerView?
  /// The effects that were performed, in order. Those that a crash cut off are not among them.
  public let effects: [Effect]
  /// Whether the server is another one after it. Many rules ask for this, and have nothing to check if it is not.
  public let isChange: Bool

  @usableFromInline
  init(time: Instant, server: ServerID, event: Event, before: ServerView?, after: ServerView?, effects: [Effect]) {
    self.time = time
    self.server = server
    self.event = event
    self.before = before
    self.after = after
    self.effects = effects
    isChange = after != before
  }

  /// The messages that it sent, in order.
  public var sent: [(message: Message, receiver: ServerID)] {
    effects.compactMap { if case .send(let message, let receiver) = $0 { (message, receiver) } else { nil } }
  }

  /// The responses that it sent to clients, in order.
  public var responses: [(response: Response, client: ClientID)] {
    effects.compactMap { if case .respond(let response, let client) = $0 { (response, client) } else { nil } }
  }

  /// Whether it started this timer, or restarted it.
  public func arms(_ timer: Timer) -> Bool {
    effects.contains { if case .arm(timer, _) = $0 { true } else { false } }
  }
}
