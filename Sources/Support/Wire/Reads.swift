import Bytes
import Vocabulary

// Encodings of the messages, requests and settings that lesson 8 adds.

extension ConfirmLeadership: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    round.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), round: try reader.value())
  }
}

extension ConfirmLeadership.Reply: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    round.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), round: try reader.value())
  }
}

extension ReadIndex: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    read.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), read: try reader.value())
  }
}

extension ReadIndex.Reply: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    read.encode(into: &bytes)
    index.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), read: try reader.value(), index: try reader.value())
  }
}

extension ReadID: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    client.encode(into: &bytes)
    bytes.append(number: number)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(client: try reader.value(), number: try reader.number())
  }
}

extension ReadConsistency: WireValue {
  package func encode(into bytes: inout [UInt8]) { (self == .stale).encode(into: &bytes) }

  package init(from reader: inout ByteReader) throws(Undecodable) { self = try reader.value() ? .stale : .linearizable }
}

extension ReadSettings: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch mode {
    case .log: bytes.append(0)
    case .readIndex: bytes.append(1)
    case .lease: bytes.append(2)
    }
    bytes.encode(size: clockDrift)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let mode: Mode =
      switch try reader.byte() {
      case 0: .log
      case 1: .readIndex
      case 2: .lease
      case let byte: throw reader.noCase(byte, of: "read mode")
      }
    let clockDrift = try reader.size()
    guard clockDrift <= 99 else { throw Undecodable("a clock drift of \(clockDrift) percent is out of range") }
    self.init(mode: mode, clockDrift: clockDrift)
  }
}
