import Vocabulary

/// The record of one event: the server that handled it, the server's state before and after, and its effects.
///
/// It is an immutable class, because a struct of this size would be copied at every layer that it passes through.
public final class Step: Sendable {
  /// An event at a server.
  public enum Event: Hashable, Sendable {
    /// The server starts, for the first time or after a crash.
    case boot
    /// A message arrives.
    case message(Message, from: ServerID)
    /// A client's request arrives.
    case request(Request, from: ClientID)
    /// A timer expires.
    case timer(Timer)
    /// A client proposes a command.
    case proposal([UInt8])
    /// The state machine returns a snapshot that includes the entries through this index.
    case snapshot(through: Index, [UInt8])
    /// An administrator requests a membership change.
    case change(MembershipChange)
    /// An administrator forces a new set of voters.
    case reset(ServerSet)
    /// An administrator requests a leadership transfer. If the target is nil, the leader picks one.
    case transfer(to: ServerID?)
    /// The server resumes the effects of an earlier event that were waiting for the disk.
    case resumption
    /// The server crashes between two events.
    case crash
  }

  /// When the server handled the event.
  public let time: Instant
  /// The server that handled the event.
  public let server: ServerID
  /// The event.
  public let event: Event
  /// The server's state before the event, or nil if it was down.
  public let before: ServerView?
  /// The server's state after the event, or nil if it crashed.
  public let after: ServerView?
  /// The effects that were performed, in order. Effects that a crash prevented are excluded.
  public let effects: [Effect]
  /// Whether `after` differs from `before`. Many rules skip their checks if it does not.
  public let isChange: Bool
  /// The failure of its state machine that stopped the server after this event, if any.
  public let failure: String?

  @usableFromInline
  init(
    time: Instant, server: ServerID, event: Event, before: ServerView?, after: ServerView?, effects: [Effect],
    failure: String? = nil
  ) {
    self.time = time
    self.server = server
    self.event = event
    self.before = before
    self.after = after
    self.effects = effects
    self.failure = failure
    isChange = after != before
  }

  /// The messages that the server sent, in order.
  public var sent: [(message: Message, receiver: ServerID)] {
    effects.compactMap { if case .send(let message, let receiver) = $0 { (message, receiver) } else { nil } }
  }

  /// The responses that the server sent to clients, in order.
  public var responses: [(response: Response, client: ClientID)] {
    effects.compactMap { if case .respond(let response, let client) = $0 { (response, client) } else { nil } }
  }

  /// Returns whether the server armed or restarted the timer.
  public func arms(_ timer: Timer) -> Bool {
    effects.contains { if case .arm(timer, _) = $0 { true } else { false } }
  }
}
