import Vocabulary

/// The simulated machine of one server: its clock, timers, disk and state machine, and their faults.
struct Machine: Sendable {
  /// Whether the server is running.
  var isUp = false
  var timers = TimerTable()
  var disk = MemoryDisk()
  var applier: Applier
  /// The factor applied to timer durations. At 2, timers take twice as long.
  var clockRate = 1.0
  /// When the server resumes, or nil if it is not paused.
  var stalledUntil: Instant?
  /// The effects that are waiting for the disk.
  var unperformed: [Effect] = []
  /// The effects of the events that will share the next sync.
  var group = GroupCommit()
  /// The server's status when it last had no pending effects. Recorded only for `World.groupSchedule`.
  var durable: Status?
  /// The number of effects to perform before an injected crash, or nil if no crash is scheduled.
  var effectsBeforeCrash: Int?
  /// Whether the server crashes instead of performing its next sync.
  var crashesBeforeSync = false

  /// Discards all volatile state, as a crash does.
  mutating func crash(keeping savedState: PersistentState, _ random: inout Random) {
    disk.crash(keeping: savedState, &random)
    applier.restart()
    var successor = Machine(applier: applier)
    successor.disk = disk
    successor.clockRate = clockRate
    successor.timers = timers
    successor.timers.cancelAll()
    self = successor
  }
}

extension ServerID {
  /// The server's zero-based index in an array of all servers.
  @inlinable
  var position: Int { number - 1 }
}

extension ClientID {
  /// The client's zero-based index in an array of all clients.
  @inlinable
  var position: Int { number - 1 }
}
