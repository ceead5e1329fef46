import Checkers
import Console
import LessonPlaygrounds
import Linearizability

/// The linearizability checker's verdict on a demo's calls.
struct Verdict {
  let passed: Bool
  let text: String

  /// Checks whether the calls are linearizable. A refused command was not executed, while a command without a response
  /// may have been. If there are no clients, the verdict only states that no rule was violated.
  init(on cluster: any AnyPlayground) {
    guard let history = cluster.store?.history else {
      self.init(passed: true, text: "no rule was violated")
      return
    }
    self.init(LinearizabilityChecker(KeyValueModel(), bounds: Bounds(steps: 3_000_000)).check(history), history)
  }

  private init(passed: Bool, text: String) {
    self.passed = passed
    self.text = text
  }

  init(_ verdict: LinearizabilityChecker<KeyValueModel>.Verdict, _ history: History<KeyValueModel>) {
    switch verdict {
    case .linearizable:
      passed = true
      let calls = counted(history.operations.count, "call")
      text = "linearizable: one sequential order of the \(calls) explains every result"
    case .notLinearizable(let counterexample):
      passed = false
      text = "not linearizable: \(counterexample)\n\n\(counterexample.timeline(last: 16))"
    case .unknown(let reason):
      passed = false
      text = "could not decide whether the calls are linearizable: \(reason)"
    }
  }
}
