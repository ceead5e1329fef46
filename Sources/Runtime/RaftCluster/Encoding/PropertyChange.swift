import Foundation

/// A number, string or Boolean that has different values in two snapshots in JSON.
struct PropertyChange: Hashable, Sendable {
  /// The keys that lead to the value, separated by dots.
  let path: String
  let before: String
  let after: String

  /// Larger snapshots are not compared, because the comparison runs on the event loop.
  private static let maxSnapshotSize = 64 << 10

  /// Compares the properties that both snapshots have, in the order of their keys. It skips arrays, which may be sets
  /// in hash order, and finds nothing in other formats.
  static func all(from before: [UInt8], to after: [UInt8]) -> [PropertyChange] {
    guard before != after, max(before.count, after.count) <= maxSnapshotSize,
      let old = try? JSONDecoder().decode(Value.self, from: Data(before)),
      let new = try? JSONDecoder().decode(Value.self, from: Data(after))
    else { return [] }
    return all(from: old, to: new, at: [])
  }

  private static func all(from before: Value?, to after: Value?, at path: [String]) -> [PropertyChange] {
    switch (before, after) {
    case (.object(let old), .object(let new)):
      old.keys.sorted().flatMap { all(from: old[$0], to: new[$0], at: path + [$0]) }
    case (.scalar(let old), .scalar(let new)) where old != new:
      [PropertyChange(path: path.joined(separator: "."), before: old, after: new)]
    default: []
    }
  }

  private enum Value: Decodable {
    case object([String: Value])
    case scalar(String)
    case other

    init(from decoder: any Decoder) {
      if let properties = try? [String: Value](from: decoder) {
        self = .object(properties)
      } else if let text = try? String(from: decoder) {
        self = .scalar(text.debugDescription)
      } else if let integer = try? Int128(from: decoder) {
        self = .scalar("\(integer)")
      } else if let number = try? Double(from: decoder) {
        self = .scalar("\(number)")
      } else {
        self = (try? Bool(from: decoder)).map { .scalar("\($0)") } ?? .other
      }
    }
  }
}
