import Vocabulary

/// The state of one timer. The queue has at most one live event for it, which is rescheduled if it comes due too early.
/// This keeps a timer that restarts on every heartbeat from filling the queue.
struct TimerState: Hashable, Sendable {
  /// When the timer expires, or `never` if it is not armed.
  var deadline = Instant.never
  /// When the queued event is due, or `never` if there is none.
  var scheduledAt = Instant.never

  /// The result of processing a timer's queued event.
  enum Expiration {
    /// The event is obsolete: the timer was canceled, or the event belongs to an earlier deadline.
    case stale
    /// The timer expires later than the event was scheduled.
    case postponed(to: Instant)
    /// The timer expires now.
    case fired
  }

  /// Processes the timer's queued event. The timer cannot expire before `earliest`.
  mutating func expire(at now: Instant, notBefore earliest: Instant = .start) -> Expiration {
    guard scheduledAt == now else { return .stale }
    scheduledAt = .never
    guard deadline != .never else { return .stale }
    let due = max(deadline, earliest)
    guard due <= now else {
      scheduledAt = due
      return .postponed(to: due)
    }
    deadline = .never
    return .fired
  }

  /// Sets the deadline, and returns whether the caller must schedule a new event.
  mutating func set(to deadline: Instant) -> Bool {
    self.deadline = deadline
    guard scheduledAt > deadline else { return false }
    scheduledAt = deadline
    return true
  }
}

/// The timers of one server. Each timer is assigned a slot when it is first armed.
///
/// A server has only a few timers, so a linear search is faster than a hash table.
struct TimerTable: Sendable {
  private var timers: [Timer] = []
  private var states: [TimerState] = []

  /// Returns the timer's slot, or nil if the timer was never armed.
  func slot(of timer: Timer) -> Int? { timers.firstIndex(of: timer) }

  /// Returns the timer's slot, assigning one if necessary.
  mutating func slot(for timer: Timer) -> Int {
    if let slot = slot(of: timer) { return slot }
    timers.append(timer)
    states.append(TimerState())
    return timers.count - 1
  }

  /// Returns the timer in a slot.
  func timer(in slot: Int) -> Timer { timers[slot] }

  /// The armed timers, sorted by name.
  var armed: [Timer] {
    timers.indices.filter { states[$0].deadline != .never }.map { timers[$0] }.sorted { $0.name < $1.name }
  }

  subscript(slot: Int) -> TimerState {
    get { states[slot] }
    _modify { yield &states[slot] }
  }

  /// Records that the events due at `time` were moved to `later`.
  mutating func postpone(from time: Instant, to later: Instant) {
    for slot in states.indices where states[slot].scheduledAt == time { states[slot].scheduledAt = later }
  }

  /// Cancels all timers. They keep their slots, because queued events still refer to them.
  mutating func cancelAll() {
    for slot in states.indices { states[slot] = TimerState() }
  }
}
