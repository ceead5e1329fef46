/// A state of the whole cluster.
struct State: Equatable {
  /// The node of each server.
  var nodes = SIMD4<Number>.zero
  /// The messages in flight, as numbered by `Queues`.
  var queue: Number = 0
  /// The delayed message, or `max` if there is none.
  var delayed = Number.max
  /// The past leaders and committed entries, as numbered by `Histories`.
  var history: Number = 0
  var budget = Budget()

  fileprivate var hash: UInt32 {
    let servers = mix(mix(0, nodes[0], nodes[1]), nodes[2], nodes[3])
    let spent = Number(budget.elections) << 24 | Number(budget.timeouts) << 16 | Number(budget.requests)
    return UInt32(truncatingIfNeeded: mix(mix(servers, queue, delayed), history, spent) >> 32)
  }
}

/// The last step of a schedule: an input in an earlier state.
struct Edge {
  let state: Number
  /// The input, or `max` if no server was involved, as when a message is lost.
  let input: Number
}

/// The states that have been found, in order, and the step that first led to each.
///
/// States are compared in full, so a hash collision cannot hide one.
struct StateSet {
  private struct Slot {
    var hash: UInt32 = 0
    var state = Number.max
  }

  private var states: [State] = []
  private var edges: [Edge] = []
  private var slots = [Slot](repeating: Slot(), count: 1 << 12)

  /// Reserves address space up front, because growing an array briefly needs memory for both copies.
  init(capacity: Int) {
    states.reserveCapacity(capacity)
    edges.reserveCapacity(capacity)
  }

  var count: Int { states.count }

  subscript(number: Int) -> State { states[number] }

  /// Adds a state unless it is already known.
  mutating func insert(_ state: State, via edge: Edge) {
    if count * 4 > slots.count * 3 { grow() }
    let hash = state.hash
    let mask = slots.count - 1
    var index = Int(hash) & mask
    while slots[index].state != .max {
      if slots[index].hash == hash, states[Int(slots[index].state)] == state { return }
      index = (index + 1) & mask
    }
    slots[index] = Slot(hash: hash, state: Number(count))
    states.append(state)
    edges.append(edge)
  }

  /// Returns the inputs that lead from the initial state through this edge.
  func path(through edge: Edge) -> [Number] {
    var inputs: [Number] = []
    var edge = edge
    while true {
      if edge.input != .max { inputs.append(edge.input) }
      guard edge.state != 0 else { return inputs.reversed() }
      edge = edges[Int(edge.state)]
    }
  }

  private mutating func grow() {
    let old = slots
    slots = [Slot](repeating: Slot(), count: old.count * 2)
    let mask = slots.count - 1
    for slot in old where slot.state != .max {
      var index = Int(slot.hash) & mask
      while slots[index].state != .max { index = (index + 1) & mask }
      slots[index] = slot
    }
  }
}
