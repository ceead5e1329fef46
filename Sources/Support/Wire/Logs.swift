import Bytes
import Vocabulary

// Encodings of log entries, configurations and snapshots.

extension Configuration: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.encode(list: groups)
    learners.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let groups: [ServerSet] = try reader.list()
    let learners: ServerSet = try reader.value()
    self.init(groups: groups, learners: learners)
    guard self.groups == groups, self.learners == learners else {
      throw Undecodable("a configuration has an empty voter group, or a learner that is also a voter")
    }
  }
}

extension Entry: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    switch content {
    case .noop: bytes.append(0)
    case .command(let command):
      bytes.append(1)
      bytes.encode(bytes: command)
    case .configuration(let configuration):
      bytes.append(2)
      configuration.encode(into: &bytes)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let term: Term = try reader.value()
    switch try reader.byte() {
    case 0: self.init(term: term, .noop)
    case 1: self.init(term: term, .command(try reader.byteString()))
    case 2: self.init(term: term, .configuration(try reader.value()))
    case let byte: throw reader.noCase(byte, of: "entry kind")
    }
  }
}

extension SnapshotMetadata: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    last.encode(into: &bytes)
    configuration.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(last: try reader.value(), configuration: try reader.value())
  }
}

extension Snapshot: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    metadata.encode(into: &bytes)
    bytes.encode(bytes: data)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(try reader.value(), data: try reader.byteString())
  }
}

extension PersistentState: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    vote.encode(into: &bytes)
    snapshot.encode(into: &bytes)
    bytes.encode(list: entries)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      term: try reader.value(), vote: try reader.value(), snapshot: try reader.value(), entries: try reader.list())
  }
}
