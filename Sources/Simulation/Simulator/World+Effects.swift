import Vocabulary

/// Performs a server's effects on its simulated machine.
extension World {
  /// The number of an event's effects that were performed, and whether the server crashed.
  @usableFromInline
  enum Progress {
    /// This many effects were performed. Any others will follow after a wait.
    case performed(Int)
    /// This many effects were performed, and then the server crashed.
    case crashed(after: Int)
  }

  /// Performs an event's effects in order, stopping early at a crash, a pause, or a sync that takes time.
  ///
  /// With `groupCommit`, effects are deferred to the next resumption if they include a sync or if earlier effects are
  /// still waiting.
  @usableFromInline
  mutating func perform(_ effects: [Effect], of id: ServerID, after event: Step.Event) -> Progress {
    guard groupCommit, event != .resumption, isWaiting(id) || effects.contains(.sync) else {
      return perform(effects, of: id)
    }
    // Other events for this instant are already queued, so the server handles them first and they share the sync.
    if !isWaiting(id) { queue.schedule(.resumption(of: id), at: now) }
    machines[id.position].group.add(effects)
    return .performed(0)
  }

  private mutating func perform(_ effects: [Effect], of id: ServerID) -> Progress {
    if let crash = manual?.crash { machines[id.position].effectsBeforeCrash = effects.count - crash.unperformed }
    for position in effects.indices {
      guard !crashIsDue(id), perform(effects[position], of: id) else { return .crashed(after: position) }
      if case .some = scriptedPause { countTowardPause(id) }
      if machines[id.position].stalledUntil != nil {
        machines[id.position].unperformed = Array(effects[(position + 1)...])
        return .performed(position + 1)
      }
    }
    return .performed(effects.count)
  }

  private mutating func crashIsDue(_ id: ServerID) -> Bool {
    guard let remaining = machines[id.position].effectsBeforeCrash else { return false }
    machines[id.position].effectsBeforeCrash = remaining - 1
    return remaining <= 0
  }

  /// Performs one effect. Returns false if the server stops, as it does when the disk fails.
  private mutating func perform(_ effect: Effect, of id: ServerID) -> Bool {
    switch effect {
    case .send(let message, let receiver): send(message, from: id, to: receiver)
    case .respond(let response, let client): send(.response(response), between: client, and: id)
    case .arm(let timer, let range): arm(timer, range, of: id)
    case .disarm(let timer): disarm(timer, of: id)
    case .write(let write):
      trace?.add(.wrote(write, id), at: now)
      return attempt(id) { disk throws(DiskFailure) in try disk.perform(write) }
    case .sync: return sync(id)
    case .apply(let entry, let index):
      trace?.add(.applied(entry, index, id), at: now)
      enqueue(.entry(entry, at: index), to: id)
    case .restore(let snapshot):
      trace?.add(.restored(snapshot.metadata, id), at: now)
      enqueue(.restore(snapshot), to: id)
    // If the server contains its state machine, the snapshot is taken after all effects have been performed.
    case .takeSnapshot(let index):
      if !machines[id.position].applier.tracksIndexOnly { enqueue(.snapshot(through: index), to: id) }
    case .announce(let outcome):
      trace?.add(.announced(outcome, id), at: now)
      outcomes.append(outcome)
    case .reportTransfer(let outcome):
      trace?.add(
        .noted("\(id) reports to the administrator: \(outcome)"), noteData: RecordData(outcome, by: id), at: now)
      transferOutcomes.append(outcome)
    }
    return true
  }

  // MARK: Timers

  private mutating func arm(_ timer: Timer, _ range: ClosedRange<Duration>, of id: ServerID) {
    var nanoseconds = random.nanoseconds(in: range)
    let rate = machines[id.position].clockRate
    if rate != 1 {
      nanoseconds = Int64(Double(nanoseconds) * rate)
      if timer != Timer("quorum check") {
        clockRates = min(rate, clockRates.lowerBound)...max(rate, clockRates.upperBound)
      }
    }
    let deadline = now.later(by: nanoseconds)
    trace?.add(.started(timer, id, until: deadline), at: now)
    let slot = machines[id.position].timers.slot(for: timer)
    if machines[id.position].timers[slot].set(to: deadline) { queue.schedule(.timer(slot, of: id), at: deadline) }
  }

  private mutating func disarm(_ timer: Timer, of id: ServerID) {
    trace?.add(.stopped(timer, id), at: now)
    if let slot = machines[id.position].timers.slot(of: timer) { machines[id.position].timers[slot].deadline = .never }
  }

  // MARK: Disk

