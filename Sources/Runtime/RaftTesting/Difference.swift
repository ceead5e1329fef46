import Foundation

/// A place in which two values differ, found by reflection.
struct Difference {
  /// The properties and keys that lead there, such as `leases["a"].owner`.
  let path: String
  let values: (String, String)

  /// Compares two values by property and key. It descends into a part only if that is too long to show whole.
  static func all(between one: Any?, _ other: Any?, at path: String = "", depth: Int = 0) -> [Difference] {
    let values = (one.map { describe($0) } ?? "absent", other.map { describe($0) } ?? "absent")
    guard values.0 != values.1 else { return [] }
    let whole = [Difference(path: path.isEmpty ? "state" : path, values: values)]
    guard let one, let other, depth < maxDepth, path.isEmpty || max(values.0.count, values.1.count) > maxExcerptLength
    else {
      return whole
    }
    let first = namedParts(of: one)
    let second = namedParts(of: other)
    let inner = Set(first.keys).union(second.keys).sorted().flatMap { name in
      let step = name.hasPrefix("[") || path.isEmpty ? name : ".\(name)"
      return all(between: first[name], second[name], at: path + step, depth: depth + references(in: one))
    }
    return inner.isEmpty ? whole : inner
  }

  private static func namedParts(of value: Any) -> [String: Any] {
    let pairs = parts(of: value).compactMap { part in part.name.map { ($0, part.value) } }
    return Dictionary(pairs) { first, _ in first }
  }

  /// Both values, shortened to the region of their first difference.
  func evidence(_ labels: (String, String)) -> CheckFailure.Evidence {
    let common = zip(values.0, values.1).prefix { $0 == $1 }.count
    let start = max(values.0.count, values.1.count) <= maxExcerptLength ? 0 : max(0, common - maxExcerptLength / 3)
    return [(labels.0, values.0), (labels.1, values.1)].map { ("\(path), \($0)", excerpt(of: $1, from: start)) }
  }
}

private let maxExcerptLength = 120
/// The maximum number of references to follow, because they can form a cycle.
private let maxDepth = 6

private func references(in value: Any) -> Int { type(of: value) is AnyClass ? 1 : 0 }

func excerpt(of text: String, from start: Int = 0) -> String {
  (start > 0 ? "…" : "") + text.dropFirst(start).prefix(maxExcerptLength)
    + (text.count > start + maxExcerptLength ? "…" : "")
}

/// Describes a value as source code would, with sets and dictionaries sorted, so that equal values look the same.
func describe(_ value: Any, depth: Int = 0) -> String {
  guard depth < maxDepth else { return "…" }
  let parts = parts(of: value).map { (name: $0.name, text: describe($0.value, depth: depth + references(in: value))) }
  let list = parts.map { [$0.name, $0.text].compactMap(\.self).joined(separator: ": ") }.joined(separator: ", ")
  switch Mirror(reflecting: value).displayStyle {
  case .optional: return parts.first?.text ?? "nil"
  case .collection: return "[\(list)]"
  case .set: return "[\(parts.map(\.text).sorted().joined(separator: ", "))]"
  case .dictionary:
    let pairs = parts.map { "\(($0.name ?? "").dropFirst().dropLast()): \($0.text)" }
    return pairs.isEmpty ? "[:]" : "[\(pairs.sorted().joined(separator: ", "))]"
  case .tuple: return "(\(list))"
  case .enum:
    guard case (let name?, let payload)? = parts.first else { return ".\(value)" }
    return payload.hasPrefix("(") ? ".\(name)\(payload)" : ".\(name)(\(payload))"
  default:
    if let data = value as? Data { return "Data(\(Array(data)))" }
    return parts.isEmpty ? String(reflecting: value) : "\(type(of: value))(\(list))"
  }
}

/// A value's properties, its elements without names, or its dictionary entries with names such as `["a"]`.
private func parts(of value: Any) -> [(name: String?, value: Any)] {
  // Their properties would show the implementation instead of the value.
  guard ![Data.self, Decimal.self, URL.self].contains(where: { $0 == type(of: value) }) else { return [] }
  let mirror = Mirror(reflecting: value)
  return mirror.children.map { label, child in
    guard mirror.displayStyle != .dictionary else {
      let entry = Mirror(reflecting: child).children.map(\.value)
      return ("[\(describe(entry[0]))]", entry[1])
    }
    return (label?.hasPrefix(".") == true ? nil : label?.replacing("$__lazy_storage_$_", with: ""), child)
  }
}
