import Checkers
import LabSuite
import Simulator
import Vocabulary

/// Settings with no automatic snapshots and a chunk size of 16 bytes.
package let manualSnapshots = Settings(snapshots: SnapshotSettings(interval: nil, chunkSize: 16))

/// Settings that request a snapshot after every 150 bytes of log, which is a few entries.
package let frequentSnapshots = Settings(snapshots: SnapshotSettings(interval: 150, chunkSize: 16))

/// Returns snapshot metadata for the cluster {S1, S2, S3}.
package func metadata(through last: LogPosition = at(1, 5)) -> SnapshotMetadata {
  SnapshotMetadata(last: last, configuration: Configuration(voters: [1, 2, 3]))
}

/// Returns a snapshot that contains `data`.
package func snapshot(_ data: [UInt8], through last: LogPosition = at(1, 5)) -> Snapshot {
  Snapshot(metadata(through: last), data: data)
}

/// Returns the chunk that contains the bytes of `snapshot` in `range`.
package func chunk(_ range: Range<Int>, of snapshot: Snapshot, in term: Term = 3) -> InstallSnapshot {
  InstallSnapshot(
    term: term, snapshot: snapshot.metadata, offset: range.lowerBound, data: Array(snapshot.data[range]),
    isLast: range.upperBound == snapshot.data.count)
}

/// Describes `actual` by the first way in which it differs from `original`.
package func summary(for actual: Snapshot?, comparedWith original: Snapshot) -> String {
  guard let actual else { return "no snapshot" }
  if actual.last != original.last { return "a snapshot through \(actual.last)" }
  if actual.metadata != original.metadata {
    return "a snapshot with the configuration \(actual.metadata.configuration)"
  }
  if actual.data.count != original.data.count { return "a snapshot of \(count(actual.data.count, "byte"))" }
  return actual == original ? "the complete snapshot" : "a snapshot with different bytes"
}

/// Formats a number with a singular or plural noun: "1 byte", "2 bytes".
package func count(_ number: Int, _ noun: String, _ plural: String? = nil) -> String {
  let plural = plural ?? noun + "s"
  return "\(number) \(number == 1 ? noun : plural)"
}

extension CheckedCluster where Server: CompactedLog {
  /// Returns the terms of the entries that remain in a server's log.
  package func retainedTerms(_ id: ServerID) -> [Term] { state(id)?.entries.map(\.term) ?? [] }

  /// Returns the base of a server's log.
  package func base(_ id: ServerID) -> LogPosition { status(id)?.base ?? .origin }

  /// Returns the total size of the entries in a server's log, in bytes.
  package func logSize(_ id: ServerID) -> Int { state(id)?.entries.reduce(0) { $0 + $1.size } ?? 0 }

  /// Returns the last index that a server's state machine has applied.
  package func applied(_ id: ServerID) -> Index { simulation.world.applied(by: id) }

  /// Splits a server's snapshot into the chunks that a leader in `term` would send.
  package func chunks(of id: ServerID, in term: Term, size: Int = 16) throws -> [Message] {
    guard let snapshot = state(id)?.snapshot else {
      throw Violation(.progress(.coverage), "Expected \(id) to have a snapshot, but it has none.")
    }
    return stride(from: 0, to: snapshot.data.count, by: size).map { start in
      .installSnapshot(chunk(start..<start + min(size, snapshot.data.count - start), of: snapshot, in: term))
    }
  }

  /// Isolates one server, and then commits commands and compacts the logs on all the others.
  package mutating func isolateUntilCompacted(_ id: ServerID, commands: Int = 5) throws {
    isolate(id)
    let others = servers.subtracting([id])
    for number in 1...commands { try commit(command(number), by: others) }
    for other in others { try compact(other) }
  }

  /// Requires that the server's log has the given base, followed by entries with the given terms.
  package func expect(_ id: ServerID, base: LogPosition, holding terms: [Term], after context: String) throws {
    try require(
      self.base(id) == base && retainedTerms(id) == terms, .progress(.compaction),
      """
      \(context). Expected \(id)'s log to have base \(base) and entries with terms \(terms), but it has base \
      \(self.base(id)) and terms \(retainedTerms(id)).
      """)
  }
}

extension Step {
  /// The outcome in the server's InstallSnapshot reply, if it sent one.
  package var installSnapshotOutcome: InstallSnapshot.Reply.Outcome? {
    for case (.installSnapshotReply(let reply), _) in sent { return reply.outcome }
    return nil
  }
}
