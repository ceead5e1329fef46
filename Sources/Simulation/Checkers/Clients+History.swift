import Linearizability
import Simulator
import Vocabulary

/// The linearizability check of the clients' calls. `CheckedCluster` documents both methods.
extension Clients {
  package func history<Model: SequentialModel>(
    including isIncluded: (Call) -> Bool, input: ([UInt8]) -> Model.Input, output: ([UInt8]) -> Model.Output
  ) -> History<Model> {
    var history = History<Model>()
    var operations: [Int: Int] = [:]
    for moment in moments(including: isIncluded) {
      switch moment {
      case .began(let index):
        operations[index] = history.call(input(calls[index].command), by: calls[index].client.number)
      case .ended(let index):
        guard let operation = operations[index] else { continue }
        switch calls[index].outcome {
        case .done(let result): history.finish(operation, with: output(result))
        case .refused: history.withdraw(operation)
        case .unknown, nil: break
        }
      }
    }
    return history
  }

  package func expectLinearizable<Model: SequentialModel>(
    _ history: History<Model>, _ model: Model, including isIncluded: (Call) -> Bool, bounds: Bounds
  ) throws(Violation) {
    switch LinearizabilityChecker(model, bounds: bounds).check(history) {
    case .linearizable: break
    case .unknown(let reason):
      throw Violation(
        .progress(.coverage), "The checker could not decide whether the calls are linearizable: \(reason).",
        advice: "Calls without a result make the check expensive. Find out why so many calls get no response.")
    case .notLinearizable(let counterexample):
      var note = ""
      if let lenient = history.withoutWithdrawals,
        case .linearizable = LinearizabilityChecker(model, bounds: bounds).check(lenient)
      {
        note = " A call that was reported as refused would explain it."
      }
      var violation = Violation(
        .safety(.linearizability), counterexample.narration + note,
        drawing: counterexample.timeline(last: 16), at: end(of: counterexample, including: isIncluded))
      violation.client = ClientID(counterexample.operations[counterexample.responding].client)
      violation.calls = counterexample.bars(last: 4).map { bar in
        TimelineCall(
          client: bar.operation.client, text: bar.text, span: bar.span,
          isPending: bar.operation.response == nil, isInConflict: bar.isInConflict)
      }
      throw violation
    }
  }

  /// Returns when the offending call ended. The history's logical clock ticks when a call begins or returns a result.
  private func end<Model: SequentialModel>(
    of counterexample: Counterexample<Model>, including isIncluded: (Call) -> Bool
  )
    -> Instant?
  {
    let ticks = moments(including: isIncluded).filter { moment in
      guard case .ended(let index) = moment else { return true }
      guard case .done = calls[index].outcome else { return false }
      return true
    }
    guard case .ended(let index)? = ticks.dropFirst(counterexample.moment).first else { return nil }
    return calls[index].end
  }

  private func moments(including isIncluded: (Call) -> Bool) -> [CallMoment] {
    moments.filter { moment in
      switch moment {
      case .began(let index), .ended(let index): isIncluded(calls[index])
      }
    }
  }
}
