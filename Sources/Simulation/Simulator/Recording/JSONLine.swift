import Vocabulary

/// A JSON object on a line of its own, written from left to right.
///
/// It is made of bytes, not of strings: a page plays a hundred thousand events a second, each with several lines.
struct JSONLine {
  /// Who a line is about.
  enum Actor: Hashable {
    case server(ServerID)
    case client(ClientID)
  }

  private var bytes: [UInt8] = []
  /// The server or the client that the line is about, or nil if it is about the network, or the whole run.
  let actor: Actor?

  /// A line about something that a server did, or that happened to it.
  init(_ kind: StaticString, by server: ServerID) { self.init(kind, actor: .server(server)) }

  /// A line about something that a client did, or that happened to it.
  init(_ kind: StaticString, by client: ClientID) { self.init(kind, actor: .client(client)) }

  /// A line about the network, or the whole run.
  init(_ kind: StaticString) { self.init(kind, actor: nil) }

  private init(_ kind: StaticString, actor: Actor?) {
    self.actor = actor
    bytes.reserveCapacity(200)
    bytes.append(UInt8(ascii: "{"))
    key("is")
    quote(kind)
  }

  /// The line as it stands in a file, after a line about this server or client: the same one is not named again.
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

  consuming func with(_ name: StaticString, _ words: String) -> JSONLine {
    key(name)
    string(words)
    return self
  }

  consuming func with(_ name: StaticString, _ value: some BinaryInteger) -> JSONLine {
    key(name)
    number(value)
    return self
  }

  /// The name of a server, or null.
  consuming func with(_ name: StaticString, _ server: ServerID?) -> JSONLine {
    key(name)
    if let server { self.name(.server(server)) } else { bytes += "null".utf8 }
    return self
  }

  /// The name of a client.
  consuming func with(_ name: StaticString, _ client: ClientID) -> JSONLine {
    key(name)
    self.name(.client(client))
    return self
  }

  /// A list, whose values `write` adds.
  consuming func with(_ name: StaticString, _ write: (inout JSONLine) -> Void) -> JSONLine {
    key(name)
    list(write)
    return self
  }

  // MARK: Values

  /// Adds a list, whose values `write` adds.
  mutating func list(_ write: (inout JSONLine) -> Void) {
    separate()
    bytes.append(UInt8(ascii: "["))
    write(&self)
    bytes.append(UInt8(ascii: "]"))
  }

  /// Adds a number. None in a recording is negative.
  mutating func number(_ number: some BinaryInteger) {
    separate()
    digits(of: UInt64(clamping: number))
  }

  /// Adds the name of a server or a client, `S1` or `C1`.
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

  /// Adds words. No `<` is left in them, so that they can stand in a page.
  mutating func string(_ words: String) {
    separate()
    bytes.append(UInt8(ascii: "\""))
    var words = words
    words.withUTF8 { text in
      // Few words need it.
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
    var (first, last) = (start, bytes.count - 1)
    while first < last {
      bytes.swapAt(first, last)
      (first, last) = (first + 1, last - 1)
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

  /// Adds a comma, unless the value is the first one here.
  private mutating func separate() {
    switch bytes.last {
    case UInt8(ascii: "{"), UInt8(ascii: "["), UInt8(ascii: ":"): break
    default: bytes.append(UInt8(ascii: ","))
    }
  }
}
