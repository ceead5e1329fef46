import KeyValue
import ShardProtocol

// ShardProtocol treats lesson 6's commands and results as bytes. This file connects the two.

extension StoreCommand {
  /// The shard of the command's key.
  public var shard: Int { ShardMap.shard(of: key) }

  /// Returns the request that carries this command. A get changes nothing, so it omits the call.
  public func request(as call: CallID) -> ShardRequest {
    if case .get = self { .get(shard: shard, command: bytes) } else { .write(shard: shard, command: bytes, call) }
  }

  /// Decodes a command. Returns nil if it is malformed, or if its key or value is too long.
  public init?(validating bytes: [UInt8]) {
    guard Store().validationError(for: bytes) == nil else { return nil }
    try? self.init(bytes)
  }

  /// Decodes the command in a get or a write. Returns nil unless it is valid and fits the request's kind and shard.
  public init?(in request: ShardRequest) {
    switch request {
    case .get(let shard, let bytes):
      self.init(validating: bytes)
      guard case .get = self, shard == self.shard else { return nil }
    case .write(let shard, let bytes, _):
      self.init(validating: bytes)
      guard self != .get(key), shard == self.shard else { return nil }
    default: return nil
    }
  }

  /// Describes an encoded command, for `ShardWording`.
  public static func describe(_ bytes: [UInt8]) -> String {
    func text(_ value: [UInt8]) -> String {
      value.count <= 20 ? "\"\(String(decoding: value, as: UTF8.self))\"" : "(\(value.count) bytes)"
    }
    return switch try? StoreCommand(bytes) {
    case .get(let key)?: "get \(key)"
    case .put(let key, let value)?: "put \(key) \(text(value))"
    case .append(let key, let value)?: "append \(key) \(text(value))"
    case .delete(let key)?: "delete \(key)"
    case .compareAndSwap(let key, let old, let new)?: "swap \(key) \(old.map(text) ?? "nothing") for \(text(new))"
    case nil: "a malformed command"
    }
  }
}

extension StoreResult {
  /// Describes an encoded result, for `ShardWording`.
  public static func describe(_ bytes: [UInt8]) -> String {
    guard let result = try? StoreResult(bytes) else { return "a malformed result" }
    guard case .value(let value?) = result else { return result.description }
    return value.count <= 40 ? "the value \"\(String(decoding: value, as: UTF8.self))\"" : "\(value.count) bytes"
  }
}
