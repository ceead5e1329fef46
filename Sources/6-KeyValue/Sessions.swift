import Bytes
import Vocabulary

/// What the service keeps of its clients, so that each command is executed once (§8, thesis §6.3).
///
/// A client that receives no response sends its request again, perhaps to another server, so the same command can be in
/// the log twice. Every server detects the duplicate when it applies the second entry: the session has reached that
/// number already. The answer is the result that the session kept.
///
/// Sessions are part of the replicated state: only entries of the log change them, every snapshot contains them, and
/// they are the same on all servers. A client makes one call at a time, so a session keeps one result.
public struct Sessions: Hashable, Sendable {
  /// Duplicate detection: what a session says about the number of a command.
  public enum DuplicateCheck: Hashable, Sendable {
    /// The command is new.
    case new
    /// The command is the last one that was executed, with this result. Nil: the result was too large to keep.
    case duplicate(result: [UInt8]?)
    /// A later command was executed. The client does not wait for this one any more.
    case outdated
    /// The session does not exist, or not any more.
    case expired
  }

  private struct Session: Hashable, Sendable {
    /// The number of the last command that was executed, or 0.
    var number: UInt64 = 0
    /// The result of that command, if it is kept.
    var result: [UInt8]?
    /// The time in the log when the session was opened, or its last command was executed.
    var lastUse: Duration
  }

  private var sessions: [Request.Session: Session] = [:]
  /// The time in the log: the latest time of all entries that were applied.
  public private(set) var time = Duration.zero
  /// The limits of the entry that opened the latest session.
  public private(set) var limits = SessionLimits()

  /// No sessions.
  public init() {}

  /// The number of sessions.
  public var count: Int { sessions.count }

  /// Advances the time in the log to the time of an entry, and ends the sessions that were idle for longer than the
  /// lifetime.
  ///
  /// The time in the log does not go back: the clock of a new leader can be behind the clock of the one before it.
  public mutating func advance(to now: Duration) {
    // hole 6.2
    guard now > time else { return }
    time = now
    sessions = sessions.filter { now - $0.value.lastUse <= limits.lifetime }
    // end of hole 6.2
  }

  /// Opens a session whose entry is at this index, under the limits in that entry.
  ///
  /// If there are too many sessions, the one that was idle for longest ends, and among several the one with the lowest
  /// index.
  public mutating func open(at index: Index, limits: SessionLimits) -> Request.Session {
    // hole 6.3: return index
    self.limits = limits
    while sessions.count >= limits.count {
      // Two pairs are never equal, so the choice does not depend on the order of the dictionary.
      let idle = sessions.min { ($0.value.lastUse, $0.key) < ($1.value.lastUse, $1.key) }
      guard let idle else { break }
      sessions[idle.key] = nil
    }
    sessions[index] = Session(lastUse: time)
    return index
    // end of hole 6.3
  }

  /// Checks whether a command with this number is a duplicate. Numbers begin with 1: no call has the number 0.
  public func check(_ number: UInt64, in session: Request.Session) -> DuplicateCheck {
    // hole 6.4: return .expired
    guard let session = sessions[session] else { return .expired }
    if number > session.number { return .new }
    if number == session.number, number > 0 { return .duplicate(result: session.result) }
    return .outdated
    // end of hole 6.4
  }

  /// Keeps the result of a command that was executed, unless it is larger than the limit. Changes nothing if the
  /// session does not exist.
  public mutating func keep(_ result: [UInt8], of number: UInt64, in session: Request.Session) {
    // hole 6.5
    guard sessions[session] != nil else { return }
    let kept = result.count <= limits.resultSize ? result : nil
    sessions[session] = Session(number: number, result: kept, lastUse: time)
    // end of hole 6.5
  }
}

// Sessions as bytes: the limits, the time, the number of sessions, and the sessions in ascending order.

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
  /// Appends whether there are bytes, and if so, the bytes after their length.
  fileprivate mutating func append(optional bytes: [UInt8]?) {
    append(bytes == nil ? 0 : 1)
    guard let bytes else { return }
    append(number: UInt64(bytes.count))
    self += bytes
  }
}

extension ByteReader {
  /// Bytes after their length, if there are any.
  fileprivate mutating func optional() throws(Undecodable) -> [UInt8]? {
    switch try byte() {
    case 0: return nil
    case 1: return try bytes(Int(clamping: try number() as UInt64))
    case let mark: throw Undecodable("\(mark) says neither that a result is kept nor that it is not")
    }
  }
}
