import Bytes
import Vocabulary

/// The log record of a request. Every record includes the leader's time and session limits.
struct LogRecord {
  let time: Int64
  let number: UInt64
  let call: Request.Call
  let limits: SessionLimits

  init(time: Int64, number: UInt64, call: Request.Call, limits: SessionLimits) {
    (self.time, self.number, self.call, self.limits) = (time, number, call, limits)
  }

  /// Nil for bytes that no leader has written.
  init?(_ bytes: [UInt8]) {
    do throws(Undecodable) {
      var reader = ByteReader(bytes[...])
      time = try reader.number()
      number = try reader.number()
      limits = try SessionLimits(from: &reader)
      // No session has the number 0.
      let session: UInt64 = try reader.number()
      call = session == 0 ? .open : .command(reader.remainder(), in: Index(session))
    } catch {
      return nil
    }
  }

  var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: time)
    bytes.append(number: number)
    limits.append(to: &bytes)
    guard case .command(let command, let session) = call else { return bytes + [UInt8](repeating: 0, count: 8) }
    bytes.append(number: session.number)
    return bytes + command
  }
}

/// The sessions, in the order in which they were opened.
struct SessionList: Hashable {
  private struct Session: Hashable {
    let id: Index
    var number: UInt64 = 0
    var result: [UInt8]?
    var lastUse: Int64
  }

  private var sessions: [Session] = []
  private var limits = SessionLimits()
  /// The latest time of a record, in milliseconds.
  private(set) var time: Int64 = 0

  init() {}

  /// Handles a record, with a function that executes its command, and returns the answer to it.
  mutating func answer(
    to record: LogRecord, at index: Index, _ execute: ([UInt8]) -> [UInt8]
  ) -> Response.Answer? {
    time = max(time, record.time)
    let (time, lifetime) = (time, milliseconds(limits.lifetime))
    sessions.removeAll { time - $0.lastUse > lifetime }
    guard case .command(let command, let id) = record.call else { return open(index, record.limits) }
    guard let position = sessions.firstIndex(where: { $0.id == id }) else { return .expired }
    if record.number == sessions[position].number {
      return sessions[position].result.map { .done($0) } ?? .resultNotKept
    }
    guard record.number > sessions[position].number else { return nil }
    let result = execute(command)
    let cached = result.count <= limits.resultSize ? result : nil
    sessions[position] = Session(id: id, number: record.number, result: cached, lastUse: time)
    return .done(result)
  }

  private mutating func open(_ index: Index, _ limits: SessionLimits) -> Response.Answer {
    self.limits = limits
    while sessions.count >= limits.count,
      let idle = sessions.indices.min(by: { sessions[$0].lastUse < sessions[$1].lastUse })
    {
      sessions.remove(at: idle)
    }
    sessions.append(Session(id: index, lastUse: time))
    return .opened(index)
  }

  var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.append(number: time)
    limits.append(to: &bytes)
    bytes.append(number: sessions.count)
    for session in sessions {
      bytes.append(number: session.id.number)
      bytes.append(number: session.number)
      bytes.append(number: session.lastUse)
      bytes.append(number: session.result?.count ?? -1)
      bytes += session.result ?? []
    }
    return bytes
  }

  init(from reader: inout ByteReader) throws(Undecodable) {
    time = try reader.number()
    limits = try SessionLimits(from: &reader)
    let count: Int = try reader.number()
    while sessions.count < count {
      let (id, number): (UInt64, UInt64) = (try reader.number(), try reader.number())
      var session = Session(id: Index(id), number: number, lastUse: try reader.number())
      let size: Int = try reader.number()
      if size >= 0 { session.result = try reader.bytes(size) }
      sessions.append(session)
    }
  }
}

extension SessionLimits {
  fileprivate func append(to bytes: inout [UInt8]) {
    for number in [milliseconds(lifetime), Int64(count), Int64(resultSize)] { bytes.append(number: number) }
  }

  fileprivate init(from reader: inout ByteReader) throws(Undecodable) {
    let (lifetime, count, size): (Int64, Int64, Int64) = (try reader.number(), try reader.number(), try reader.number())
    guard Self.allowedLifetimes.contains(.milliseconds(lifetime)), count > 0, size >= 0 else {
      throw Undecodable("there are no such limits")
    }
    self.init(lifetime: .milliseconds(lifetime), count: Int(count), resultSize: Int(size))
  }
}
