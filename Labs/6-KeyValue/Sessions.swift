import Bytes
import Holes
import Vocabulary

/// The client sessions, which ensure that a command is not executed twice (§8, thesis §6.3).
///
/// A client that gets no response resends its request, possibly to another server, so the same command can appear in
/// the log twice. When a server applies the second entry, it finds that the session has already reached that request
/// number, and answers with the cached result instead of executing the command again.
///
/// Sessions are part of the replicated state: only log entries change them, every snapshot includes them, and they are
/// identical on all servers. A client makes one call at a time, so each session caches only one result.
public struct Sessions: Hashable, Sendable {
  /// The result of checking a command's request number against its session.
  public enum DuplicateCheck: Hashable, Sendable {
    /// The number is higher than that of any command executed in the session.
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

  /// Advances the log time to `now`, and removes the sessions that have been idle for longer than `limits.lifetime`.
  ///
  /// Does nothing unless `now` is later than the log time. A new leader's clock can be behind its predecessor's, but
  /// the log time never moves backward.
  public mutating func advance(to now: Duration) {
    hole("6.2")
  }

  /// Adopts `limits`, opens a session, and returns its identifier, which is the `index` of the entry that opens it. The
  /// new session counts as used at the current log time.
  ///
  /// If there would be more than `limits.count` sessions, the least recently used sessions are evicted first. Among
  /// sessions with the same last use, the one with the lowest index is evicted.
  public mutating func open(at index: Index, limits: SessionLimits) -> Request.Session {
    return hole("6.3", index)
  }

  /// Classifies a command by comparing its request number with the last number executed in its session. Numbers start
  /// at 1 and may have gaps. The number 0 is always outdated.
  public func check(_ number: UInt64, in session: Request.Session) -> DuplicateCheck {
    return hole("6.4", .expired)
  }

  /// Records an executed command in its session: the request number, the result, and the log time as the last use.
  ///
  /// A result larger than `limits.resultSize` is stored as nil. Does nothing if the session does not exist.
  public mutating func keep(_ result: [UInt8], of number: UInt64, in session: Request.Session) {
    hole("6.5")
  }
}

// Encoding: the limits, the log time, the number of sessions, and the sessions in ascending order of identifier.

extension Sessions {
  /// Appends the serialized sessions.
  func encode(into bytes: inout [UInt8]) {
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
