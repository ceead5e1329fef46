import FileDisk
import Vocabulary

/// How short of space a server is. Reads work at every level. The raw values are part of the peer protocol.
package enum Shortage: Int, Comparable, Sendable {
  case none
  /// The data has reached its limit, and must not grow.
  case full
  /// The data is so far beyond that limit that the log may not be compacted. Only deleting existing data may extend it.
  case overfull
  /// The rest of the disk is for restarts, elections and the sessions of readers.
  case exhausted

  package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }
}

/// The bytes that a group's server holds, or all servers of a process.
struct SpaceUse {
  /// The state in memory and as a snapshot, and the journal, which is both in memory and on disk.
  var data = 0, snapshot = 0, journal = 0
  /// What compacting the log would free, and the entries that have yet to be applied.
  var garbage = 0, unapplied = 0
}

/// Divides a process's memory and disk between its data and its logs, so that it can always compact them and restart.
///
/// Taking, installing or loading a snapshot needs up to four times the data and twice the log in memory. On disk, it
/// needs the log and two snapshots. The data is limited so that the log can still grow by half as much.
struct SpaceBudget {
  /// The memory for data and logs.
  let memory: Int
  /// The estimated memory per byte of a snapshot, if the host cannot measure the state. Any entry may then be data.
  var expansion: Int?
  /// The disk space for data and logs, the part of it that is free, and the least that a restart and a vote need.
  private(set) var disk = (limit: Int.max / 8, free: Int.max / 8, floor: 0)
  private(set) var use = SpaceUse()
  /// The bytes that have been written since the last measurement, and that followers may accept before the next.
  var unmeasured = 0, credit = 0

  init(memoryLimit: Int) { memory = memoryLimit - min(100_000_000, memoryLimit / 2) }

  /// The expansion of a typed service. Encoding takes memory for each JSON value, so it samples the density of commas.
  static func expansion(ofJSON bytes: [UInt8]) -> Int {
    bytes.isEmpty ? 12 : 4 + (0..<4000).count { bytes[$0 * 1_000_003 * 4093 % bytes.count] == UInt8(ascii: ",") } / 20
  }

  /// Records a measurement. `owed` bytes have yet to be copied from the shared journal. A snapshot in progress takes
  /// disk space only briefly, and does not lower the limit.
  mutating func update(_ use: SpaceUse, on space: DiskSpace?, owed: Int, duringSnapshot: Bool) {
    if let space {
      let limit = duringSnapshot ? disk.limit : space.free + use.journal - space.reserve
      disk = (limit, space.free - owed, min(space.reserve / 4, 1 << 19))
    }
    self.use = use
    (unmeasured, credit) = (0, min(step, disk.free - disk.floor / 16))
  }

  /// How far the logs may exceed the data.
  private var logLimit: Int {
    min((memory - 4 * use.data) / 2 / (expansion ?? 1), disk.limit - 2 * use.snapshot) / (expansion == nil ? 1 : 2)
  }

  /// The garbage at which a snapshot is due. The lower bounds limit write amplification.
  var maxGarbage: Int { max(logLimit / 2, use.snapshot / 8, 1 << 16) }
  /// The most that the logs may grow at once.
  var step: Int { max(logLimit / 4, 1 << 16) }
  /// Whether the logs must wait for the snapshot that is due.
  var needsCompaction: Bool { use.garbage + use.unapplied > maxGarbage / 2 * 3 }
  /// Whether a snapshot fits into memory, even if it leaves no margin.
  var canCompact: Bool { 3 * use.data < memory }
  /// The data at which the server is overfull.
  var maxData: Int { memory / 9 * 2 }

  /// The shortage, and the resource that causes it.
  var shortage: (level: Shortage, of: String) {
    func level(_ size: Int, in limit: Int) -> Shortage {
      size > limit / 9 * 10 ? .overfull : size > limit ? .full : .none
    }
    let inMemory = level(use.data, in: memory / 5)
    let onDisk = disk.free < disk.floor ? .exhausted : level(use.snapshot, in: disk.limit / 5 * 2)
    return inMemory > onDisk ? (inMemory, "memory") : (onDisk, "disk space")
  }
}

extension DiskSpace {
  /// The space that is kept free, so that servers can still restart and vote, and clients can still delete keys.
  var reserve: Int { min(1 << 26, capacity / 8) }
}
