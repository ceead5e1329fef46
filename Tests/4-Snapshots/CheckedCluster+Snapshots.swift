import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Snapshots
import Vocabulary

/// The lab of this lesson.
let lab = Lab<Submitted<CompactingServer>>(lesson: 4)

/// The same for servers that write their persistent state to their disks.
let durableLab = Lab<Submitted<Durable<CompactingServer>>>(lesson: 4)

/// A cluster of this lesson's servers.
typealias Cluster = CheckedCluster<Submitted<CompactingServer>>

/// Servers that never ask for a snapshot, and send one in chunks of 16 bytes.
let onRequest = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))

/// Servers that ask for a snapshot every few entries.
let often = Settings(snapshots: SnapshotSettings(interval: 150, chunkSize: 16))

/// The metadata of a snapshot of the cluster {S1, S2, S3}.
func metadata(through last: LogPosition = at(1, 5)) -> SnapshotMetadata {
  SnapshotMetadata(last: last, configuration: Configuration(voters: [1, 2, 3]))
}

/// A snapshot with these bytes.
func snapshot(_ data: [UInt8], through last: LogPosition = at(1, 5)) -> Snapshot {
  Snapshot(metadata(through: last), data: data)
}

/// A chunk of a snapshot: the bytes in `range`.
func chunk(_ range: Range<Int>, of snapshot: Snapshot, in term: Term = 3) -> InstallSnapshot {
  InstallSnapshot(
    term: term, snapshot: snapshot.metadata, offset: range.lowerBound, data: Array(snapshot.data[range]),
    isLast: range.upperBound == snapshot.data.count)
}

/// A snapshot in a few words, by the first thing in which it differs from `original`.
func words(for found: Snapshot?, beside original: Snapshot) -> String {
  guard let found else { return "none" }
  if found.last != original.last { return "one through \(found.last)" }
  if found.metadata != original.metadata { return "one with the configuration \(found.metadata.configuration)" }
  if found.data.count != original.data.count { return "one of \(count(found.data.count, "byte"))" }
  return found == original ? "the snapshot" : "one with other bytes"
}

/// "1 byte", "2 bytes".
func count(_ number: Int, _ noun: String, _ plural: String? = nil) -> String {
  "\(number) \(number == 1 ? noun : plural ?? noun + "s")"
}

extension CheckedCluster where Server: CompactedLog {
  /// The terms of the entries that a server's log still holds.
  func held(_ id: ServerID) -> [Term] { state(id)?.entries.map(\.term) ?? [] }

  /// The position after which a server's log begins.
  func base(_ id: ServerID) -> LogPosition { status(id)?.base ?? .origin }

  /// How many bytes of entries a server's log holds.
  func size(_ id: ServerID) -> Int { state(id)?.entries.reduce(0) { $0 + $1.size } ?? 0 }

  /// The last entry that a server's state machine has applied.
  func applied(_ id: ServerID) -> Index { simulation.world.applied(by: id) }

  /// The chunks of a server's snapshot, as the leader of a term sends them.
  func chunks(of id: ServerID, in term: Term, size: Int = 16) throws -> [Message] {
    guard let snapshot = state(id)?.snapshot else { throw Violation(.coverage, "\(id) has no snapshot.") }
    return stride(from: 0, to: snapshot.data.count, by: size).map { start in
      .installSnapshot(chunk(start..<min(start + size, snapshot.data.count), of: snapshot, in: term))
    }
  }

  /// Commits commands and compacts all logs, except for one server, which is cut off meanwhile.
  mutating func leaveBehind(_ id: ServerID, commands: Int = 5) throws {
    isolate(id)
    let others = servers.subtracting([id])
    for number in 1...commands { try commit(command(number), by: others) }
    for other in others { try compact(other) }
  }

  /// Fails unless the server's log begins after `base` and holds entries of these terms.
  func expect(_ id: ServerID, base: LogPosition, holding terms: [Term], after story: String) throws {
    try require(
      self.base(id) == base && held(id) == terms, .compaction,
      """
      \(story). Expected: \(id)'s log begins after \(base) and holds entries of the terms \(terms). It begins after \
      \(self.base(id)) and holds \(held(id)).
      """)
  }
}

extension Step {
  /// The outcome in the reply to a chunk of a snapshot, if the server sent one.
  var installation: InstallSnapshot.Reply.Outcome? {
    for case (.installSnapshotReply(let reply), _) in sent { return reply.outcome }
    return nil
  }
}
