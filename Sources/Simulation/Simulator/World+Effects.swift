import Vocabulary

/// A server's effects, performed by its machine.
extension World {
  /// How far a machine came with the effects of an event.
  @usableFromInline
  enum Progress {
    /// It has performed them, or will perform the rest after a wait.
    case went(Int)
    /// It has performed this many, and crashed.
    case crashed(after: Int)
  }

  /// Performs the effects of an event in order, until the end, a crash, or a sync that takes time.
  ///
  /// With `groupCommit` those of a resumption only. Others wait for it behind a sync, or behind effects that wait.
  @usableFromInline
  mutating func perform(_ effects: [Effect], of id: ServerID, after event: Step.Event) -> Progress {
    guard groupCommit, event != .resumption, isWaiting(id) || effects.contains(.sync) else {
      return perform(effects, of: id)
    }
    // Events of the same moment are in the queue already: the server handles them first, and they share the sync.
    if !isWaiting(id) { queue.plan(.resumption(of: id), at: now) }
    machines[id.position].group.add(effects)
    return .went(0)
  }

  private mutating func perform(_ effects: [Effect], of id: ServerID) -> Progress {
    for position in effects.indices {
      guard !crashIsDue(id), perform(effects[position], of: id) else { return .crashed(after: position) }
      if machines[id.position].stalledUntil != nil {
        machines[id.position].unperformed = Array(effects[(position + 1)...])
        return .went(position + 1)
      }
    }
    return .went(effects.count)
  }

  private mutating func crashIsDue(_ id: ServerID) -> Bool {
    guard let left = machines[id.position].effectsBeforeCrash else { return false }
    machines[id.position].effectsBeforeCrash = left - 1
    return left <= 0
  }

