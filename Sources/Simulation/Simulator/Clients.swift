import Vocabulary

/// The clients of a service, with the history of their calls.
///
/// A client is either a value added to the simulation or a scripted client, for which the test sends requests and reads
/// responses directly.
public struct Clients<Client: ServiceClient>: Sendable {
  private struct Slot: Sendable {
    /// The client, or nil for a scripted client.
    var client: Client?
    /// The client as it was added.
    var initial: Client?
    /// The client's pending calls as indices into `calls`, oldest first.
    var pending: [Int] = []
    /// The number of calls that the client has made.
    var count = 0
    /// The responses that a scripted client has received.
    var responses: [(response: Response, server: ServerID)] = []
    /// A scripted client's reads as indices into `calls`, by request number. A stale read has no call.
    var reads: [UInt64: Int?] = [:]
  }

  /// All calls, in the order in which they began.
  public private(set) var calls: [Call] = []
  /// The start and end events of all calls, in order.
  public private(set) var moments: [CallMoment] = []
  /// The number of completed calls.
  public private(set) var ended = 0
  /// The workload that generates commands for idle clients.
  var workload: Workload?
  private var slots: [Slot] = []

  /// The number of clients, including scripted ones.
  var count: Int { slots.count }

  /// The identifiers of all clients except scripted ones.
  public var ids: [ClientID] {
    slots.indices.filter { slots[$0].client != nil }.map { ClientID($0 + 1) }
  }

  /// The client with this identifier, or nil if it is scripted or does not exist.
  public subscript(id: ClientID) -> Client? { id.number <= slots.count ? slots[id.position].client : nil }

  /// Returns the responses that a scripted client has received, oldest first.
  public func responses(to id: ClientID) -> [(response: Response, server: ServerID)] {
    id.number <= slots.count ? slots[id.position].responses : []
  }

  /// Adds a client under the next free identifier.
  mutating func add(_ client: Client) { slots.append(Slot(client: client, initial: client)) }

  /// The same clients, as they were before their first calls.
  var restarted: Clients {
    var clients = Clients()
    clients.slots = slots.map { Slot(client: $0.initial, initial: $0.initial) }
    return clients
  }

  /// Ensures that the identifier exists, adding scripted clients as needed.
  mutating func ensureExists(_ id: ClientID) {
    while slots.count < id.number { slots.append(Slot()) }
  }

  // MARK: Events

  /// Delivers a response to a client, or stores it if the client is scripted.
  mutating func receive(_ response: Response, from server: ServerID, at id: ClientID, now: Instant) -> [ClientEffect] {
    if let effects = slots[id.position].client?.receive(response, from: server) { return effects }
    slots[id.position].responses.append((response, server))
    if case .done(let result) = response.answer, case let index?? = slots[id.position].reads[response.number],
      calls[index].outcome == nil
    {
      end(index, with: .done(result), at: now)
    }
    return []
  }

  /// Delivers the expiration of a client's retry timer.
  mutating func retryTimerFired(at id: ClientID) -> [ClientEffect] {
    slots[id.position].client?.retryTimerFired() ?? []
  }

  /// Starts a call on a client.
  mutating func call(_ command: [UInt8], by id: ClientID, at now: Instant) -> [ClientEffect] {
    slots[id.position].pending.append(calls.count)
    slots[id.position].count += 1
    moments.append(.began(calls.count))
    calls.append(Call(client: id, command: command, start: now))
    return slots[id.position].client?.call(command) ?? []
  }

  /// Adds a scripted client's read to the history, unless it is a retry or may be stale. It ends with the first
  /// result for its request.
  mutating func beginRead(
    _ command: [UInt8], _ consistency: ReadConsistency, numbered number: UInt64, by id: ClientID, at now: Instant
  ) {
    guard slots[id.position].reads[number] == nil else { return }
    slots[id.position].reads[number] = .some(consistency == .linearizable ? calls.count : nil)
    guard consistency == .linearizable else { return }
    moments.append(.began(calls.count))
    calls.append(Call(client: id, command: command, start: now))
  }

  /// Completes a client's oldest pending call. Returns false if it has none.
  mutating func end(_ outcome: CallOutcome, of id: ClientID, at now: Instant) -> Bool {
    guard !slots[id.position].pending.isEmpty else { return false }
    end(slots[id.position].pending.removeFirst(), with: outcome, at: now)
    return true
  }

  private mutating func end(_ index: Int, with outcome: CallOutcome, at now: Instant) {
    calls[index].outcome = outcome
    calls[index].end = now
    moments.append(.ended(index))
    ended += 1
  }

  /// Returns the client's next command from the workload, or nil if the client is busy or there is no workload.
  func next(of id: ClientID, _ random: inout Random) -> [UInt8]? {
    let slot = slots[id.position]
    guard slot.client != nil, slot.pending.isEmpty else { return nil }
    return workload?(id, slot.count, &random)
  }
}

/// A workload. Given a client and the number of calls it has made, it returns the next command, or nil for none.
public typealias Workload = @Sendable (ClientID, Int, inout Random) -> [UInt8]?

/// One call, from the perspective of the client's user.
public struct Call: Sendable {
  /// The client that made the call.
  public let client: ClientID
  /// The submitted command.
  public let command: [UInt8]
  /// When the call began.
  public let start: Instant
  /// The outcome, or nil while the call is pending.
  public internal(set) var outcome: CallOutcome?
  /// When the outcome was reported.
  public internal(set) var end: Instant?
}

/// The start or end of a call.
public enum CallMoment: Sendable {
  /// The call at this index in `calls` began.
  case began(Int)
  /// The call at this index in `calls` ended.
  case ended(Int)
}
