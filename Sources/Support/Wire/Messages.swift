import Bytes
import Vocabulary

// Encodings of the messages between servers.

extension Message: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .requestVote(let request): bytes.encode(0, request)
    case .requestVoteReply(let reply): bytes.encode(1, reply)
    case .appendEntries(let request): bytes.encode(2, request)
    case .appendEntriesReply(let reply): bytes.encode(3, reply)
    case .installSnapshot(let request): bytes.encode(4, request)
    case .installSnapshotReply(let reply): bytes.encode(5, reply)
    case .preVote(let question): bytes.encode(6, question)
    case .preVoteReply(let reply): bytes.encode(7, reply)
    case .timeoutNow(let request): bytes.encode(8, request)
    case .requestVoteInTransfer(let request): bytes.encode(9, request)
    case .confirmLeadership(let question): bytes.encode(10, question)
    case .confirmLeadershipReply(let reply): bytes.encode(11, reply)
    case .readIndex(let question): bytes.encode(12, question)
    case .readIndexReply(let reply): bytes.encode(13, reply)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .requestVote(try reader.value())
    case 1: self = .requestVoteReply(try reader.value())
    case 2: self = .appendEntries(try reader.value())
    case 3: self = .appendEntriesReply(try reader.value())
    case 4: self = .installSnapshot(try reader.value())
    case 5: self = .installSnapshotReply(try reader.value())
    case 6: self = .preVote(try reader.value())
    case 7: self = .preVoteReply(try reader.value())
    case 8: self = .timeoutNow(try reader.value())
    case 9: self = .requestVoteInTransfer(try reader.value())
    case 10: self = .confirmLeadership(try reader.value())
    case 11: self = .confirmLeadershipReply(try reader.value())
    case 12: self = .readIndex(try reader.value())
    case 13: self = .readIndexReply(try reader.value())
    case let byte: throw reader.noCase(byte, of: "message kind")
    }
  }
}

extension [UInt8] {
  /// Appends an enum case's tag and its payload.
  package mutating func encode(_ kind: UInt8, _ value: some WireValue) {
    append(kind)
    value.encode(into: &self)
  }
}

extension RequestVote: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    last.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), last: try reader.value())
  }
}

extension RequestVote.Reply: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    granted.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(term: try reader.value(), granted: try reader.value())
  }
}

extension AppendEntries: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    number.encode(into: &bytes)
    previous.encode(into: &bytes)
    bytes.encode(list: entries)
    commitIndex.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      term: try reader.value(), number: try reader.value(), previous: try reader.value(), entries: try reader.list(),
      commitIndex: try reader.value())
  }
}

extension AppendEntries.Reply: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    number.encode(into: &bytes)
    switch outcome {
    case .matched(let index): bytes.encode(0, index)
    case .conflict(let previous, let hint):
      bytes.encode(1, previous)
      hint.encode(into: &bytes)
    case .refused: bytes.append(2)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let term: Term = try reader.value()
    let number: RequestNumber = try reader.value()
    let outcome: Outcome =
      switch try reader.byte() {
      case 0: .matched(through: try reader.value())
      case 1: .conflict(at: try reader.value(), hint: try reader.value())
      case 2: .refused
      case let byte: throw reader.noCase(byte, of: "AppendEntries outcome")
      }
    self.init(term: term, number: number, outcome: outcome)
  }
}

extension InstallSnapshot: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    number.encode(into: &bytes)
    snapshot.encode(into: &bytes)
    bytes.encode(size: offset)
    bytes.encode(bytes: data)
    isLast.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      term: try reader.value(), number: try reader.value(), snapshot: try reader.value(), offset: try reader.size(),
      data: try reader.byteString(), isLast: try reader.value())
  }
}

extension InstallSnapshot.Reply: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    number.encode(into: &bytes)
    switch outcome {
    case .received(let last, let count):
      bytes.encode(0, last)
      bytes.encode(size: count)
    case .installed(let index): bytes.encode(1, index)
    case .refused: bytes.append(2)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let term: Term = try reader.value()
    let number: RequestNumber = try reader.value()
    let outcome: Outcome =
      switch try reader.byte() {
      case 0: .received(last: try reader.value(), bytes: try reader.size())
      case 1: .installed(through: try reader.value())
      case 2: .refused
      case let byte: throw reader.noCase(byte, of: "InstallSnapshot outcome")
      }
    self.init(term: term, number: number, outcome: outcome)
  }
}
