import Vocabulary

/// The surroundings of one server: its clock and timers, its disk, its state machine, and their faults.
struct Machine: Sendable {
  /// Whether the server runs.
  var isUp = false
  var alarms = Alarms()
  var disk = MemoryDisk()
  var applier: Applier
  /// How fast the clock runs: a timer on a machine at rate 2 takes twice as long.
  var clockRate = 1.0
  /// Until when the server is paused, or nil.
  var stalledUntil: Instant?
  /// Effects that wait for the disk.
  var unperformed: [Effect] = []
  /// Effects of events that will share a sync.
  var group = GroupCommit()
  /// The server's status when all its effects had been performed. It is recorded only for `World.groupSchedule`.
  var durable: Status?
  /// After how many more effects the server crashes, or nil.
  var effectsBeforeCrash: Int?

  /// Loses what a crash loses.
  mutating func crash(keeping kept: PersistentState, _ random: inout Random) {
    disk.crash(keeping: kept, &random)
    applier.restart()
    var successor = Machine(applier: applier)
    (successor.disk, successor.clockRate, successor.alarms) = (disk, clockRate, alarms)
    successor.alarms.stopAll()
    self = successor
  }
}

extension ServerID {
  /// The server's place in an array of all.
  @inlinable
  var position: Int { number - 1 }
}

extension ClientID {
  /// The client's place in an array of all.
  @inlinable
  var position: Int { number - 1 }
}
