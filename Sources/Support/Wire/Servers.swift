import Bytes
import Vocabulary

// Encodings of a server's status and of its replies to the host and to administrators.

extension Role: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .follower(let leader): bytes.encode(0, leader)
    case .candidate(let votes): bytes.encode(1, votes)
    case .leader: bytes.append(2)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .follower(of: try reader.value())
    case 1: self = .candidate(votes: try reader.value())
    case 2: self = .leader
    case let byte: throw reader.noCase(byte, of: "role")
    }
  }
}

extension Status: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    term.encode(into: &bytes)
    vote.encode(into: &bytes)
    role.encode(into: &bytes)
    last.encode(into: &bytes)
    commitIndex.encode(into: &bytes)
    bytes.encode(list: followers)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(
      term: try reader.value(), vote: try reader.value(), role: try reader.value(), last: try reader.value(),
      commitIndex: try reader.value(), followers: try reader.list())
  }
}

extension Status.Follower: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    id.encode(into: &bytes)
    matchIndex.encode(into: &bytes)
    nextIndex.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(id: try reader.value(), matchIndex: try reader.value(), nextIndex: try reader.value())
  }
}

extension MembershipStatus: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    configuration.encode(into: &bytes)
    index.encode(into: &bytes)
    isSticky.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(configuration: try reader.value(), index: try reader.value(), isSticky: try reader.value())
  }
}

extension Proposal: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .accepted(let position): bytes.encode(0, position)
    case .refused(let leader): bytes.encode(1, leader)
    case .postponed(let reason): bytes.encode(2, reason)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .accepted(at: try reader.value())
    case 1: self = .refused(leader: try reader.value())
    case 2: self = .postponed(try reader.value())
    case let byte: throw reader.noCase(byte, of: "proposal reply")
    }
  }
}

extension Compaction: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .done(let position): bytes.encode(0, position)
    case .outdated(let position): bytes.encode(1, position)
    case .beyondCommitted(let index): bytes.encode(2, index)
    case .tooLarge: bytes.append(3)
    case .postponed: bytes.append(4)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .done(through: try reader.value())
    case 1: self = .outdated(by: try reader.value())
    case 2: self = .beyondCommitted(try reader.value())
    case 3: self = .tooLarge
    case 4: self = .postponed
    case let byte: throw reader.noCase(byte, of: "compaction outcome")
    }
  }
}

extension MembershipChange: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .add(let id): bytes.encode(0, id)
    case .remove(let id): bytes.encode(1, id)
    case .replace(let voters): bytes.encode(2, voters)
    case .setLearners(let learners): bytes.encode(3, learners)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .add(try reader.value())
    case 1: self = .remove(try reader.value())
    case 2: self = .replace(with: try reader.value())
    case 3: self = .setLearners(try reader.value())
    case let byte: throw reader.noCase(byte, of: "membership change")
    }
  }
}

extension ChangeAnswer: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .accepted: bytes.append(0)
    case .refused(let refusal): bytes.encode(1, refusal)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .accepted
    case 1: self = .refused(try reader.value())
    case let byte: throw reader.noCase(byte, of: "membership change reply")
    }
  }
}

extension ChangeAnswer.Refusal: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .notLeader(let leader): bytes.encode(0, leader)
    case .anotherChange: bytes.append(1)
    case .tooEarly: bytes.append(2)
    case .alreadyMember(let id): bytes.encode(3, id)
    case .notMember(let id): bytes.encode(4, id)
    case .unchanged: bytes.append(5)
    case .noVoterLeft: bytes.append(6)
    case .moreThanOne: bytes.append(7)
    case .leadershipTransfer: bytes.append(8)
    case .leaderIsAlive: bytes.append(9)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .notLeader(try reader.value())
    case 1: self = .anotherChange
    case 2: self = .tooEarly
    case 3: self = .alreadyMember(try reader.value())
    case 4: self = .notMember(try reader.value())
    case 5: self = .unchanged
    case 6: self = .noVoterLeft
    case 7: self = .moreThanOne
    case 8: self = .leadershipTransfer
    case 9: self = .leaderIsAlive
    case let byte: throw reader.noCase(byte, of: "membership change refusal")
    }
  }
}
