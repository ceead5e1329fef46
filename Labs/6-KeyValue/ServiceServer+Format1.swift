import Bytes
import Vocabulary

// This file keeps old journals readable. It has no holes, and you don't need it to solve the lab.

extension ServiceServer {
  /// Upgrades the entries and the snapshot of a format 1 journal by adding session limits.
  ///
  /// Format 1 does not record the limits: each server took them from its settings and cached results of any size. The
  /// limits determine which commands in the log are executed, so the session lifetime and the maximum number of
  /// sessions in `settings` must match the values that the cluster used.
  ///
  /// - Throws: `BootFailure` if the snapshot does not begin with sessions in format 1.
  public static func upgradeFormat1(
    _ state: PersistentState, settings: Settings
  ) throws(BootFailure) -> PersistentState {
    let configured = settings.service.sessions
    let limits = SessionLimits(lifetime: configured.lifetime, count: configured.count, resultSize: .max)
    var state = state
    state.entries = state.entries.map { $0.adding(limits) }
    guard let snapshot = state.snapshot else { return state }
    do throws(Undecodable) {
      state.snapshot = try snapshot.adding(limits)
    } catch {
      throw BootFailure(
        """
        the snapshot through \(snapshot.last) cannot be upgraded from journal format 1: \(error.description). It may \
        have been written by another service. The journal is unchanged
        """)
    }
    return state
  }
}

extension Entry {
  /// Appends the limits to a command that opens a session. In format 1, such a command consists of the time (8 bytes),
  /// the request number (8 bytes) and the kind (one byte, with the value 1).
  fileprivate func adding(_ limits: SessionLimits) -> Entry {
    guard case .command(var bytes) = content, bytes.count == 17, bytes.last == 1 else { return self }
    bytes.append(limits: limits)
    return Entry(term: term, .command(bytes))
  }
}

extension Snapshot {
  /// Inserts the two things that a format 1 snapshot lacks: the limits before the sessions, and a presence flag before
  /// each result.
  fileprivate func adding(_ limits: SessionLimits) throws(Undecodable) -> Snapshot {
    var reader = ByteReader(data[...])
    var converted: [UInt8] = []
    converted.append(limits: limits)
    let time: Int64 = try reader.number()
    let sessionCount: UInt64 = try reader.number()
    converted.append(number: time)
    converted.append(number: sessionCount)
    for _ in 0..<sessionCount { converted += try Self.session(from: &reader) }
    return Snapshot(metadata, data: converted + reader.remainder())
  }

  private static func session(from reader: inout ByteReader) throws(Undecodable) -> [UInt8] {
    let id: UInt64 = try reader.number()
    let lastCommand: UInt64 = try reader.number()
    let lastUse: UInt64 = try reader.number()
    let result = try reader.bytes(Int(clamping: try reader.number() as UInt64))
    var converted: [UInt8] = []
    for field in [id, lastCommand, lastUse] { converted.append(number: field) }
    // A session that has not executed a command has no result.
    guard lastCommand > 0 else { return converted + [0] }
    converted.append(1)
    converted.append(number: UInt64(result.count))
    return converted + result
  }
}
