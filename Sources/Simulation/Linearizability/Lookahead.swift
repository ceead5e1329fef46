/// Prunes nodes from which a later output is unreachable, without exploring every path to it.
///
/// All future outputs are known from the history. A node is a dead end if the operations that can be linearized before
/// some response cannot lead from the node's state to that response's output.
///
/// A *point* is an index into `ResponsePoints`. A *constraint* is a point whose output depends on the state.
struct Lookahead {
  private let points: ResponsePoints
  private let numbered: NumberedOperations
  private let transitions: Transitions
  private let successors: SuccessorTable
  /// For each point, the next constraint in its partition, starting at that point.
  private let nextConstraint: [Int]
  /// For each constraint, the following constraint in its partition.
  private let constraintAfter: [Int]
  /// For each point, the number of operations invoked before it.
  private let invoked: [Int]
  /// For each constraint, the latest invocation before its response of an operation that enables its output. Computed
  /// lazily.
  private var latestEnabler: [Int?]

  /// The kinds of the operations that can be linearized between a node and a constraint.
  private var available: [Int] = []
  /// The states that these operations lead to.
  private var reached: [Int32] = []

  /// The number of constraints to examine. An operation often enables one output and makes the next one unreachable.
  private static var maxConstraints: Int { 4 }
  /// The maximum number of states to explore for the first constraint. Beyond that, its output counts as reachable.
  private static var maxStates: Int { 64 }
  /// The sentinel for a missing constraint or invocation.
  private static var none: Int { -1 }

  init(
    _ points: ResponsePoints, _ numbered: NumberedOperations, _ transitions: Transitions, _ successors: SuccessorTable
  ) {
    self.points = points
    self.numbered = numbered
    self.transitions = transitions
    self.successors = successors
    latestEnabler = Array(repeating: nil, count: points.all.count)
    var next: [Int32: Int] = [:]
    var constraints = Array(repeating: Self.none, count: points.all.count)
    var later: [Int] = []
    for point in points.all.indices.reversed() {
      let operation = points.all[point].operation
      let kind = numbered.kind(of: operation)
      let partition = numbered.operations[Int(operation)].partition
      later.append(next[partition] ?? Self.none)
      // An output that its own operation enables, such as that of a write, does not depend on the state.
      if !transitions.enables(kind, kind) { next[partition] = point }
      constraints[point] = next[partition] ?? Self.none
    }
    nextConstraint = constraints
    constraintAfter = later.reversed()
    var count = 0
    invoked = points.all.map { point in
      while count < numbered.operations.count, numbered.operations[count].invocation < point.time { count += 1 }
      return count
    }
  }

  /// Returns the point of the first unreachable output among the next few constraints, if any. `node` contains the set
  /// of linearized operations.
  mutating func firstUnreachablePoint(from point: Int, in state: Int32, _ node: [UInt64]) -> Int? {
    var constraint = nextConstraint[point]
    var count = 0
    while constraint != Self.none, count < Self.maxConstraints {
      let operation = points.all[constraint].operation
      if !isLinearized(operation, at: point, node) {
        let kind = numbered.kind(of: operation)
        if !transitions.canReach(kind, state) {
          guard isEnabled(constraint, kind, at: point, node) else { return constraint }
          // Some operation enables the output, but others must still lead from there to it. Checking this pays off only
          // for the first constraint.
          if count == 0, !canSatisfy(constraint, kind, from: state, at: point, node) { return constraint }
        }
        count += 1
      }
      constraint = constraintAfter[constraint]
    }
    return nil
  }

  private func isLinearized(_ operation: Int32, at point: Int, _ node: [UInt64]) -> Bool {
    Int(operation) < invoked[point] && points.isLinearized(operation, in: node)
  }

  /// Returns whether an operation that can be linearized before a constraint enables its output.
  private mutating func isEnabled(_ constraint: Int, _ kind: Int, at point: Int, _ node: [UInt64]) -> Bool {
    if latestEnabler(of: constraint, kind) > points.all[point].time { return true }
    collectOpen(at: point, node)
    return available.contains { transitions.enables($0, kind) }
  }

  private mutating func latestEnabler(of constraint: Int, _ kind: Int) -> Int {
    if let known = latestEnabler[constraint] { return known }
    let enabler = numbered.operations[..<invoked[constraint]].last { transitions.enables(Int($0.kind), kind) }
    let invocation = enabler?.invocation ?? Self.none
    latestEnabler[constraint] = invocation
    return invocation
  }

  /// Collects the kinds of the open operations that have not been linearized and may change the state.
  private mutating func collectOpen(at point: Int, _ node: [UInt64]) {
    let current = points.all[point]
    available.removeAll(keepingCapacity: true)
    for operation in points.writes[current.writes] where !points.isLinearized(operation, in: node) {
      available.append(numbered.kind(of: operation))
    }
    for operation in points.pending[current.pending] where !points.isLinearized(operation, in: node) {
      available.append(numbered.kind(of: operation))
    }
  }

  // MARK: Reachability

  /// Returns whether the available operations, in any order, can lead to a constraint's output.
  ///
  /// This is an overapproximation: it ignores responses before the constraint and lets operations repeat. Only `false`
  /// is conclusive.
  private mutating func canSatisfy(
    _ constraint: Int, _ kind: Int, from state: Int32, at point: Int, _ node: [UInt64]
  ) -> Bool {
    collectOpen(at: point, node)
    let partition = numbered.operations[Int(points.all[constraint].operation)].partition
    for later in numbered.operations[invoked[point]..<invoked[constraint]]
    where later.partition == partition && !numbered.isRead[Int(later.kind)] {
      available.append(Int(later.kind))
    }
    reached.removeAll(keepingCapacity: true)
    reached.append(state)
    var next = 0
    while next < reached.count {
      if successors.successor(of: reached[next], by: kind) >= 0 || addSuccessors(from: reached[next], to: kind) {
        return true
      }
      next += 1
    }
    return false
  }

  /// Adds the successors of `state` from which the output of `kind` is reachable. Returns true if the analysis must
  /// give up and assume that the output is reachable.
  private mutating func addSuccessors(from state: Int32, to kind: Int) -> Bool {
    let isReachable = transitions.canReach(kind, state)
    for operation in available {
      let isEnabler = transitions.enables(operation, kind)
      guard isReachable || isEnabler else { continue }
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
