import Bytes
import Vocabulary

// Encodings of terms, indexes, identifiers and durations.

extension Term: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.append(number: number) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(try reader.number()) }
}

extension Index: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.append(number: number) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(try reader.number()) }
}

extension RequestNumber: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.append(number: number) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(try reader.number()) }
}

extension LogPosition: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    index.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), index: try reader.value())
  }
}

extension ServerID: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.append(UInt8(number)) }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let number = try reader.byte()
    guard let id = ServerID(exactly: Int(number)) else { throw reader.noCase(number, of: "server number") }
    self = id
  }
}

extension ServerSet: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.append(number: bits) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(bits: try reader.number()) }
}

extension ClientID: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.append(number: Int64(number)) }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let number = Int(try reader.number() as Int64)
    guard number >= 1 else { throw Undecodable("a client number must be at least 1") }
    self.init(number)
  }
}

extension Timer: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.encode(text: name) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(try reader.text()) }
}

/// Encoded as seconds and attoseconds. A valid duration is between zero and the maximum session lifetime.
extension Duration: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(number: components.seconds)
    bytes.append(number: components.attoseconds)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let seconds: Int64 = try reader.number()
    let attoseconds: Int64 = try reader.number()
    guard 0...1 << 35 ~= seconds, 0..<1_000_000_000_000_000_000 ~= attoseconds else {
      throw Undecodable("a duration is negative or too long")
    }
    self.init(secondsComponent: seconds, attosecondsComponent: attoseconds)
  }
}

extension ClosedRange: WireValue where Bound == Duration {
  package func encode(into bytes: inout [UInt8]) {
    lowerBound.encode(into: &bytes)
    upperBound.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let lower: Duration = try reader.value()
    let upper: Duration = try reader.value()
    guard lower <= upper else { throw Undecodable("a duration range has a lower bound above its upper bound") }
    self = lower...upper
  }
}
