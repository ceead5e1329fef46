import Bytes
import Vocabulary

// Encodings of effects.

extension Effect: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .send(let message, let receiver):
      bytes.encode(0, receiver)
      message.encode(into: &bytes)
    case .arm(let timer, let range):
      bytes.encode(1, timer)
      range.encode(into: &bytes)
    case .disarm(let timer): bytes.encode(2, timer)
    case .apply(let entry, let index):
      bytes.encode(3, index)
      entry.encode(into: &bytes)
    case .write(let write): bytes.encode(4, write)
    case .sync: bytes.append(5)
    case .restore(let snapshot): bytes.encode(6, snapshot)
    case .takeSnapshot(let index): bytes.encode(7, index)
    case .announce(let outcome): bytes.encode(8, outcome)
    case .respond(let response, let client):
      bytes.encode(9, client)
      response.encode(into: &bytes)
    case .reportTransfer(let outcome): bytes.encode(10, outcome)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0:
      let receiver: ServerID = try reader.value()
      self = .send(try reader.value(), to: receiver)
    case 1: self = .arm(try reader.value(), try reader.timeout())
    case 2: self = .disarm(try reader.value())
    case 3:
      let index: Index = try reader.value()
      self = .apply(try reader.value(), at: index)
    case 4: self = .write(try reader.value())
    case 5: self = .sync
    case 6: self = .restore(try reader.value())
    case 7: self = .takeSnapshot(through: try reader.value())
    case 8: self = .announce(try reader.value())
    case 9:
      let client: ClientID = try reader.value()
      self = .respond(try reader.value(), to: client)
    case 10: self = .reportTransfer(try reader.value())
    case let byte: throw reader.noCase(byte, of: "effect kind")
    }
  }
}

extension ByteReader {
  /// The maximum duration of a timer. It is limited to decades so that a host can add it to the current time.
  private static var maxTimeout: Duration { .seconds(Int64(1) << 31) }

  /// Reads the duration range of a timer.
  mutating func timeout() throws(Undecodable) -> ClosedRange<Duration> {
    let range: ClosedRange<Duration> = try value()
    guard range.upperBound <= Self.maxTimeout else { throw Undecodable("a timer duration exceeds the maximum") }
    return range
  }
}

extension DiskWrite: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .bytes(let data, let file, let offset):
      bytes.append(0)
      bytes.encode(text: file)
      bytes.encode(size: offset)
      bytes.encode(bytes: data)
    case .cut(let file, let length):
      bytes.append(1)
      bytes.encode(text: file)
      bytes.encode(size: length)
    case .rename(let file, let name):
      bytes.append(2)
      bytes.encode(text: file)
      bytes.encode(text: name)
    case .remove(let file):
      bytes.append(3)
      bytes.encode(text: file)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let kind = try reader.byte()
    let file = try reader.text()
    switch kind {
    case 0:
      let offset = try reader.size()
      self = .bytes(try reader.byteString(), of: file, at: offset)
    case 1: self = .cut(file, to: try reader.size())
    case 2: self = .rename(file, to: try reader.text())
    case 3: self = .remove(file)
    default: throw reader.noCase(kind, of: "disk write kind")
    }
  }
}

extension ChangeOutcome: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .done(let configuration): bytes.encode(0, configuration)
    case .notCaughtUp(let servers): bytes.encode(1, servers)
    case .undecided: bytes.append(2)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .done(try reader.value())
    case 1: self = .notCaughtUp(try reader.value())
    case 2: self = .undecided
    case let byte: throw reader.noCase(byte, of: "membership change outcome")
    }
  }
}
