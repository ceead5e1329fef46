import Linearizability

/// Independent registers, one per key. Each key is a partition.
struct KeyedRegisterModel: SequentialModel {
  struct Input: Hashable {
    /// An index into `keyLabels`.
    let key: Int
    let operation: RegisterModel.Input
  }

  typealias Output = RegisterModel.Output
  /// The registers that differ from the initial value.
  typealias State = [Int: Int]

  let register: RegisterModel
  let keyLabels: [String]

  var initial: State { [:] }

  func state(after input: Input, answering output: Output?, in state: State) -> State? {
    guard let next = register.state(after: input.operation, answering: output, in: value(for: input, in: state)) else {
      return nil
    }
    var state = state
    state[input.key] = next == register.initial ? nil : next
    return state
  }

  func isRead(_ input: Input, answering output: Output?) -> Bool { register.isRead(input.operation, answering: output) }

  func partition(of input: Input) -> Int { input.key }

  func canReach(_ output: Output, of input: Input, from state: State) -> Bool {
    register.canReach(output, of: input.operation, from: value(for: input, in: state))
  }

  func enables(_ operation: Input, _ output: Output, of input: Input) -> Bool {
    operation.key == input.key && register.enables(operation.operation, output, of: input.operation)
  }

  func describe(_ input: Input, answering output: Output?) -> String {
    "key \(keyLabels[input.key]) \(register.describe(input.operation, answering: output))"
  }

  func describe(_ state: State, for input: Input) -> String {
    register.describe(value(for: input, in: state), for: input.operation)
  }

  func size(of state: State) -> Int { 80 + 16 * state.capacity }

  private func value(for input: Input, in state: State) -> Int? { state[input.key] ?? register.initial }
}
