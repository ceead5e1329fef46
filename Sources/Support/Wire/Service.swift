import Bytes
import Vocabulary

// Encodings of the messages between clients and servers.

extension Request: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(number: number)
    switch call {
    case .open: bytes.append(0)
    case .command(let command, let session):
      bytes.encode(1, session)
      bytes.encode(bytes: command)
      consistency.encode(into: &bytes)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    let number: UInt64 = try reader.number()
    switch try reader.byte() {
    case 0: self.init(number: number, .open)
    case 1:
      let session: Session = try reader.value()
      let command = try reader.byteString()
      self.init(number: number, .command(command, in: session), consistency: try reader.value())
    case let byte: throw reader.noCase(byte, of: "call kind")
    }
  }
}

extension Response: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    bytes.append(number: number)
    answer.encode(into: &bytes)
    members.encode(into: &bytes)
    membersIndex.encode(into: &bytes)
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    self.init(to: try reader.number(), try reader.value(), members: try reader.value(), asOf: try reader.value())
  }
}

extension Response.Answer: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .opened(let session): bytes.encode(0, session)
    case .done(let result):
      bytes.append(1)
      bytes.encode(bytes: result)
    case .resultNotKept: bytes.append(2)
    case .redirected(let leader): bytes.encode(3, leader)
    case .refused(let reason):
      bytes.append(4)
      bytes.encode(text: reason)
    case .busy: bytes.append(5)
    case .expired: bytes.append(6)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .opened(try reader.value())
    case 1: self = .done(try reader.byteString())
    case 2: self = .resultNotKept
    case 3: self = .redirected(to: try reader.value())
    case 4: self = .refused(try reader.text())
    case 5: self = .busy
    case 6: self = .expired
    case let byte: throw reader.noCase(byte, of: "response kind")
    }
  }
}

// MARK: Clients

extension ClientEffect: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .send(let request, let server):
      bytes.encode(0, server)
      request.encode(into: &bytes)
    case .armRetry(let range): bytes.encode(1, range)
    case .disarmRetry: bytes.append(2)
    case .report(let outcome): bytes.encode(3, outcome)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0:
      let server: ServerID = try reader.value()
      self = .send(try reader.value(), to: server)
    case 1: self = .armRetry(try reader.timeout())
    case 2: self = .disarmRetry
    case 3: self = .report(try reader.value())
    case let byte: throw reader.noCase(byte, of: "client effect")
    }
  }
}

extension CallOutcome: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .done(let result):
      bytes.append(0)
      bytes.encode(bytes: result)
    case .refused(let reason):
      bytes.append(1)
      bytes.encode(text: reason)
    case .unknown: bytes.append(2)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .done(try reader.byteString())
    case 1: self = .refused(try reader.text())
    case 2: self = .unknown
    case let byte: throw reader.noCase(byte, of: "call outcome")
    }
  }
}
