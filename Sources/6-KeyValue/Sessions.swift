// The KeyValue module is lesson 6: a linearizable service on top of the replicated log (§8; thesis chapter 6).
//
// A client that gets no response has to retry, so its command can be committed more than once. Sessions, which are part
// of the replicated state, let every server recognize such a copy and execute the command only once.
//
// Start with `Sessions` below. `Replica.swift` applies entries to the sessions and to a `StateMachine`.
// `ServiceServer.swift` turns requests into entries and responses, and `Client.swift` retries until it has an outcome.
//
// On a first reading, skip the search for the leader in `RouteTable.swift`, the example state machine in `Store.swift`,
// the encodings, and the extensions of `ServiceServer`.
//
// Known limits:
// - A client makes one call at a time, and even a read takes a log entry (until lesson 8).
// - A full table evicts sessions, possibly long before their lifetime ends. The client's next outcome is then unknown.
// - Opening a session is not deduplicated, so a retry can leave an unused session in the table.

import Bytes
import Vocabulary

/// The client sessions, which ensure that a command is not executed twice (§8, thesis §6.3).
///
/// A client that gets no response resends its request, possibly to another server, so the same command can appear in
/// the log more than once. Its session holds what a server needs to recognize a copy and to answer it.
///
/// Sessions are part of the replicated state: only log entries change them, every snapshot includes them, and they are
/// identical on all servers. A client makes one call at a time, so each session caches only one result.
public struct Sessions: Hashable, Sendable {
  /// The result of checking a command's request number against its session.
  public enum DuplicateCheck: Hashable, Sendable {
    /// Neither this command nor a later one has been executed in the session.
    case new
    /// The command is the last one executed in the session. `result` is nil if the result was too large to cache.
    case duplicate(result: [UInt8]?)
    /// A later command has been executed, so the client is no longer waiting for this one.
    case outdated
    /// The session has ended or never existed.
    case expired
  }

  private struct Session: Hashable, Sendable {
    /// The request number of the last executed command, or 0 if there is none.
    var number: UInt64 = 0
    /// The cached result of the last executed command, if any.
    var result: [UInt8]?
    /// The log time at which the session was opened or last executed a command.
    var lastUse: Duration
  }

  private var sessions: [Request.Session: Session] = [:]
  /// The log time: the latest timestamp in any applied entry.
  public private(set) var time = Duration.zero
  /// The limits in effect, taken from the latest entry that opened a session.
  public private(set) var limits = SessionLimits()

  /// Creates an empty session table.
  public init() {}

  /// The number of sessions.
  public var count: Int { sessions.count }

  /// Accounts for an applied entry with the timestamp `now`, which may come from any leader's clock (thesis §6.3).
  ///
  /// Afterward `time` is the log time. If it has advanced, the sessions that have outlived `limits.lifetime` are gone.
  /// A session that has been idle for exactly its lifetime still exists.
  public mutating func advance(to now: Duration) {
    // hole 6.2
    // A new leader's clock can be behind its predecessor's, but the log time never moves backward.
    guard now > time else { return }
    time = now
    // Expiry depends only on values from the log, so every server ends the same sessions at the same entry.
    sessions = sessions.filter { now - $0.value.lastUse <= limits.lifetime }
    // end of hole 6.2
  }

  /// Opens a session for the entry at `index`, and returns its identifier, which is that index (thesis §6.3). Opening a
  /// session counts as using it.
  ///
  /// The entry's `limits` are in effect from now on. On return, there are at most `limits.count` sessions, and as few
  /// as possible have been evicted. The least recently used session is evicted first; in a tie, the one with the lowest
  /// index. The remaining sessions are untouched; a shorter lifetime affects them only when the log time next advances.
  public mutating func open(at index: Index, limits: SessionLimits) -> Request.Session {
    // hole 6.3: return index
    self.limits = limits
    // Make room for the new session. If the entry lowers the limit, that takes more than one eviction.
    while sessions.count >= limits.count {
      // Keys are unique and break ties, so the choice does not depend on the dictionary's iteration order.
      let idle = sessions.min { ($0.value.lastUse, $0.key) < ($1.value.lastUse, $1.key) }
      guard let idle else { break }
      sessions[idle.key] = nil
    }
    sessions[index] = Session(lastUse: time)
    return index
    // end of hole 6.3
  }

  /// Classifies command `number` of a session (§8, thesis §6.3).
  ///
  /// A client numbers its requests in increasing order, starting at 1 and possibly with gaps. No command has the number
  /// 0, which counts as outdated.
  public func check(_ number: UInt64, in session: Request.Session) -> DuplicateCheck {
    // hole 6.4: return .expired
    // A missing session may have executed this command before it ended, so the command cannot count as new.
    guard let session = sessions[session] else { return .expired }
    // A client's numbers only increase, so the last one summarizes everything that the session has executed.
    if number > session.number { return .new }
    // A session that has executed nothing has the number 0, and nothing to duplicate.
    if number == session.number, number > 0 { return .duplicate(result: session.result) }
    return .outdated
    // end of hole 6.4
  }

  /// Records that command `number` of a session has just been executed and returned `result` (§8).
  ///
  /// Afterward `check` recognizes every copy of the command, and the session counts as used. `limits.resultSize` bounds
  /// what is cached. Only `open` creates sessions, so nothing is recorded for one that does not exist.
  public mutating func keep(_ result: [UInt8], of number: UInt64, in session: Request.Session) {
    // hole 6.5
    guard sessions[session] != nil else { return }
    // An oversized result is dropped, and so is the previous command's. The number is recorded regardless, or a retry
    // would be executed again.
    let kept = result.count <= limits.resultSize ? result : nil
    sessions[session] = Session(number: number, result: kept, lastUse: time)
    // end of hole 6.5
  }
}

// Encoding: the limits, the log time, the number of sessions, and the sessions in ascending order of identifier.

extension Sessions {
  /// Appends the serialized sessions.
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(limits: limits)
    bytes.append(number: time.milliseconds)
    bytes.append(number: UInt64(sessions.count))
    for (id, session) in sessions.sorted(by: { $0.key < $1.key }) {
      bytes.append(number: id.number)
      bytes.append(number: session.number)
      bytes.append(number: session.lastUse.milliseconds)
      bytes.append(optional: session.result)
    }
  }

  /// Reads serialized sessions.
  init(from reader: inout ByteReader) throws(Undecodable) {
    limits = try reader.limits()
    time = .milliseconds(try reader.number() as Int64)
    var remaining: UInt64 = try reader.number()
    while remaining > 0 {
      let id = Index(try reader.number())
      let number: UInt64 = try reader.number()
      let lastUse = Duration.milliseconds(try reader.number() as Int64)
      sessions[id] = Session(number: number, result: try reader.optional(), lastUse: lastUse)
      remaining -= 1
    }
  }
}

extension [UInt8] {
  /// Appends a presence flag, followed by the length-prefixed bytes unless they are nil.
  fileprivate mutating func append(optional bytes: [UInt8]?) {
    append(bytes == nil ? 0 : 1)
    guard let bytes else { return }
    append(number: UInt64(bytes.count))
    self += bytes
  }
}

extension ByteReader {
  /// Reads a presence flag and, if it is set, length-prefixed bytes.
  fileprivate mutating func optional() throws(Undecodable) -> [UInt8]? {
    switch try byte() {
    case 0: return nil
    case 1: return try bytes(Int(clamping: try number() as UInt64))
    case let mark: throw Undecodable("the presence flag of a cached result is \(mark), but must be 0 or 1")
    }
  }
}
