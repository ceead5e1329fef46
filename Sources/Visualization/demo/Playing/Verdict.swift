import Checkers
import Console
import LessonPlaygrounds
import Linearizability

/// The linearizability checker's verdict on a demo's calls.
struct Verdict {
  let isGood: Bool
  let text: String

  /// Checks whether the calls are linearizable. A refused command was not executed, while a command without a response
  /// may have been. If there are no clients, the verdict only states that no rule was violated.
  init(on cluster: any AnyPlayground) {
    guard let history = cluster.store?.history else {
      self.init(isGood: true, text: "no rule was violated")
      return
    }
    self.init(LinearizabilityChecker(KeyValueModel(), bounds: Bounds(steps: 3_000_000)).check(history), history)
  }

  private init(isGood: Bool, text: String) {
    self.isGood = isGood
    self.text = text
  }

  init(_ verdict: LinearizabilityChecker<KeyValueModel>.Verdict, _ history: History<KeyValueModel>) {
    switch verdict {
    case .linearizable:
      isGood = true
      let calls = counted(history.operations.count, "call")
      text = "linearizable: one sequential order of the \(calls) explains every result"
    case .notLinearizable(let found):
      isGood = false
      text = "not linearizable: \(found)\n\n\(found.timeline(last: 16))"
    case .unknown(let reason):
      isGood = false
      text = "could not decide whether the calls are linearizable: \(reason)"
    }
  }
}
