/// The effects of one event, in the order in which the host performs them.
///
/// Handlers and parts write into it, one effect after the other: the order of the statements is the order of the
/// effects.
public struct Effects: Hashable, Sendable {
  /// The effects so far.
  public private(set) var list: [Effect]

  /// The effects so far: none, unless told otherwise.
  public init(_ list: [Effect] = []) {
    self.list = list
  }

  /// Adds an effect at the end.
  public mutating func append(_ effect: consuming Effect) {
    // Most events have a few effects. They fit into the memory that is allocated with the first.
    if list.isEmpty { list.reserveCapacity(8) }
    list.append(effect)
  }

  /// Sends a message.
  public mutating func send(_ message: consuming Message, to receiver: ServerID) {
    append(.send(message, to: receiver))
  }

  /// Starts the timer, or restarts it, with a duration that the host draws from the range.
  public mutating func arm(_ timer: Timer, _ range: ClosedRange<Duration>) { append(.arm(timer, range)) }

  /// Starts the timer, or restarts it, with exactly this duration.
  public mutating func arm(_ timer: Timer, _ duration: Duration) { append(.arm(timer, duration...duration)) }

  /// Stops the timer.
  public mutating func disarm(_ timer: Timer) { append(.disarm(timer)) }

  /// Sends a response to a client.
  public mutating func respond(_ response: Response, to client: ClientID) {
    append(.respond(response, to: client))
  }
}
