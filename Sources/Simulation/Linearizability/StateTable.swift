/// A model's behavior in terms of state numbers and kind numbers. The search uses this type instead of the model, so
/// that its code is not generic.
struct Transitions {
  /// Returns the state after an operation of the given kind, or -1 if its output is impossible in that state.
  let successor: (_ state: Int32, _ kind: Int) -> Int32
  /// Returns whether a kind's output is reachable from a state (`SequentialModel.canReach`).
  let canReach: (_ kind: Int, _ state: Int32) -> Bool
  /// Returns whether an operation can make another kind's output reachable (`SequentialModel.enables`).
  let enables: (_ operation: Int, _ kind: Int) -> Bool
  /// Returns the approximate memory usage of the states, in bytes.
  let size: () -> Int
}

/// Interns the model states that a search has reached. The initial state has number 0.
///
/// The search compares states by number. A state is hashed and compared in full only when an operation produces it.
final class StateTable<Model: SequentialModel> {
  private let model: Model
  private let kinds: [OperationKind<Model.Input, Model.Output>]
  private var states: [Model.State] = []
  private var hashes: [Int] = []
  /// An open-addressing hash table of state numbers, with -1 for a free slot. Its load factor is at most one half.
  private var slots: [Int32] = Array(repeating: -1, count: 64)
  private var stateSize = 0

  /// Creates a table for operations of these kinds.
  init(_ model: Model, _ kinds: [OperationKind<Model.Input, Model.Output>]) {
    self.model = model
    self.kinds = kinds
    _ = number(of: model.initial)
  }

  /// The state with the given number.
  subscript(number: Int32) -> Model.State { states[Int(number)] }

  /// The table's non-generic interface for the search.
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
