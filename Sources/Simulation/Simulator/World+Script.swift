import Vocabulary

/// Manual control of servers and messages.
extension World {
  /// The messages in flight between servers, in the order they were sent.
  public var inFlight: [Envelope] { queue.envelopes }

  /// Returns a server's disk.
  public func disk(of id: ServerID) -> MemoryDisk { machines[id.position].disk }

  /// Modifies the disk of a server that is down.
  public mutating func changeDisk(of id: ServerID, _ change: (inout MemoryDisk) -> Void) {
    recordScriptedDisk("a part of \(id)'s disk")
    change(&machines[id.position].disk)
  }

  /// Returns whether a server is running.
  public func isUp(_ id: ServerID) -> Bool { machines[id.position].isUp }

  /// Returns whether a server is running and not paused.
  @usableFromInline
  package func handlesEvents(_ id: ServerID) -> Bool { isUp(id) && machines[id.position].stalledUntil == nil }

  /// Returns whether a server has effects that are waiting for its disk.
  public func isWaiting(_ id: ServerID) -> Bool {
    !machines[id.position].unperformed.isEmpty || !machines[id.position].group.isEmpty
  }

  /// Removes an in-flight message from the network. The caller can still deliver a copy later.
  public mutating func withhold(_ envelope: Envelope) {
    _ = queue.cancel(.arrival(envelope))
  }

  /// Drops an in-flight message.
  public mutating func drop(_ envelope: Envelope) {
    if queue.cancel(.arrival(envelope)) { lose(envelope, because: .dropped) }
  }

  /// Schedules a crash. The server performs `count` more effects and crashes before the next one.
  public mutating func crash(_ id: ServerID, afterEffects count: Int) {
    if isUp(id) { machines[id.position].effectsBeforeCrash = max(0, count) }
  }

  /// Removes a message from the network for delivery. Returns false if it is not in flight or its receiver is down.
  mutating func take(_ envelope: Envelope) -> Bool {
    guard queue.cancel(.arrival(envelope)) else { return false }
    guard isUp(envelope.receiver) else {
      lose(envelope, because: .receiverIsDown)
      return false
    }
    recordArrival(of: envelope)
    return true
  }

  /// Cancels a timer. Returns false if it was not armed.
  mutating func stop(_ timer: Timer, of id: ServerID) -> Bool {
    guard deadline(of: timer, at: id) != nil else { return false }
    if let slot = machines[id.position].timers.slot(of: timer) { machines[id.position].timers[slot].deadline = .never }
    return true
  }

  /// Removes and returns the effects that were waiting for a server's disk.
  @usableFromInline
  mutating func takeUnperformed(of id: ServerID) -> [Effect] {
    defer {
      machines[id.position].unperformed = []
      machines[id.position].group = GroupCommit()
    }
    let group = machines[id.position].group
    let durable = machines[id.position].durable
    return machines[id.position].unperformed + (groupSchedule?(group, durable) ?? group.effects)
  }

  /// Records a server's status as durable, unless some of its effects are still waiting.
  @usableFromInline
  mutating func recordDurable(_ status: Status?, of id: ServerID) {
    if !isWaiting(id) { machines[id.position].durable = status }
  }

  /// Marks a server as running. If the server contains its state machine, the host only tracks the applied index.
  mutating func start(_ id: ServerID, holdsStateMachine: Bool) {
    machines[id.position].isUp = true
    machines[id.position].applier.tracksIndexOnly = holdsStateMachine
  }

  /// Crashes a server. `savedState` is the state to preserve for a server that does not write to disk itself, and
  /// `unperformed` is the number of effects of the current event that the crash prevents.
  @usableFromInline
  mutating func crash(_ id: ServerID, keeping savedState: PersistentState, unperformed: Int) {
    coverage[.crash] += 1
    var crash = ScheduledCommand.Crash(
      unperformed: unperformed + machines[id.position].unperformed.count, faults: machines[id.position].disk.faults,
      random: random)
    if let manual { crash.disk = manual.crash?.disk }
    trace?.recorder?.add(crash, of: id, at: now)
    trace?.labels?.unperformed = crash.unperformed
    if manual == nil {
      machines[id.position].crash(keeping: savedState, &random)
    } else {
      crashAsCommanded(id, keeping: savedState)
    }
    trace?.add(.crashed(id), at: now)
  }
}
