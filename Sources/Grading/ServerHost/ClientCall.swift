import Bytes
import Vocabulary
import Wire

/// A call to a process that hosts a service's clients. Like servers, clients are values that are identified by number.
package enum ClientCall: Hashable, Sendable {
  /// Creates a client that knows these servers. The response is an empty `ClientEffects`.
  case make(knowing: ServerSet, ServiceSettings, as: Int)
  /// Delivers an event to a client. The response is a `ClientEffects`.
  case handle(Event, by: Int, as: Int)
  /// Compares two clients. The response is a `Bool`.
  case compare(Int, with: Int)

  /// An input to a client.
  package enum Event: Hashable, Sendable {
    case call([UInt8])
    case response(Response, from: ServerID)
    case retryTimer
  }
}

/// The effects that a client returns for one event. The judge decodes them from untrusted bytes.
package struct ClientEffects: Hashable, Sendable {
  package var list: [ClientEffect] = []
}

extension ClientCall: HostCall {
  package func storingResult(as number: Int) -> ClientCall {
    switch self {
    case .make(let servers, let settings, _): .make(knowing: servers, settings, as: number)
    case .handle(let event, let client, _): .handle(event, by: client, as: number)
    case .compare: self
    }
  }

  package static func summary(of response: [UInt8]) -> String {
    let count = (try? ClientEffects(decoding: response))?.list.count ?? 0
    return "\(count) effect\(count == 1 ? "" : "s")"
  }

  /// The call as a gerund phrase, for failure messages.
  package var description: String {
    switch self {
    case .make: "creating a client"
    case .handle(.call, _, _): "starting a client's call"
    case .handle(.response(let response, let server), _, _): "handling \(server)'s response \(response) in a client"
    case .handle(.retryTimer, _, _): "handling a client's retry timeout"
    case .compare: "comparing two clients"
    }
  }
}

// MARK: Wire format

extension ClientCall {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .make(let servers, let settings, let number):
      bytes.encode(0, servers)
      settings.encode(into: &bytes)
      bytes.encode(size: number)
    case .handle(let event, let client, let number):
      bytes.encode(1, event)
      bytes.encode(size: client)
      bytes.encode(size: number)
    case .compare(let one, let other):
      bytes.append(2)
      bytes.encode(size: one)
      bytes.encode(size: other)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .make(knowing: try reader.value(), try reader.value(), as: try reader.handleNumber())
    case 1: self = .handle(try reader.value(), by: try reader.handleNumber(), as: try reader.handleNumber())
    case 2: self = .compare(try reader.handleNumber(), with: try reader.handleNumber())
    case let byte: throw reader.noCase(byte, of: "call")
    }
  }
}

extension ClientCall.Event: WireValue {
  package func encode(into bytes: inout [UInt8]) {
    switch self {
    case .call(let command):
      bytes.append(0)
      bytes.encode(bytes: command)
    case .response(let response, let server):
      bytes.encode(1, server)
      response.encode(into: &bytes)
    case .retryTimer: bytes.append(2)
    }
  }

  package init(from reader: inout ByteReader) throws(Undecodable) {
    switch try reader.byte() {
    case 0: self = .call(try reader.byteString())
    case 1:
      let server: ServerID = try reader.value()
      self = .response(try reader.value(), from: server)
    case 2: self = .retryTimer
    case let byte: throw reader.noCase(byte, of: "client event")
    }
  }
}

extension ClientEffects: WireValue {
  package func encode(into bytes: inout [UInt8]) { bytes.encode(list: list) }
  package init(from reader: inout ByteReader) throws(Undecodable) { self.init(list: try reader.list()) }
}
