import Linearizability
import Simulator
import TestTraits
import Testing

/// Look-ahead prunes the search with two methods of a model. If `canReach` is false, no sequence of operations leads to
/// that output unless one of them `enables` it. By induction, it is enough to check this for one operation.
@Suite("Linearizability: look-ahead", .deadline)
struct LookaheadTests {
  /// Checks that an unreachable output is impossible in `state`, and stays unreachable after an operation that does not
  /// enable it. Returns false if the output is reachable, so that there is nothing to check.
  private func checkCanReach<Model: SequentialModel>(
    _ model: Model, from state: Model.State, _ input: Model.Input, _ output: Model.Output,
    applying operation: Model.Input
  ) -> Bool {
    guard !model.canReach(output, of: input, from: state) else { return false }
    #expect(
      model.state(after: input, answering: output, in: state) == nil,
      "\(input) returns \(output) in \(state), although canReach is false")
    if !model.enables(operation, output, of: input), let next = model.state(after: operation, answering: nil, in: state)
    {
      #expect(
        !model.canReach(output, of: input, from: next),
        "\(operation) makes \(output) reachable for \(input), although enables is false")
    }
    return true
  }

  /// Checks that after an enabling operation changes two states, they agree on whether the output is possible, even
  /// after the `later` operations. Returns false if the operation does not enable the output or leaves a state
  /// unchanged.
  private func checkEnables<Model: SequentialModel>(
    _ model: Model, from states: (Model.State, Model.State), _ input: Model.Input, _ output: Model.Output,
    applying operation: Model.Input, then later: [Model.Input]
  ) -> Bool {
    guard model.enables(operation, output, of: input),
      var first = model.state(after: operation, answering: nil, in: states.0), first != states.0,
      var second = model.state(after: operation, answering: nil, in: states.1), second != states.1
    else { return false }
    for next in later {
      first = model.state(after: next, answering: nil, in: first) ?? first
      second = model.state(after: next, answering: nil, in: second) ?? second
    }
    let isPossible = [first, second].map { model.state(after: input, answering: output, in: $0) != nil }
    #expect(
      isPossible[0] == isPossible[1], "\(states) disagree on \(input) → \(output) after \(operation) and \(later)")
    return true
  }

  @Test("the key-value model's look-ahead is sound, even for strings that differ only in Unicode normalization")
  func keyValue() {
    let model = KeyValueModel()
    let texts = ["", "a", "b", "ab", "e", "é", "e\u{301}", "\u{301}", "ée"].map { KeyValueModel.text(of: $0.utf8) }
    var random = Random(seed: 1)
    func randomText() -> String { random.element(of: texts) ?? "" }
    func randomInput() -> KeyValueModel.Input {
      let key = random.chance(0.8) ? "x" : "y"
      return switch random.below(5) {
      case 0: .get(key)
      case 1: .put(key, randomText())
      case 2: .append(key, randomText())
      case 3: .delete(key)
      default: .compareAndSwap(key, random.chance(0.3) ? nil : randomText(), randomText())
      }
    }
    func randomState() -> KeyValueModel.State {
      (0..<random.below(4)).reduce(model.initial) { state, _ in
        model.state(after: randomInput(), answering: nil, in: state) ?? state
      }
    }

    var canReachChecks = 0
    var enablesChecks = 0
    for _ in 0..<20_000 {
      let outputs: [KeyValueModel.Output] = [.value(random.chance(0.2) ? nil : randomText()), .swapped(true)]
      for output in outputs {
        let read = randomInput()
        let operation = randomInput()
        if checkCanReach(model, from: randomState(), read, output, applying: operation) { canReachChecks += 1 }
        let later = (0..<random.below(3)).map { _ in randomInput() }
        if model.usesLookahead(read, output) {
          if checkEnables(model, from: (randomState(), randomState()), read, output, applying: operation, then: later) {
            enablesChecks += 1
          }
        }
      }
    }
    #expect(canReachChecks > 1000)
    #expect(enablesChecks > 300)
  }

  @Test("the register model's look-ahead is sound")
  func register() {
    let model = RegisterModel()
    let inputs = [RegisterModel.Input.read, .write(1), .write(2), .compareAndSwap(1, 2), .compareAndSwap(2, 1)]
    let outputs: [RegisterModel.Output] = [.number(nil), .number(1), .number(2), .done, .failed]
    var canReachChecks = 0
    var enablesChecks = 0
    for state in [nil, 1, 2] {
      for input in inputs {
        for output in outputs {
          for operation in inputs {
            if checkCanReach(model, from: state, input, output, applying: operation) { canReachChecks += 1 }
            for other in [nil, 1, 2] where model.usesLookahead(input, output) {
              let later = [RegisterModel.Input.compareAndSwap(1, 2)]
              if checkEnables(model, from: (state, other), input, output, applying: operation, then: later) {
                enablesChecks += 1
              }
            }
          }
        }
      }
    }
    #expect(canReachChecks > 40)
    #expect(enablesChecks > 10)
  }
}

extension SequentialModel {
  /// Whether look-ahead applies to this output, which it does unless the operation enables the output itself.
  fileprivate func usesLookahead(_ input: Input, _ output: Output) -> Bool { !enables(input, output, of: input) }
}
