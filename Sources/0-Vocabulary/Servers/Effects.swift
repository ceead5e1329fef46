/// The effects of one event, in the order in which the host performs them.
///
/// Event handlers and components append to this list. The host performs the effects in the order they were appended.
public struct Effects: Hashable, Sendable {
  /// The effects collected so far.
  public private(set) var list: [Effect]

  /// Creates a list of effects, empty by default.
  public init(_ list: [Effect] = []) {
    self.list = list
  }

  /// Appends an effect.
  public mutating func append(_ effect: consuming Effect) {
    // Most events produce only a few effects, so one allocation is usually enough.
    if list.isEmpty { list.reserveCapacity(8) }
    list.append(effect)
  }

  /// Sends a message.
  public mutating func send(_ message: consuming Message, to receiver: ServerID) {
    append(.send(message, to: receiver))
  }

  /// Arms or restarts a timer. The host picks a random duration from the range.
  public mutating func arm(_ timer: Timer, _ range: ClosedRange<Duration>) { append(.arm(timer, range)) }

  /// Arms or restarts a timer with a fixed duration.
  public mutating func arm(_ timer: Timer, _ duration: Duration) { append(.arm(timer, duration...duration)) }

  /// Cancels a timer.
  public mutating func disarm(_ timer: Timer) { append(.disarm(timer)) }

  /// Sends a response to a client.
  public mutating func respond(_ response: Response, to client: ClientID) {
    append(.respond(response, to: client))
  }
}
