import Bytes
import Vocabulary

/// A command for the key-value store.
public enum StoreCommand: Hashable, Sendable {
  /// Reads the value of a key.
  case get(String)
  /// Sets the value of a key.
  case put(String, [UInt8])
  /// Appends to the value of a key, or sets it if the key has no value.
  case append(String, [UInt8])
  /// Removes a key and its value.
  case delete(String)
  /// Sets a key to the second value if its current value equals the first. An expected value of nil means that the key
  /// must have no value.
  case compareAndSwap(String, [UInt8]?, [UInt8])

  /// The maximum size of a key, in UTF-8 bytes.
  public static let maxKeyLength = 1 << 10
  /// The maximum size of a value, in bytes.
  public static let maxValueLength = 1 << 20

  /// The key that the command operates on.
  public var key: String {
    switch self {
    case .get(let key), .put(let key, _), .append(let key, _), .delete(let key), .compareAndSwap(let key, _, _): key
    }
  }

  /// The value that the command stores, or nil if it stores none.
  public var value: [UInt8]? {
    switch self {
    case .get, .delete: nil
    case .put(_, let value), .append(_, let value), .compareAndSwap(_, _, let value): value
    }
  }
}

// Encoding: a one-byte kind, followed by the key and any values, each prefixed with its length.

extension StoreCommand {
  private enum Kind {
    static let get: UInt8 = 1
    static let put: UInt8 = 2
    static let append: UInt8 = 3
    static let delete: UInt8 = 4
    static let swap: UInt8 = 5
    static let create: UInt8 = 6
  }

  private var kind: UInt8 {
    switch self {
    case .get: Kind.get
    case .put: Kind.put
    case .append: Kind.append
    case .delete: Kind.delete
    case .compareAndSwap(_, nil, _): Kind.create
    case .compareAndSwap: Kind.swap
    }
  }

  /// The encoded command.
  public var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(9 + key.utf8.count + (value?.count ?? 0))
    bytes.append(kind)
    bytes.append(string: key.utf8)
    if case .compareAndSwap(_, let expected?, _) = self { bytes.append(string: expected) }
    if let value { bytes.append(string: value) }
    return bytes
  }

  /// Decodes a command.
  ///
  /// - Throws: `Undecodable` if the bytes are malformed or continue past the end of the command.
  public init(_ bytes: [UInt8]) throws(Undecodable) {
    var reader = ByteReader(bytes[...])
    let kind = try reader.byte()
    let key = try reader.text()
    switch kind {
    case Kind.get: self = .get(key)
    case Kind.put: self = .put(key, try reader.string())
    case Kind.append: self = .append(key, try reader.string())
    case Kind.delete: self = .delete(key)
    case Kind.swap: self = .compareAndSwap(key, try reader.string(), try reader.string())
    case Kind.create: self = .compareAndSwap(key, nil, try reader.string())
    default: throw Undecodable("unknown command kind \(kind)")
    }
    guard reader.isAtEnd else { throw Undecodable("unexpected bytes after the end of the command") }
  }
}

extension ByteReader {
  /// Reads length-prefixed bytes.
  mutating func string() throws(Undecodable) -> [UInt8] { try bytes(Int(try number() as UInt32)) }

  /// Reads a length-prefixed UTF-8 string.
  mutating func text() throws(Undecodable) -> String {
    let bytes = try slice(Int(try number() as UInt32))
    guard let text = String(utf8: bytes) else { throw Undecodable("a key is not UTF-8") }
    return text
  }
}

extension [UInt8] {
  /// Appends bytes, prefixed with their length.
  mutating func append(string: some Collection<UInt8>) {
    append(number: UInt32(string.count))
    self += string
  }
}
