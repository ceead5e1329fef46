import LessonPlaygrounds
import Linearizability
import Simulator
import Vocabulary

// Commands and results of the store in words.

extension KeyValueModel.Input {
  /// The command in a few words.
  var words: String {
    switch self {
    case .get(let key): "get \(key)"
    case .put(let key, let value): "put \(key) \(quoted(value))"
    case .append(let key, let value): "append \(key) \(quoted(value))"
    case .delete(let key): "delete \(key)"
    case .compareAndSwap(let key, let old, let new):
      "swap \(key) \(old.map(quoted) ?? "nothing") for \(quoted(new))"
    }
  }
}

extension KeyValueModel.Output {
  /// The result in a few words.
  var words: String {
    switch self {
    case .value(let value): value.map(quoted) ?? "nothing"
    case .done: "done"
    case .swapped(let isDone): isDone ? "swapped" : "not swapped"
    }
  }
}

extension AnyPlayground {
  /// The command of a call in a few words.
  func request(of call: Call) -> String { store?.input(of: call).words ?? "no command" }

  /// The outcome of a call in a few words.
  func answer(to call: Call) -> String {
    switch call.outcome {
    case .done: store?.output(of: call)?.words ?? "no result"
    case .refused: "refused"
    case .unknown: "unknown"
    case nil: "no response yet"
    }
  }
}

extension Call {
  /// How long the call took, or has taken until now.
  func time(until now: Instant) -> Duration { (end ?? now).duration(since: start) }
}

/// A value in quotation marks; of a long one the end, to which appends add.
private func quoted(_ text: String) -> String {
  "\"" + (text.count > 12 ? ".." + text.suffix(10) : text) + "\""
}