  /// False if the disk failed, with which no server can go on.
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
      enqueue(.restoration(snapshot), to: id)
    // A server that has a state machine inside is asked for the snapshot when all effects are performed.
    case .takeSnapshot(let index):
      if !machines[id.position].applier.onlyCounts { enqueue(.snapshot(through: index), to: id) }
    case .announce(let outcome):
      trace?.add(.announced(outcome, id), at: now)
      outcomes.append(outcome)
    case .reportTransfer(let outcome):
      trace?.add(.noted("\(id) reports to the administrator: \(outcome)"), at: now)
      transferOutcomes.append(outcome)
    }
    return true
  }

  // MARK: Timers

  private mutating func arm(_ timer: Timer, _ range: ClosedRange<Duration>, of id: ServerID) {
    var nanoseconds = random.nanoseconds(in: range)
    let rate = machines[id.position].clockRate
    if rate != 1 { nanoseconds = Int64(Double(nanoseconds) * rate) }
    let deadline = now.later(by: nanoseconds)
    trace?.add(.started(timer, id, until: deadline), at: now)
    let slot = machines[id.position].alarms.slot(for: timer)
    if machines[id.position].alarms[slot].set(to: deadline) { queue.plan(.alarm(slot, of: id), at: deadline) }
  }

  private mutating func disarm(_ timer: Timer, of id: ServerID) {
    trace?.add(.stopped(timer, id), at: now)
    if let slot = machines[id.position].alarms.slot(of: timer) { machines[id.position].alarms[slot].deadline = .never }
  }

  // MARK: Disk

  private mutating func sync(_ id: ServerID) -> Bool {
    trace?.add(.synced(id), at: now)
    guard attempt(id, { disk throws(DiskFailure) in try disk.sync() }) else { return false }
    let time = random.nanoseconds(in: machines[id.position].disk.faults.syncTime)
    if time > 0 { stall(id, for: .nanoseconds(time)) }
    return true
  }

  /// False if the disk fails.
  private mutating func attempt(_ id: ServerID, _ operation: (inout MemoryDisk) throws(DiskFailure) -> Void) -> Bool {
    do throws(DiskFailure) {
      try operation(&machines[id.position].disk)
      return true
    } catch {
      note("\(id) stops: \(error)")
      return false
    }
  }

  /// Lets a server handle nothing for a while.
  mutating func stall(_ id: ServerID, for duration: Duration) {
    let earlier = machines[id.position].stalledUntil ?? now
    let until = max(now + duration, earlier)
    machines[id.position].stalledUntil = until
    queue.plan(.resumption(of: id), at: until)
    guard earlier > now, earlier < until else { return }
    // What waits for the server stays ahead of what comes later: a timer that ran out, of a request that relies on it.
    queue.postpone(from: earlier, to: until, of: id)
    machines[id.position].alarms.postpone(from: earlier, to: until)
  }

  // MARK: State machines

  private mutating func enqueue(_ work: Applier.Work, to id: ServerID) {
    let isIdle = machines[id.position].applier.take(work)
    if isIdle { planWork(of: id) }
  }

  /// Schedules the moment when the state machine is done with what has waited longest. Work that takes no time is done
  /// at once.
  mutating func planWork(of id: ServerID) {
    while machines[id.position].applier.next != nil {
      let time = random.nanoseconds(in: machines[id.position].applier.time)
      guard time == 0 else { return queue.plan(.work(of: id), at: now.later(by: time)) }
      finishWork(of: id)
    }
  }

  /// Lets the state machine do what has waited longest. A snapshot that it makes goes to the server.
  mutating func finishWork(of id: ServerID) {
    guard let (index, data) = machines[id.position].applier.finish() else { return }
    coverage[.snapshot] += 1
    queue.plan(.snapshot(through: index, data, of: id), at: now)
  }

  /// Returns a snapshot to the server that holds the state machine itself.
  @usableFromInline
  mutating func returnSnapshot(_ data: [UInt8], through last: Index, to id: ServerID) {
    coverage[.snapshot] += 1
    queue.plan(.snapshot(through: last, data, of: id), at: now)
  }

  // MARK: Messages

  private mutating func send(_ message: Message, from sender: ServerID, to receiver: ServerID) {
    let envelope = Envelope(number: coverage[.message], sender: sender, receiver: receiver, message: message)
    let size = message.size
    count(size)
    trace?.add(.sent(envelope), at: now)
    // A message to a server that does not exist is lost like one to a server that is down.
    guard servers.contains(receiver) else { return lose(envelope, because: .receiverIsDown) }
    let place = network.places.link(from: sender, to: receiver)
    if let reason = travel(.arrival(envelope), over: place, size: size) { lose(envelope, because: reason) }
  }

  /// Counts a message that is sent.
  mutating func count(_ size: Int) {
    coverage[.message] += 1
    coverage.bytes += size
  }

  /// Schedules the arrival of a message, or of two copies of it. The result is why it is lost, or nil if it is not.
  mutating func travel(_ arrival: Event, over place: Int, size: Int) -> Trace.Loss? {
    usage[place].traffic.count(size)
    let link = network[place]
    guard !link.isDown(at: now) else { return .linkIsCut }
    guard !random.chance(link.loss) else { return .linkIsLossy }
    let departure = leave(over: link, place, size)
    queue.plan(arrival, at: departure.later(by: link.travelTime(&random)))
    if random.chance(link.duplication) {
      coverage[.duplicateMessage] += 1
      queue.plan(arrival, at: departure.later(by: link.travelTime(&random)))
    }
    return nil
  }

  /// When the last byte of a message leaves, after those that were sent before it.
  private mutating func leave(over link: Link, _ place: Int, _ size: Int) -> Instant {
    guard let speed = link.bytesPerSecond else { return now }
    return usage[place].leave(at: now, taking: Int64(size) * 1_000_000_000 / Int64(max(1, speed)))
  }
}

extension Effect {
  /// Whether the host is asked for a snapshot.
  @usableFromInline
  var asksForSnapshot: Bool { if case .takeSnapshot = self { true } else { false } }
}