  private mutating func sync(_ id: ServerID) -> Bool {
    guard !machines[id.position].crashesBeforeSync else { return false }
    trace?.add(.synced(id), at: now)
    guard attempt(id, { disk throws(DiskFailure) in try disk.sync() }) else { return false }
    let time = random.nanoseconds(in: machines[id.position].disk.faults.syncTime)
    if time > 0 { stall(id, for: .nanoseconds(time)) }
    return true
  }

  /// Runs a disk operation. Returns false if it fails.
  private mutating func attempt(_ id: ServerID, _ operation: (inout MemoryDisk) throws(DiskFailure) -> Void) -> Bool {
    do throws(DiskFailure) {
      try operation(&machines[id.position].disk)
      return true
    } catch {
      note("\(id) stops: \(error)")
      return false
    }
  }

  /// Blocks a server from handling events for the given duration.
  mutating func stall(_ id: ServerID, for duration: Duration) {
    let earlier = machines[id.position].stalledUntil ?? now
    let until = max(now + duration, earlier)
    machines[id.position].stalledUntil = until
    queue.schedule(.resumption(of: id), at: until)
    guard earlier > now, earlier < until else { return }
    // Deferred events must stay ahead of later ones. For example, an expired timer must precede a later request.
    queue.postpone(from: earlier, to: until, of: id)
    machines[id.position].timers.postpone(from: earlier, to: until)
  }

  // MARK: State machines

  private mutating func enqueue(_ work: Applier.Work, to id: ServerID) {
    let isIdle = machines[id.position].applier.enqueue(work)
    if isIdle { scheduleWork(of: id) }
  }

  /// Schedules the completion of the state machine's oldest task. Tasks that take no time complete immediately.
  mutating func scheduleWork(of id: ServerID) {
    while machines[id.position].applier.next != nil {
      let time = random.nanoseconds(in: machines[id.position].applier.time)
      guard time == 0 else { return queue.schedule(.work(of: id), at: now.later(by: time)) }
      finishWork(of: id)
    }
  }

  /// Completes the state machine's oldest task. If it produces a snapshot, schedules its delivery to the server.
  mutating func finishWork(of id: ServerID) {
    guard let (index, data) = machines[id.position].applier.finish() else { return }
    returnSnapshot(data, through: index, to: id)
  }

  /// Schedules the delivery of a snapshot to a server.
  @usableFromInline
  mutating func returnSnapshot(_ data: [UInt8], through last: Index, to id: ServerID) {
    coverage[.snapshot] += 1
    guard manual == nil else {
      manual?.snapshots.append(.snapshot(through: last, data))
      return
    }
    queue.schedule(.snapshot(through: last, data, of: id), at: now)
  }

  // MARK: Messages

  private mutating func send(_ message: Message, from sender: ServerID, to receiver: ServerID) {
    let envelope = Envelope(number: coverage[.message], sender: sender, receiver: receiver, message: message)
    let size = message.size
    count(size)
    trace?.add(.sent(envelope), at: now)
    // A message to a nonexistent server is lost, as if the server were down.
    guard servers.contains(receiver) else { return lose(envelope, because: .receiverIsDown) }
    guard manual == nil else {
      manual?.messages.append(.server(envelope))
      return
    }
    let linkIndex = network.linkIndex.link(from: sender, to: receiver)
    if let reason = transmit(.arrival(envelope), over: linkIndex, size: size) { lose(envelope, because: reason) }
  }

  /// Counts a sent message.
  mutating func count(_ size: Int) {
    coverage[.message] += 1
    coverage.bytes += size
  }

  /// Schedules the arrival of a message and possibly a duplicate. Returns the reason if the message is lost instead.
  mutating func transmit(_ arrival: Event, over linkIndex: Int, size: Int) -> Trace.Loss? {
    usage[linkIndex].traffic.count(size)
    let link = network[linkIndex]
    guard !link.isDown(at: now) else { return .linkIsCut }
    guard !random.chance(link.loss) else { return .linkIsLossy }
    let departure = scheduleDeparture(over: link, linkIndex, size)
    queue.schedule(arrival, at: departure.later(by: link.drawLatency(&random)))
    if random.chance(link.duplication) {
      coverage[.duplicateMessage] += 1
      queue.schedule(arrival, at: departure.later(by: link.drawLatency(&random)))
    }
    return nil
  }

  /// Returns when the last byte of a message leaves the sender, given the messages queued before it.
  private mutating func scheduleDeparture(over link: Link, _ linkIndex: Int, _ size: Int) -> Instant {
    guard let speed = link.bytesPerSecond else { return now }
    return usage[linkIndex].enqueue(at: now, taking: Int64(size) * 1_000_000_000 / Int64(max(1, speed)))
  }
}

extension Effect {
  /// Whether the effect is `takeSnapshot`.
  @usableFromInline
  var requestsSnapshot: Bool { if case .takeSnapshot = self { true } else { false } }
}
