import Vocabulary

/// A timer that may run. At most one event in the queue stands for it: one that comes up too early is scheduled again,
/// so that a timer that is restarted with every heartbeat does not fill the queue.
struct Alarm: Hashable, Sendable {
  /// When the timer runs out, or `never` if it does not run.
  var deadline = Instant.never
  /// When the event in the queue comes up, or `never` if there is none.
  var planned = Instant.never

  /// What becomes of an alarm whose event comes up.
  enum Ring {
    /// Nothing: the timer was stopped, or the event belongs to an earlier run of the timer.
    case outdated
    /// The timer runs out later than scheduled: at this moment.
    case postponed(to: Instant)
    /// The timer runs out.
    case fired
  }

  /// Its event comes up now. Before `earliest` the timer cannot run out.
  mutating func ring(at now: Instant, notBefore earliest: Instant = .start) -> Ring {
    guard planned == now else { return .outdated }
    planned = .never
    guard deadline != .never else { return .outdated }
    let due = max(deadline, earliest)
    guard due <= now else {
      planned = due
      return .postponed(to: due)
    }
    deadline = .never
    return .fired
  }

  /// Sets when the timer runs out, and says whether an event has to be scheduled for that.
  mutating func set(to deadline: Instant) -> Bool {
    self.deadline = deadline
    guard planned > deadline else { return false }
    planned = deadline
    return true
  }
}

/// The timers of one server, each in the slot in which it was first started.
///
/// A server has two timers or three, so a search from the first to the last is faster than any table.
struct Alarms: Sendable {
  private var timers: [Timer] = []
  private var alarms: [Alarm] = []

  /// The slot of a timer, or nil if the server has never started it.
  func slot(of timer: Timer) -> Int? { timers.firstIndex(of: timer) }

  /// The slot of a timer, which it has from now on.
  mutating func slot(for timer: Timer) -> Int {
    if let slot = slot(of: timer) { return slot }
    timers.append(timer)
    alarms.append(Alarm())
    return timers.count - 1
  }

  /// The timer in a slot.
  func timer(in slot: Int) -> Timer { timers[slot] }

  subscript(slot: Int) -> Alarm {
    get { alarms[slot] }
    _modify { yield &alarms[slot] }
  }

  /// Notes that the events of one moment were moved to a later one.
  mutating func postpone(from moment: Instant, to later: Instant) {
    for slot in alarms.indices where alarms[slot].planned == moment { alarms[slot].planned = later }
  }

  /// Stops all timers. They keep their slots: events for them are still in the queue.
  mutating func stopAll() {
    for slot in alarms.indices { alarms[slot] = Alarm() }
  }
}
