import Linearizability
import Simulator
import TestTraits
import Testing

/// A model that answers `canReach` with `false` makes a promise about every sequence of operations. By induction it is
/// enough that the promise holds for one operation.
@Suite("Linearizability: look-ahead", .deadline)
struct LookaheadTests {
  /// Checks the promise for one state, one answer and one operation. True if `canReach` is false.
  private func check<Model: SequentialModel>(
    _ model: Model, from state: Model.State, _ input: Model.Input, _ output: Model.Output, over operation: Model.Input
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

  /// Checks that an operation that enables an answer and changes two states makes them alike, as far as operations that
  /// follow lead to the answer. True if it does so.
  private func check<Model: SequentialModel>(
    _ model: Model, from states: (Model.State, Model.State), _ input: Model.Input, _ output: Model.Output,
    over operation: Model.Input, _ later: [Model.Input]
  ) -> Bool {
    guard model.enables(operation, output, of: input),
      var first = model.state(after: operation, answering: nil, in: states.0), first != states.0,
      var second = model.state(after: operation, answering: nil, in: states.1), second != states.1
    else { return false }
    for next in later {
      first = model.state(after: next, answering: nil, in: first) ?? first
      second = model.state(after: next, answering: nil, in: second) ?? second
    }
    let answers = [first, second].map { model.state(after: input, answering: output, in: $0) != nil }
    #expect(answers[0] == answers[1], "\(states) disagree on \(input) → \(output) after \(operation) and \(later)")
    return true
  }

  @Test("the key-value model's look-ahead is sound, even for strings that differ only in Unicode normalization")
  func keyValue() {
    let model = KeyValueModel()
    let texts = ["", "a", "b", "ab", "e", "é", "e\u{301}", "\u{301}", "ée"].map { KeyValueModel.text(of: $0.utf8) }
    var random = Random(seed: 1)
    func text() -> String { random.element(of: texts) ?? "" }
    func input() -> KeyValueModel.Input {
      let key = random.chance(0.8) ? "x" : "y"
      return switch random.below(5) {
      case 0: .get(key)
      case 1: .put(key, text())
      case 2: .append(key, text())
      case 3: .delete(key)
      default: .compareAndSwap(key, random.chance(0.3) ? nil : text(), text())
      }
    }
    func state() -> KeyValueModel.State {
      (0..<random.below(4)).reduce(model.initial) { state, _ in
        model.state(after: input(), answering: nil, in: state) ?? state
      }
    }
    var (promises, changes) = (0, 0)
    for _ in 0..<20_000 {
      let outputs: [KeyValueModel.Output] = [.value(random.chance(0.2) ? nil : text()), .swapped(true)]
      for output in outputs {
        let (read, operation) = (input(), input())
        promises += check(model, from: state(), read, output, over: operation) ? 1 : 0
        let later = (0..<random.below(3)).map { _ in input() }
        if model.isDemand(read, output) {
          changes += check(model, from: (state(), state()), read, output, over: operation, later) ? 1 : 0
        }
      }
    }
    #expect(promises > 1000)
    #expect(changes > 300)
  }

  @Test("the register model's look-ahead is sound")
  func register() {
    let model = RegisterModel()
    let inputs = [RegisterModel.Input.read, .write(1), .write(2), .compareAndSwap(1, 2), .compareAndSwap(2, 1)]
    let outputs: [RegisterModel.Output] = [.number(nil), .number(1), .number(2), .done, .failed]
    var (promises, changes) = (0, 0)
    for state in [nil, 1, 2] {
      for input in inputs {
        for output in outputs {
          for operation in inputs {
            promises += check(model, from: state, input, output, over: operation) ? 1 : 0
            for other in [nil, 1, 2] where model.isDemand(input, output) {
              changes +=
                check(model, from: (state, other), input, output, over: operation, [.compareAndSwap(1, 2)]) ? 1 : 0
            }
          }
        }
      }
    }
    #expect(promises > 40)
    #expect(changes > 10)
  }
}

extension SequentialModel {
  /// Whether look-ahead looks for an answer.
  fileprivate func isDemand(_ input: Input, _ output: Output) -> Bool { !enables(input, output, of: input) }
}
