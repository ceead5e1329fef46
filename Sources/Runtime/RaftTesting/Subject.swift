import Reads

/// How to show the calls, results and states of the state machine under test.
struct Subject<Machine: ReadableMachine> {
  var call: ([UInt8]) -> String = text
  var result: ([UInt8], _ call: [UInt8]) -> String = { result, _ in text(of: result) }
  /// The user's own value in a state machine, and their part of its snapshot.
  var state: (Machine) -> Any = { $0 }
  var snapshot: (Machine) -> [UInt8] = { $0.serialized }

  /// Whether all properties of two states are equal, including those that snapshots omit.
  func areAlike(_ one: Machine, _ other: Machine) -> Bool { describe(state(one)) == describe(state(other)) }

  /// Shows the properties in which two states differ, or else their snapshots if those differ.
  func differences(_ one: Machine, _ other: Machine, labels: (String, String)) -> Mistake.Evidence {
    let (first, second) = (properties(of: state(one)), properties(of: state(other)))
    let isComparable = !first.isEmpty && first.map(\.name) == second.map(\.name)
    var pairs = [(name: "state", describe(state(one)), describe(state(other)))]
    if isComparable { pairs = zip(first, second).map { ($0.name, $0.value, $1.value) } }
    if areAlike(one, other) { pairs = [("snapshot", text(of: snapshot(one)), text(of: snapshot(other)))] }
    return pairs.filter { $0.1 != $0.2 }.flatMap {
      contrast($1, $2, labels: ("\($0), \(labels.0)", "\($0), \(labels.1)"))
    }
  }

  /// Shows two results of a call.
  func differences(_ one: [UInt8], _ other: [UInt8], of call: [UInt8], labels: (String, String)) -> Mistake.Evidence {
    contrast(result(one, call), result(other, call), labels: ("result, \(labels.0)", "result, \(labels.1)"))
  }
}

/// Shows two texts, shortened to the region of their first difference.
private func contrast(_ one: String, _ other: String, labels: (String, String)) -> Mistake.Evidence {
  let common = zip(one, other).prefix { $0 == $1 }.count { _ in true }
  let start = max(one.count, other.count) <= maxExcerpt ? 0 : max(0, common - maxExcerpt / 3)
  return [(labels.0, excerpt(of: one, from: start)), (labels.1, excerpt(of: other, from: start))]
}

private let maxExcerpt = 150

func excerpt(of text: String, from start: Int = 0) -> String {
  (start > 0 ? "…" : "") + text.dropFirst(start).prefix(maxExcerpt) + (text.count > start + maxExcerpt ? "…" : "")
}

/// Bytes as text if they are printable, and as numbers otherwise.
private func text(of bytes: [UInt8]) -> String {
  bytes.allSatisfy { $0 >= 0x20 } && !bytes.isEmpty
    ? String(validating: bytes, as: UTF8.self) ?? "\(bytes)" : "\(bytes)"
}

/// Describes a value as source code would, with sets and dictionaries sorted, so that equal values look the same.
func describe(_ value: Any, depth: Int = 0) -> String {
  // References can form a cycle.
  guard depth < 12 else { return "…" }
  let mirror = Mirror(reflecting: value)
  let parts = properties(of: value, depth: depth + 1)
  let list = parts.map { $0.name.hasPrefix(".") ? $0.value : "\($0.name): \($0.value)" }.joined(separator: ", ")
  switch mirror.displayStyle {
  case .optional: return parts.first?.value ?? "nil"
  case .collection: return "[\(parts.map(\.value).joined(separator: ", "))]"
  case .set: return "[\(parts.map(\.value).sorted().joined(separator: ", "))]"
  case .dictionary:
    let pairs = mirror.children.map { properties(of: $0.value, depth: depth + 1).map(\.value).joined(separator: ": ") }
    return pairs.isEmpty ? "[:]" : "[\(pairs.sorted().joined(separator: ", "))]"
  case .tuple: return "(\(list))"
  case .enum:
    guard let (name, payload) = parts.first else { return ".\(value)" }
    return payload.hasPrefix("(") ? ".\(name)\(payload)" : ".\(name)(\(payload))"
  default: return parts.isEmpty ? String(reflecting: value) : "\(type(of: value))(\(list))"
  }
}

private func properties(of value: Any, depth: Int = 0) -> [(name: String, value: String)] {
  Mirror(reflecting: value).children.map { ($0.label ?? ".", describe($0.value, depth: depth)) }
}
