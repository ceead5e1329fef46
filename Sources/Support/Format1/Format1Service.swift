import Bytes
import Vocabulary

/// The state of a service in format 1, which does not record the session limits.
///
/// Each server took the limits from its settings and cached results of any size. The limits determine which commands
/// in the log are executed, so they must match the values that the cluster used.
package enum Format1Service {
  /// Adds the encoded limits to the entries and the snapshot.
  ///
  /// - Throws: `BootFailure` if the snapshot does not begin with sessions in format 1.
  package static func converting(_ state: PersistentState, limits: [UInt8]) throws(BootFailure) -> PersistentState {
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

extension ReplicatedLog {
  /// Converts the commands and the snapshot of a journal in format 1 to this server's encoding. A server that contains
  /// a state machine is taken to have lesson 6's sessions. No other server interprets commands or snapshots.
  ///
  /// - Throws: `BootFailure` if the snapshot does not begin with sessions in format 1.
  package static func upgradeFormat1(_ state: PersistentState, settings: Settings) throws(BootFailure)
    -> PersistentState
  {
    guard holdsStateMachine else { return state }
    let lifetime = settings.service.sessions.lifetime.components
    var limits: [UInt8] = []
    limits.append(number: lifetime.seconds * 1000 + lifetime.attoseconds / 1_000_000_000_000_000)
    limits.append(number: UInt64(settings.service.sessions.count))
    limits.append(number: UInt64(Int.max))
    return try Format1Service.converting(state, limits: limits)
  }
}

extension Entry {
  /// Appends the limits to a command that opens a session. In format 1, such a command consists of the time (8 bytes),
  /// the request number (8 bytes) and the kind (one byte, with the value 1).
  fileprivate func adding(_ limits: [UInt8]) -> Entry {
    guard case .command(let bytes) = content, bytes.count == 17, bytes.last == 1 else { return self }
    return Entry(term: term, .command(bytes + limits))
  }
}

extension Snapshot {
  /// Inserts the two things that a format 1 snapshot lacks: the limits before the sessions, and a presence flag before
  /// each result.
  fileprivate func adding(_ limits: [UInt8]) throws(Undecodable) -> Snapshot {
    var reader = ByteReader(data[...])
    var converted = limits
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
