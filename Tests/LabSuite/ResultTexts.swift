import Vocabulary

/// The result of a call that returns nothing.
struct NoResult: Hashable {}

/// Describes the results of one call in an `ExhaustiveCheck`. The texts are cached, because reflection is slow.
final class ResultTexts<Result: Hashable> {
  private struct Key: Hashable {
    let result: Result
    let effects: [Effect]
  }

  private var texts: [Key: String] = [:]

  subscript(result: Result, effects: [Effect]) -> String {
    let key = Key(result: result, effects: effects)
    if let text = texts[key] { return text }
    // Only the effects on the state machine have a required order.
    let orderedEffects = effects.filter(\.isOrdered).map(describe)
    let otherEffects = effects.filter { !$0.isOrdered }.map(describe).sorted()
    let parts = (result is NoResult ? [] : [describe(result)]) + orderedEffects + otherEffects
    let text = parts.isEmpty ? "no effects" : parts.joined(separator: " and ")
    texts[key] = text
    return text
  }
}

extension Effect {
  fileprivate var isOrdered: Bool {
    switch self {
    case .apply, .restore: true
    default: false
    }
  }
}

/// Like `String(describing:)`, but without module names, and with the fields that a message's description omits.
private func describe(_ value: Any) -> String {
  let mirror = Mirror(reflecting: value)
  let fields = mirror.children.lazy.map { field in
    // The unlabeled elements of a tuple are named ".0", ".1" and so on.
    guard let label = field.label, !label.hasPrefix(".") else { return describe(field.value) }
    return "\(label): \(describe(field.value))"
  }
  switch (mirror.displayStyle, mirror.children.first) {
  case (.optional, let wrapped): return wrapped.map { describe($0.value) } ?? "nil"
  case (.collection, _): return "[\(fields.joined(separator: ", "))]"
  case _ where value is any CustomStringConvertible && !(value is Message || value is AppendEntries):
    return "\(value)"
  case (.enum, let payload?):
    let text = describe(payload.value)
    return (payload.label ?? "") + (text.hasPrefix("(") ? text : "(\(text))")
  case (.struct, _), (.tuple, _): return "(\(fields.joined(separator: ", ")))"
  default: return "\(value)"
  }
}
