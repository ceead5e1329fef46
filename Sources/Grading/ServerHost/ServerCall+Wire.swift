// The wire format of server calls and their responses. The judge decodes responses from untrusted bytes, so a decoder
// must throw instead of trapping, and must not allocate memory based on a claimed length. Decoding checks the structure
// of a response. `Outcome.hasNumbersInRange` checks the range of its numbers.

import Bytes
import Vocabulary
import Wire

extension ServerCall: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .boot(let id, let configuration, let settings, let disk, let number):
      bytes.encode(0, id)
      configuration.encode(into: &bytes)
      settings.encode(into: &bytes)
      disk.encode(into: &bytes)
      bytes.encode(size: number)
    case .handle(let event, let server, let number):
      bytes.encode(1, event)
      bytes.encode(size: server)
      bytes.encode(size: number)
    case .compare(let one, let other):
      bytes.append(2)
      bytes.encode(size: one)
      bytes.encode(size: other)
    case .snapshot(let server):
      bytes.append(3)
      bytes.encode(size: server)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0:
      let id: ServerID = try reader.value()
      let configuration: Configuration = try reader.value()
      let settings: Settings = try reader.value()
      let disk: DiskImage = try reader.value()
      self = .boot(id, in: configuration, settings: settings, from: disk, as: try reader.handleNumber())
    case 1: self = .handle(try reader.value(), by: try reader.handleNumber(), as: try reader.handleNumber())
    case 2: self = .compare(try reader.handleNumber(), with: try reader.handleNumber())
    case 3: self = .snapshot(of: try reader.handleNumber())
    case let byte: throw reader.noCase(byte, of: "call")
    }
  }
}

extension ByteReader {
  /// Reads the number that identifies a hosted value. It is bounded because `ServerHost` grows an array to that index.
  mutating func handleNumber() throws(Undecodable) -> Int {
    let number = try size()
    guard number < ServerCall.maxHostedValues else { throw Undecodable("the number of a hosted value is out of range") }
    return number
  }
}

extension ServerCall.Event: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .message(let message, let sender):
      bytes.encode(0, sender)
      message.encode(into: &bytes)
    case .timer(let timer): bytes.encode(1, timer)
    case .request(let request, let client):
      bytes.encode(2, client)
      request.encode(into: &bytes)
    case .proposal(let command):
      bytes.append(3)
      bytes.encode(bytes: command)
    case .snapshot(let index, let data):
      bytes.encode(4, index)
      bytes.encode(bytes: data)
    case .change(let change): bytes.encode(5, change)
    case .reset(let voters): bytes.encode(6, voters)
    case .transfer(let target): bytes.encode(7, target)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0:
      let sender: ServerID = try reader.value()
      self = .message(try reader.value(), from: sender)
    case 1: self = .timer(try reader.value())
    case 2:
      let client: ClientID = try reader.value()
      self = .request(try reader.value(), from: client)
    case 3: self = .proposal(try reader.byteString())
    case 4:
      let index: Index = try reader.value()
      self = .snapshot(through: index, try reader.byteString())
    case 5: self = .change(try reader.value())
    case 6: self = .reset(to: try reader.value())
    case 7: self = .transfer(to: try reader.value())
    case let byte: throw reader.noCase(byte, of: "event")
    }
  }
}

extension BootResult: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .started(let outcome): bytes.encode(0, outcome)
    case .failed(let failure): bytes.encode(1, failure)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .started(try reader.value())
    case 1: self = .failed(try reader.value())
    case let byte: throw reader.noCase(byte, of: "start")
    }
  }
}

extension Outcome: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    reply.encode(into: &bytes)
    bytes.encode(list: effects)
    status.encode(into: &bytes)
    base.encode(into: &bytes)
    membership.encode(into: &bytes)
    change.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      reply: try reader.value(), effects: try reader.list(), status: try reader.value(), base: try reader.value(),
      membership: try reader.value(), change: try reader.value())
  }
}

extension Outcome.Reply: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .none: bytes.append(0)
    case .proposal(let answer): bytes.encode(1, answer)
    case .compaction(let answer): bytes.encode(2, answer)
    case .change(let answer): bytes.encode(3, answer)
    case .transfer(let answer): bytes.encode(4, answer)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .none
    case 1: self = .proposal(try reader.value())
    case 2: self = .compaction(try reader.value())
    case 3: self = .change(try reader.value())
    case 4: self = .transfer(try reader.value())
    case let byte: throw reader.noCase(byte, of: "reply")
    }
  }
}

extension StateChange: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    vote.encode(into: &bytes)
    snapshot.encode(into: &bytes)
    bytes.encode(size: kept)
    bytes.encode(list: added)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    term = try reader.value()
    vote = try reader.value()
    snapshot = try reader.value()
    kept = try reader.size()
    added = try reader.list()
  }
}

extension StateMachineSnapshot: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    last.encode(into: &bytes)
    bytes.encode(bytes: data)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(last: try reader.value(), data: try reader.byteString())
  }
}

extension HoleList: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(number: UInt32(names.count))
    for name in names { bytes.encode(text: name) }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let count: UInt32 = try reader.number()
    var names: [String] = []
    for _ in 0..<count { names.append(try reader.text()) }
    self.init(names: names)
  }
}
