/// What a model says about states and kinds of operations, in numbers. The search depends on this and not on the model,
/// so its code is not generic.
struct Transitions {
  /// The number of the state after an operation of a kind; -1 if the operation does not give its answer in that state.
  let successor: (_ state: Int32, _ kind: Int) -> Int32
  /// Whether the answer of a kind may be given in a state that follows this one (`SequentialModel.canReach`).
  let canReach: (_ kind: Int, _ state: Int32) -> Bool
  /// Whether an operation of one kind may bring the answer of another within reach (`SequentialModel.enables`).
  let enables: (_ operation: Int, _ kind: Int) -> Bool
  /// About how many bytes of memory the states take.
  let size: () -> Int
}

/// The states of a model that a search has reached, each with a number. The initial state has the number 0.
///
/// The search compares states by their numbers. A state is hashed and compared with others only when an operation
/// leads to it.
final class StateTable<Model: SequentialModel> {
  private let model: Model
  private let kinds: [OperationKind<Model.Input, Model.Output>]
  private var states: [Model.State] = []
  private var hashes: [Int] = []
  /// An open-addressing hash table of the states' numbers; -1 for a free slot. At most half of the slots are taken.
  private var slots: [Int32] = Array(repeating: -1, count: 64)
  private var stateSize = 0

  /// A table for operations of these kinds.
  init(_ model: Model, _ kinds: [OperationKind<Model.Input, Model.Output>]) {
    self.model = model
    self.kinds = kinds
    _ = number(of: model.initial)
  }

  /// The state with a number.
  subscript(number: Int32) -> Model.State { states[Int(number)] }

  /// The table as the search sees it.
  var transitions: Transitions {
    Transitions(
      successor: { self.successor(of: $0, by: $1) }, canReach: { self.canReach($0, from: $1) },
      enables: { self.enables($0, $1) }, size: { self.size })
  }

  private func successor(of state: Int32, by kind: Int) -> Int32 {
    guard
      let next = model.state(after: kinds[kind].input, answering: kinds[kind].output, in: states[Int(state)])
    else { return -1 }
    return number(of: next)
  }

  private func canReach(_ kind: Int, from state: Int32) -> Bool {
    guard let output = kinds[kind].output else { return true }
    return model.canReach(output, of: kinds[kind].input, from: states[Int(state)])
  }

  private func enables(_ operation: Int, _ kind: Int) -> Bool {
    guard let output = kinds[kind].output else { return true }
    return model.enables(kinds[operation].input, output, of: kinds[kind].input)
  }

  private func number(of state: Model.State) -> Int32 {
    let hash = state.hashValue
    var slot = hash & (slots.count - 1)
    while slots[slot] >= 0 {
      let known = Int(slots[slot])
      if hashes[known] == hash, states[known] == state { return slots[slot] }
      slot = (slot + 1) & (slots.count - 1)
    }
    slots[slot] = Int32(states.count)
    states.append(state)
    hashes.append(hash)
    stateSize += model.size(of: state)
    if states.count * 2 > slots.count { grow() }
    return Int32(states.count - 1)
  }

  private func grow() {
    slots = Array(repeating: -1, count: slots.count * 4)
    for (number, hash) in hashes.enumerated() {
      var slot = hash & (slots.count - 1)
      while slots[slot] >= 0 { slot = (slot + 1) & (slots.count - 1) }
      slots[slot] = Int32(number)
    }
  }

  private var size: Int { stateSize + hashes.capacity * 8 + slots.count * 4 }
}
