import Checkers
import Console
import LessonPlaygrounds
import Linearizability

/// The verdict of the linearizability checker on all calls.
struct Verdict {
  let isGood: Bool
  let text: String

  /// Decides whether all calls are linearizable. A command that was refused was not executed; one without an answer may
  /// have been. Without clients the verdict is that no event broke a rule.
  init(on cluster: any AnyPlayground) {
    guard let history = cluster.store?.history else {
      self.init(isGood: true, text: "no event broke a rule of Raft")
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
      text = "linearizable: there is an order of all \(calls) that explains every answer"
    case .notLinearizable(let found):
      isGood = false
      text = "not linearizable: \(found)\n\n\(found.timeline(last: 16))"
    case .unknown(let reason):
      isGood = false
      text = "it is unknown whether the calls are linearizable: \(reason)"
    }
  }
}
