/// Prunes nodes from which a later output is unreachable, without exploring every path to it.
///
/// All future outputs are known from the history. A node is a dead end if the operations that can be linearized before
/// some response cannot lead from the node's state to that response's output.
struct Lookahead {
  private let stages: ResponsePoints
  private let numbered: NumberedOperations
  private let transitions: Transitions
  private let successors: SuccessorTable
  /// For each stage, the next demand in its partition, starting at that stage. A demand is a stage whose output depends
  /// on the state.
  private let nextDemand: [Int]
  /// For each demand, the following demand in its partition.
  private let demandAfter: [Int]
  /// For each stage, the number of operations invoked before it.
  private let invoked: [Int]
  /// For each demand, the latest invocation before its response of an operation that enables its output. Computed
  /// lazily.
  private var latestEnabler: [Int?]

  /// The kinds of the operations that can be linearized between a node and a demand.
  private var available: [Int] = []
  /// The states that these operations lead to.
  private var reached: [Int32] = []

  /// The number of demands to examine. An operation often enables one output and makes the next one unreachable.
  private static var maxDemands: Int { 4 }
  /// The maximum number of states to explore for the first demand. Beyond that, its output counts as reachable.
  private static var maxStates: Int { 64 }
  /// The sentinel for a missing demand or invocation.
  private static var none: Int { -1 }

  init(
    _ stages: ResponsePoints, _ numbered: NumberedOperations, _ transitions: Transitions, _ successors: SuccessorTable
  ) {
    self.stages = stages
    self.numbered = numbered
    self.transitions = transitions
    self.successors = successors
    latestEnabler = Array(repeating: nil, count: stages.stages.count)
    var next: [Int32: Int] = [:]
    var (demands, later) = (Array(repeating: Self.none, count: stages.stages.count), [Int]())
    for stage in stages.stages.indices.reversed() {
      let operation = stages.stages[stage].operation
      let (kind, partition) = (numbered.kind(of: operation), numbered.operations[Int(operation)].partition)
      later.append(next[partition] ?? Self.none)
      // An output that its own operation enables, such as that of a write, does not depend on the state.
      if !transitions.enables(kind, kind) { next[partition] = stage }
      demands[stage] = next[partition] ?? Self.none
    }
    (nextDemand, demandAfter) = (demands, later.reversed())
    var count = 0
    invoked = stages.stages.map { stage in
      while count < numbered.operations.count, numbered.operations[count].invocation < stage.moment { count += 1 }
      return count
    }
  }

  /// Returns the stage of the first unreachable output among the next few demands, if any. `node` contains the set of
  /// linearized operations.
  mutating func stageOutOfReach(from stage: Int, in state: Int32, _ node: [UInt64]) -> Int? {
    var (demand, count) = (nextDemand[stage], 0)
    while demand != Self.none, count < Self.maxDemands {
      let operation = stages.stages[demand].operation
      if !isLinearized(operation, at: stage, node) {
        let kind = numbered.kind(of: operation)
        if !transitions.canReach(kind, state) {
          guard isEnabled(demand, kind, at: stage, node) else { return demand }
          // Some operation enables the output, but others must still lead from there to it. Checking this pays off only
          // for the first demand.
          if count == 0, !canAssemble(demand, kind, from: state, at: stage, node) { return demand }
        }
        count += 1
      }
      demand = demandAfter[demand]
    }
    return nil
  }

  private func isLinearized(_ operation: Int32, at stage: Int, _ node: [UInt64]) -> Bool {
    Int(operation) < invoked[stage] && stages.isLinearized(operation, in: node)
  }

  /// Returns whether an operation that can be linearized before a demand enables its output.
  private mutating func isEnabled(_ demand: Int, _ kind: Int, at stage: Int, _ node: [UInt64]) -> Bool {
    if latestEnabler(of: demand, kind) > stages.stages[stage].moment { return true }
    collectOpen(at: stage, node)
    return available.contains { transitions.enables($0, kind) }
  }

  private mutating func latestEnabler(of demand: Int, _ kind: Int) -> Int {
    if let known = latestEnabler[demand] { return known }
    let enabler = numbered.operations[..<invoked[demand]].last { transitions.enables(Int($0.kind), kind) }
    let invocation = enabler?.invocation ?? Self.none
    latestEnabler[demand] = invocation
    return invocation
  }

  /// Collects the kinds of the open operations that have not been linearized and may change the state.
  private mutating func collectOpen(at stage: Int, _ node: [UInt64]) {
    let here = stages.stages[stage]
    available.removeAll(keepingCapacity: true)
    for operation in stages.writes[here.writes] where !stages.isLinearized(operation, in: node) {
      available.append(numbered.kind(of: operation))
    }
    for operation in stages.pending[here.pending] where !stages.isLinearized(operation, in: node) {
      available.append(numbered.kind(of: operation))
    }
  }

  // MARK: Assembling

  /// Returns whether the available operations, in any order, can lead to a demand's output.
  ///
  /// This is an overapproximation: it ignores responses before the demand and lets operations repeat. Only `false` is
  /// conclusive.
  private mutating func canAssemble(
    _ demand: Int, _ kind: Int, from state: Int32, at stage: Int, _ node: [UInt64]
  ) -> Bool {
    collectOpen(at: stage, node)
    let partition = numbered.operations[Int(stages.stages[demand].operation)].partition
    for later in numbered.operations[invoked[stage]..<invoked[demand]]
    where later.partition == partition && !numbered.isRead[Int(later.kind)] {
      available.append(Int(later.kind))
    }
    reached.removeAll(keepingCapacity: true)
    reached.append(state)
    var next = 0
    while next < reached.count {
      if successors.successor(of: reached[next], by: kind) >= 0 || takeAvailable(from: reached[next], to: kind) {
        return true
      }
      next += 1
    }
    return false
  }

  /// Adds the successors of `state` from which the output of `kind` is reachable. Returns true if the analysis must
  /// give up and assume that the output is reachable.
  private mutating func takeAvailable(from state: Int32, to kind: Int) -> Bool {
    let isWithinReach = transitions.canReach(kind, state)
    for operation in available {
      let isEnabler = transitions.enables(operation, kind)
      guard isWithinReach || isEnabler else { continue }
      let successor = successors.successor(of: state, by: operation)
      if successor >= 0, successor != state, transitions.canReach(kind, successor) {
        if !reached.contains(successor) { reached.append(successor) }
      } else if isEnabler {
        // The operation has no effect in this state, but it may have one in another.
        return true
      }
    }
    return reached.count > Self.maxStates
  }
}
