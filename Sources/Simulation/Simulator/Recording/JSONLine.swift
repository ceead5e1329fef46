import Vocabulary

/// A builder for a single-line JSON object.
///
/// It writes bytes instead of strings for speed, because the browser playground records several lines for every event.
struct JSONLine {
  /// The subject of a line.
  enum Actor: Hashable {
    case server(ServerID)
    case client(ClientID)
  }

  private var bytes: [UInt8] = []
  /// The server or client that the line is about, or nil if it is about the network or the whole run.
  let actor: Actor?

  /// Starts a line about a server.
  init(_ kind: StaticString, by server: ServerID) { self.init(kind, actor: .server(server)) }

  /// Starts a line about a client.
  init(_ kind: StaticString, by client: ClientID) { self.init(kind, actor: .client(client)) }

  /// Starts a line about the network or the whole run.
  init(_ kind: StaticString) { self.init(kind, actor: nil) }

  private init(_ kind: StaticString, actor: Actor?) {
    self.actor = actor
    bytes.reserveCapacity(200)
    bytes.append(UInt8(ascii: "{"))
    key("is")
    quote(kind)
  }

  /// Completes the line and returns its bytes. The `by` field is omitted if the actor equals `last`.
  consuming func finished(after last: Actor? = nil) -> [UInt8] {
    if let actor, actor != last {
      key("by")
      name(actor)
    }
    bytes.append(UInt8(ascii: "}"))
    bytes.append(UInt8(ascii: "\n"))
    return bytes
  }

  // MARK: Members of the object

  consuming func with(_ name: StaticString, _ value: String) -> JSONLine {
    key(name)
    string(value)
    return self
  }

  consuming func with(_ name: StaticString, _ value: some BinaryInteger) -> JSONLine {
    key(name)
    number(value)
    return self
  }

  consuming func with(_ name: StaticString, _ value: Bool) -> JSONLine {
    key(name)
    bytes += (value ? "true" : "false").utf8
    return self
  }

  /// Adds a member whose value is an array of arrays of strings.
  consuming func with(_ name: StaticString, _ rows: [[String]]) -> JSONLine {
    with(name) { line in
      for row in rows { line.list { for text in row { $0.string(text) } } }
    }
  }

  /// Adds a member whose value is a server's name, or null.
  consuming func with(_ name: StaticString, _ server: ServerID?) -> JSONLine {
    key(name)
    if let server { self.name(.server(server)) } else { bytes += "null".utf8 }
    return self
  }

  /// Adds a member whose value is a client's name.
  consuming func with(_ name: StaticString, _ client: ClientID) -> JSONLine {
    key(name)
    self.name(.client(client))
    return self
  }

  /// Adds a member whose value is an array. `write` adds the elements.
  consuming func with(_ name: StaticString, _ write: (inout JSONLine) -> Void) -> JSONLine {
    key(name)
    list(write)
    return self
  }

  /// Adds the members `kind`, `fields`, `label` and `refusal`, as far as they are not empty.
  consuming func with(_ data: RecordData?) -> JSONLine {
    guard let data else { return self }
    var line = with("kind", data.kind)
    if !data.fields.isEmpty {
      line.key("fields")
      line.object(data.fields)
    }
    if !data.label.isEmpty { line = line.with("label", data.label) }
    return data.isRefusal ? line.with("refusal", true) : line
  }

  // MARK: Values

  /// Adds an object.
  mutating func object(_ fields: [RecordData.Field]) {
    separate()
    bytes.append(UInt8(ascii: "{"))
    for field in fields {
      string(field.name)
      bytes.append(UInt8(ascii: ":"))
      switch field.value {
      case .number(let value): number(value)
      case .text(let text): string(text)
      case .flag(let flag): bytes += (flag ? "true" : "false").utf8
      case .servers(let servers): list { $0.names(of: servers) }
      }
    }
    bytes.append(UInt8(ascii: "}"))
  }

  /// Adds the name of each server.
  mutating func names(of servers: ServerSet) {
    for id in servers { name(.server(id)) }
  }

  /// Adds an array. `write` adds the elements.
  mutating func list(_ write: (inout JSONLine) -> Void) {
    separate()
    bytes.append(UInt8(ascii: "["))
    write(&self)
    bytes.append(UInt8(ascii: "]"))
  }

  /// Adds a number. Recordings contain no negative numbers.
  mutating func number(_ number: some BinaryInteger) {
    separate()
    digits(of: UInt64(clamping: number))
  }

  /// Adds the name of a server or client, such as `S1` or `C1`.
  mutating func name(_ actor: Actor) {
    separate()
    bytes.append(UInt8(ascii: "\""))
    switch actor {
    case .server(let id):
      bytes.append(UInt8(ascii: "S"))
      digits(of: UInt64(id.number))
    case .client(let id):
      bytes.append(UInt8(ascii: "C"))
      digits(of: UInt64(id.number))
    }
    bytes.append(UInt8(ascii: "\""))
  }

  /// Adds a string. It also escapes `<`, so that the JSON can be embedded in HTML.
  mutating func string(_ value: String) {
    separate()
    bytes.append(UInt8(ascii: "\""))
    var value = value
    value.withUTF8 { text in
      // Most strings need no escaping.
      if text.contains(where: Self.isSpecial) { escape(text) } else { bytes.append(contentsOf: text) }
    }
    bytes.append(UInt8(ascii: "\""))
  }

  private static func isSpecial(_ byte: UInt8) -> Bool {
    byte < 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") || byte == UInt8(ascii: "<")
  }

  private mutating func escape(_ text: UnsafeBufferPointer<UInt8>) {
    for byte in text {
      if Self.isSpecial(byte) {
        bytes += (byte < 0x10 ? "\\u000" : "\\u00").utf8
        bytes += String(byte, radix: 16).utf8
      } else {
        bytes.append(byte)
      }
    }
  }

  private mutating func digits(of number: UInt64) {
    let start = bytes.count
    var rest = number
    repeat {
      bytes.append(UInt8(ascii: "0") + UInt8(truncatingIfNeeded: rest % 10))
      rest /= 10
    } while rest > 0
    var first = start
    var last = bytes.count - 1
    while first < last {
      bytes.swapAt(first, last)
      first += 1
      last -= 1
    }
  }

  private mutating func key(_ name: StaticString) {
    separate()
    quote(name)
    bytes.append(UInt8(ascii: ":"))
  }

  private mutating func quote(_ name: StaticString) {
    bytes.append(UInt8(ascii: "\""))
    name.withUTF8Buffer { bytes.append(contentsOf: $0) }
    bytes.append(UInt8(ascii: "\""))
  }

  /// Adds a comma unless the value is the first in its object or array, or follows a key.
  private mutating func separate() {
    switch bytes.last {
    case UInt8(ascii: "{"), UInt8(ascii: "["), UInt8(ascii: ":"): break
    default: bytes.append(UInt8(ascii: ","))
    }
  }
}
