import Bytes
import Vocabulary

// Encodings of a server's startup arguments and startup errors.

/// The files are encoded in order of name.
extension DiskImage: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    savedState.encode(into: &bytes)
    bytes.append(number: UInt32(files.count))
    for (name, contents) in files.sorted(by: { $0.key < $1.key }) {
      bytes.encode(text: name)
      bytes.encode(bytes: contents)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(savedState: try reader.value())
    let count: UInt32 = try reader.number()
    var last: String?
    for _ in 0..<count {
      let name = try reader.text()
      guard last.map({ $0 < name }) ?? true else { throw Undecodable("the files are not sorted by name") }
      files[name] = try reader.byteString()
      last = name
    }
  }
}

extension BootFailure: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.encode(text: description) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(try reader.text()) }
}

extension Settings: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    election.encode(into: &bytes)
    replication.encode(into: &bytes)
    snapshots.encode(into: &bytes)
    membership.encode(into: &bytes)
    service.encode(into: &bytes)
    availability.encode(into: &bytes)
    reads.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      election: try reader.value(), replication: try reader.value(), snapshots: try reader.value(),
      membership: try reader.value(), service: try reader.value(), availability: try reader.value(),
      reads: try reader.value())
  }
}

extension ElectionSettings: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    timeout.encode(into: &bytes)
    heartbeatInterval.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(timeout: try reader.value(), heartbeatInterval: try reader.value())
  }
}

extension ReplicationSettings: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.encode(size: batch.entries)
    bytes.encode(size: batch.bytes)
    bytes.encode(size: window)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(batch: Batch(entries: try reader.size(), bytes: try reader.size()), window: try reader.size())
  }
}

extension SnapshotSettings: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.encode(limit: interval)
    bytes.encode(size: chunkSize)
    bytes.encode(size: maxLogSize)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(interval: try reader.limit(), chunkSize: try reader.size(), maxLogSize: try reader.size())
  }
}

extension MembershipSettings: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    (method == .singleServer).encode(into: &bytes)
    bytes.encode(size: rounds)
    bytes.encode(size: timeoutHeartbeats)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      method: try reader.value() ? .singleServer : .jointConsensus, rounds: try reader.size(),
      timeoutHeartbeats: try reader.size())
  }
}

extension ServiceSettings: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    sessions.encode(into: &bytes)
    bytes.encode(size: pendingRequests)
    retry.encode(into: &bytes)
    maxRetryTimeout.encode(into: &bytes)
    bytes.encode(limit: attempts)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      sessions: try reader.value(), pendingRequests: try reader.size(), retry: try reader.value(),
      maxRetryTimeout: try reader.value(), attempts: try reader.limit())
  }
}

extension SessionLimits: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    lifetime.encode(into: &bytes)
    bytes.encode(size: count)
    bytes.encode(size: resultSize)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let lifetime: Duration = try reader.value()
    let count = try reader.size()
    let resultSize = try reader.size()
    guard Self.allowedLifetimes.contains(lifetime), count >= 1 else {
      throw Undecodable("the session limits are out of range")
    }
    self.init(lifetime: lifetime, count: count, resultSize: resultSize)
  }
}

extension [UInt8] {
  /// Appends an optional limit.
  fileprivate mutating func encode(limit: Int?) {
    (limit != nil).encode(into: &self)
    if let limit { encode(size: limit) }
  }
}

extension ByteReader {
  /// Reads an optional limit.
  fileprivate mutating func limit() throws(Undecodable) -> Int? { try value() as Bool ? try size() : nil }
}
