import LessonPlaygrounds
import Linearizability
import Simulator
import Vocabulary

// Short descriptions of the store's commands and results.

extension KeyValueModel.Input {
  /// The command in a few words.
  var summary: String {
    switch self {
    case .get(let key): "get \(key)"
    case .put(let key, let value): "put \(key) \(quoted(value))"
    case .append(let key, let value): "append \(key) \(quoted(value))"
    case .delete(let key): "delete \(key)"
    case .compareAndSwap(let key, let old, let new):
      "swap \(key) \(old.map(quoted) ?? "nil") for \(quoted(new))"
    }
  }
}

extension KeyValueModel.Output {
  /// The result in a few words.
  var summary: String {
    switch self {
    case .value(let value): value.map(quoted) ?? "nil"
    case .done: "done"
    case .swapped(let isDone): isDone ? "swapped" : "not swapped"
    }
  }
}

extension AnyPlayground {
  /// The command of a call in a few words.
  func commandSummary(of call: Call) -> String { store?.input(of: call).summary ?? "no command" }

  /// The outcome of a call in a few words.
  func outcomeSummary(of call: Call) -> String {
    switch call.outcome {
    case .done: store?.output(of: call)?.summary ?? "no result"
    case .refused: "refused"
    case .unknown: "unknown"
    case nil: "no response yet"
    }
  }
}

extension Call {
  /// The duration of the call, or the time elapsed if it is still pending.
  func elapsed(until now: Instant) -> Duration { (end ?? now).duration(since: start) }
}

/// Quotes a value. Of a long value only the end is shown, because that is where appends change it.
private func quoted(_ text: String) -> String {
  "\"" + (text.count > 12 ? ".." + text.suffix(10) : text) + "\""
}
