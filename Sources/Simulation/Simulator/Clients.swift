import Vocabulary

/// The clients of a service, and all calls and their outcomes.
///
/// A client is a value that was added to the simulation, or it is played by a script, which sends its requests and
/// reads the responses.
public struct Clients<Client: ServiceClient>: Sendable {
  private struct Slot: Sendable {
    /// The client, or nil if a script plays it.
    var client: Client?
    /// Its open calls, as places in `calls`, the oldest first.
    var open: [Int] = []
    /// How many calls it has made.
    var count = 0
    /// The responses that arrived at a client that a script plays.
    var responses: [(response: Response, server: ServerID)] = []
  }

  /// All calls, in the order in which they began.
  public private(set) var calls: [Call] = []
  /// The beginnings and ends of all calls, in order.
  public private(set) var moments: [CallMoment] = []
  /// How many calls have ended.
  public private(set) var ended = 0
  /// What the users call for when their clients are idle.
  var plan: CallPlan?
  private var slots: [Slot] = []

  /// How many clients there are, with those that a script plays.
  var count: Int { slots.count }

  /// All clients that were added.
  public var ids: [ClientID] {
    slots.indices.filter { slots[$0].client != nil }.map { ClientID($0 + 1) }
  }

  /// A client, or nil if a script plays it, or if there is none of this name.
  public subscript(id: ClientID) -> Client? { id.number <= slots.count ? slots[id.position].client : nil }

  /// The responses that have arrived at a client that a script plays, the oldest first.
  public func responses(to id: ClientID) -> [(response: Response, server: ServerID)] {
    id.number <= slots.count ? slots[id.position].responses : []
  }

  /// Adds a client. Its name is the next that is free.
  mutating func add(_ client: Client) { slots.append(Slot(client: client)) }

  /// Makes sure that there is a client of this name, if only one that a script plays.
  mutating func make(_ id: ClientID) {
    while slots.count < id.number { slots.append(Slot()) }
  }

  // MARK: Events

  /// Passes a response to a client, or keeps it for the script.
  mutating func receive(_ response: Response, from server: ServerID, at id: ClientID) -> [ClientEffect] {
    if let effects = slots[id.position].client?.receive(response, from: server) { return effects }
    slots[id.position].responses.append((response, server))
    return []
  }

  /// Passes the timeout of its retry timer to a client.
  mutating func retryTimerFired(at id: ClientID) -> [ClientEffect] {
    slots[id.position].client?.retryTimerFired() ?? []
  }

  /// Has a client call the service.
  mutating func call(_ command: [UInt8], by id: ClientID, at now: Instant) -> [ClientEffect] {
    slots[id.position].open.append(calls.count)
    slots[id.position].count += 1
    moments.append(.began(calls.count))
    calls.append(Call(client: id, command: command, start: now))
    return slots[id.position].client?.call(command) ?? []
  }

  /// Ends the oldest open call of a client. False if it has none.
  mutating func end(_ outcome: CallOutcome, of id: ClientID, at now: Instant) -> Bool {
    guard !slots[id.position].open.isEmpty else { return false }
    let place = slots[id.position].open.removeFirst()
    calls[place].outcome = outcome
    calls[place].end = now
    moments.append(.ended(place))
    ended += 1
    return true
  }

  /// What the user of a client calls for now, if the client is idle and there is a plan.
  func next(of id: ClientID, _ random: inout Random) -> [UInt8]? {
    let slot = slots[id.position]
    guard slot.client != nil, slot.open.isEmpty else { return nil }
    return plan?(id, slot.count, &random)
  }
}

/// What a client's user calls for next, given the number of calls that the client has made. Nil: nothing.
public typealias CallPlan = @Sendable (ClientID, Int, inout Random) -> [UInt8]?

/// One call, as the user of a client sees it.
public struct Call: Sendable {
  /// The client that was called.
  public let client: ClientID
  /// What was called for.
  public let command: [UInt8]
  /// When the call began.
  public let start: Instant
  /// The outcome; nil as long as none was reported.
  public internal(set) var outcome: CallOutcome?
  /// When the outcome was reported.
  public internal(set) var end: Instant?
}

/// A moment at which a call began or ended.
public enum CallMoment: Sendable {
  /// The call at this place began.
  case began(Int)
  /// The call at this place ended.
  case ended(Int)
}
