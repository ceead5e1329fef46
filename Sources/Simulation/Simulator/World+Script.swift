import Vocabulary

/// What a script can do to servers and messages.
extension World {
  /// The messages on their way, in the order in which they were sent.
  public var inFlight: [Envelope] { queue.envelopes }

  /// The disk of a server.
  public func disk(of id: ServerID) -> MemoryDisk { machines[id.position].disk }

  /// Changes what is on the disk of a server that is down.
  public mutating func changeDisk(of id: ServerID, _ change: (inout MemoryDisk) -> Void) {
    change(&machines[id.position].disk)
  }

  /// Whether a server runs.
  public func isUp(_ id: ServerID) -> Bool { machines[id.position].isUp }

  /// Whether a server runs, and is not paused.
  @usableFromInline
  func handlesEvents(_ id: ServerID) -> Bool { isUp(id) && machines[id.position].stalledUntil == nil }

  /// Whether effects of a server wait for its disk.
  public func isWaiting(_ id: ServerID) -> Bool {
    !machines[id.position].unperformed.isEmpty || !machines[id.position].group.isEmpty
  }

  /// Takes a message from its way. It can still be delivered, as a copy.
  public mutating func withhold(_ envelope: Envelope) {
    _ = queue.cancel(.arrival(envelope))
  }

  /// Loses a message that is on its way.
  public mutating func drop(_ envelope: Envelope) {
    if queue.cancel(.arrival(envelope)) { lose(envelope, because: .dropped) }
  }

  /// Lets a server crash after it has performed this many more effects, and before the next one.
  public mutating func crash(_ id: ServerID, afterEffects count: Int) {
    if isUp(id) { machines[id.position].effectsBeforeCrash = max(0, count) }
  }

  /// Takes a message from its way to deliver it. False if it is not on its way, or if its receiver is down.
  mutating func take(_ envelope: Envelope) -> Bool {
    guard queue.cancel(.arrival(envelope)) else { return false }
    guard isUp(envelope.receiver) else {
      lose(envelope, because: .receiverIsDown)
      return false
    }
    noteOrder(of: envelope)
    return true
  }

  /// Stops a timer. False if it does not run.
  mutating func stop(_ timer: Timer, of id: ServerID) -> Bool {
    guard deadline(of: timer, at: id) != nil else { return false }
    if let slot = machines[id.position].alarms.slot(of: timer) { machines[id.position].alarms[slot].deadline = .never }
    return true
  }

  /// Takes the effects that a server had to wait for.
  @usableFromInline
  mutating func takeUnperformed(of id: ServerID) -> [Effect] {
    defer {
      machines[id.position].unperformed = []
      machines[id.position].group = GroupCommit()
    }
    let (group, durable) = (machines[id.position].group, machines[id.position].durable)
    return machines[id.position].unperformed + (groupSchedule?(group, durable) ?? group.effects)
  }

  /// Records a server's status as durable, unless some of its effects are still waiting.
  @usableFromInline
  mutating func recordDurable(_ status: Status?, of id: ServerID) {
    if !isWaiting(id) { machines[id.position].durable = status }
  }

  /// Marks a server as running. One that holds its state machine itself needs none beside it.
  mutating func start(_ id: ServerID, holdsStateMachine: Bool) {
    machines[id.position].isUp = true
    machines[id.position].applier.onlyCounts = holdsStateMachine
  }

  /// Takes a server down. `kept` is what outlives the crash for a server that does not write for itself.
  @usableFromInline
  mutating func crash(_ id: ServerID, keeping kept: PersistentState) {
    coverage[.crash] += 1
    machines[id.position].crash(keeping: kept, &random)
    trace?.add(.crashed(id), at: now)
  }
}
