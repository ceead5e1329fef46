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
  /// Sets the value of a key to the second value if it equals the first one. Nil stands for no value.
  case compareAndSwap(String, [UInt8]?, [UInt8])

  /// The maximum size of a key, in bytes of UTF-8.
  public static let longestKey = 1 << 10
  /// The maximum size of a value, in bytes.
  public static let longestValue = 1 << 20

  /// The key that the command is for.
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

// A command as bytes: one byte for its kind, then the key and the values, each after its length.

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

  /// The command as bytes.
  public var bytes: [UInt8] {
    var bytes: [UInt8] = []
    bytes.reserveCapacity(9 + key.utf8.count + (value?.count ?? 0))
    bytes.append(kind)
    bytes.append(string: key.utf8)
    if case .compareAndSwap(_, let expected?, _) = self { bytes.append(string: expected) }
    if let value { bytes.append(string: value) }
    return bytes
  }

  /// Reads a command, which must take all of the bytes.
  ///
  /// - Throws: what is wrong with the bytes.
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
    default: throw Undecodable("no command has the kind \(kind)")
    }
    guard reader.isAtEnd else { throw Undecodable("bytes follow the end of the command") }
  }
}

extension ByteReader {
  /// Bytes after their length.
  mutating func string() throws(Undecodable) -> [UInt8] { try bytes(Int(try number() as UInt32)) }

  /// A text after its length.
  mutating func text() throws(Undecodable) -> String {
    let bytes = try slice(Int(try number() as UInt32))
    guard let text = String(utf8: bytes) else { throw Undecodable("a key is not UTF-8") }
    return text
  }
}

extension [UInt8] {
  /// Appends bytes after their length.
  mutating func append(string: some Collection<UInt8>) {
    append(number: UInt32(string.count))
    self += string
  }
}
