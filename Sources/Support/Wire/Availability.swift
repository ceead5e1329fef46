import Bytes
import Vocabulary

// Encodings of the messages, replies and settings that lesson 7 adds.

extension PreVote: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    number.encode(into: &bytes)
    last.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), number: try reader.value(), last: try reader.value())
  }
}

extension PreVote.Reply: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    number.encode(into: &bytes)
    granted.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), number: try reader.value(), granted: try reader.value())
  }
}

extension TimeoutNow: WireValue {
  package func encode(into bytes: inout [UInt8]) { term.encode(into: &bytes) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(term: try reader.value()) }
}

extension AvailabilitySettings: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.encode(size: uncommittedBytes) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(uncommittedBytes: try reader.size()) }
}

extension Postponement: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .leadershipTransfer(let target): bytes.encode(0, target)
    case .tooMuchUncommitted: bytes.append(1)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .leadershipTransfer(to: try reader.value())
    case 1: self = .tooMuchUncommitted
    case let byte: throw reader.noCase(byte, of: "postponement reason")
    }
  }
}

extension TransferOutcome: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .steppedDown(let target): bytes.encode(0, target)
    case .givenUp(let target): bytes.encode(1, target)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .steppedDown(for: try reader.value())
    case 1: self = .givenUp(try reader.value())
    case let byte: throw reader.noCase(byte, of: "transfer outcome")
    }
  }
}

extension TransferAnswer: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .accepted(let target): bytes.encode(0, target)
    case .refused(.notLeader(let leader)): bytes.encode(1, leader)
    case .refused(.leadsAlready): bytes.append(2)
    case .refused(.notVoter(let id)): bytes.encode(3, id)
    case .refused(.noCandidate): bytes.append(4)
    case .refused(.anotherTransfer(let target)): bytes.encode(5, target)
    case .refused(.membershipChange): bytes.append(6)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .accepted(to: try reader.value())
    case 1: self = .refused(.notLeader(try reader.value()))
    case 2: self = .refused(.leadsAlready)
    case 3: self = .refused(.notVoter(try reader.value()))
    case 4: self = .refused(.noCandidate)
    case 5: self = .refused(.anotherTransfer(to: try reader.value()))
    case 6: self = .refused(.membershipChange)
    case let byte: throw reader.noCase(byte, of: "transfer reply")
    }
  }
}
