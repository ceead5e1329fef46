/// Searches for a linearization of a history.
///
/// The search advances from one response to the next (`ResponsePoints`). An operation is open between its invocation
/// and its response. If the responding operation is not linearized yet, the search linearizes it, possibly after other
/// open operations. A node consists of a response point, the set of linearized open operations, and the state. The rest
/// of the search depends only on the node, so each node is visited once (Wing and Gong 1993, Lowe 2017).
///
/// Five rules keep the number of nodes small:
/// - A read whose output matches the current state is linearized immediately, because it affects no other operation.
/// - If two open operations with the same input are both possible, the one that responds first is linearized first.
/// - An operation that a response does not need stays open (just-in-time linearization).
/// - If two nodes differ only in pending operations, and one has linearized a subset of the other's, only it is kept.
/// - In a long search, a node is pruned as soon as one of the next outputs is unreachable (`Lookahead`).
struct Search {
  /// The result of a search.
  enum Outcome {
    /// There is a linearization.
    case linearizable
    /// There is no linearization.
    case impossible(DeadEnd)
    /// The search reached a limit.
    case undecided(Limit)
  }

  /// A deepest visited node, from which no operation makes progress.
  struct DeadEnd {
    /// The operation that responds at this node.
    let responding: Int
    /// The operations linearized on the path to this node, in order.
    let order: [Int]
    /// The other open operations.
    let open: [Int]
    /// The state at this node.
    let state: Int32
    /// The operation with the latest response that the refutation depends on. The prefix through that response is not
    /// linearizable either.
    let decisive: Int
    /// Whether look-ahead pruned nodes from which the search might have gone deeper.
    let wasPruned: Bool
  }

  private let points: ResponsePoints
  private let numbered: NumberedOperations
  private let transitions: Transitions
  /// For each pending operation, the previous one with the same input, or -1 if there is none.
  private let previousEquivalent: [Int32]
  private let successors: SuccessorTable
  private var nodes: NodeSet
  /// For each node, its parent and the operation that led from the parent to it.
  private var parents: [(node: Int32, operation: Int32)] = []
  private var frontier: Frontier
  /// The number of operations tried plus the number of nodes expanded.
  private(set) var steps = 0
  private var iterations = 0
  private let stepsBeforeLookahead: Int
  private var lookahead: Lookahead?

  // The current position of the search.
  private var point = 0
  private var state: Int32 = 0
  /// The current node: one word for the point and state, followed by one bit per linearized open operation.
  private var node: [UInt64]
  /// The operations linearized since the start or since the search last backtracked.
  private var trail: [Int32] = []

  /// The successors of the current node.
  private var reached: [Int32] = []
  /// The first node that reached the deepest point.
  private var farthest: (point: Int, node: Int32) = (-1, 0)
  /// The latest point whose output look-ahead found unreachable.
  private var lastUnreachable = -1
  /// For each kind, whether an operation of that kind was tried and found impossible.
  private var rejected: [Bool]

  /// Creates a search over the operations in `numbered`.
  init(_ numbered: NumberedOperations, _ transitions: Transitions, stepsBeforeLookahead: Int) {
    points = ResponsePoints(numbered)
    self.numbered = numbered
    self.transitions = transitions
    successors = SuccessorTable(transitions)
    self.stepsBeforeLookahead = stepsBeforeLookahead
    previousEquivalent = numbered.previousEquivalent(among: points.pending)
    let exactWidth = 1 + points.respondingWords
    nodes = NodeSet(exactWidth: exactWidth, pendingWidth: points.pendingWords)
    frontier = Frontier(pendingCount: points.pending.count)
    node = Array(repeating: 0, count: exactWidth + points.pendingWords)
    rejected = Array(repeating: false, count: numbered.inputs.count)
    if !advance() { frontier.begin(at: currentNode(from: -1, by: -1)) }
  }

  /// Continues until it finds a linearization, exhausts all nodes, or has taken `limit` steps in total.
  mutating func run(through limit: Int, within bounds: Bounds) -> Outcome {
    if isAtEnd { return .linearizable }
    while steps < limit {
      if iterations & 0xFF == 0, let limit = bounds.exceeded(by: size) { return .undecided(limit) }
      iterations += 1
      guard let next = frontier.next() else { return .impossible(deadEnd()) }
      steps += 1
      if let dominator = nodes.dominator(of: next.node) {
        frontier.add(dominator, pendingCount: nodes.pendingCount(of: dominator))
      } else if expand(next) {
        return .linearizable
      }
    }
    return .undecided(.steps)
  }

  /// The search's memory usage in bytes.
  var size: Int { nodes.size + successors.size + frontier.size + parents.capacity * 8 }

  private var isAtEnd: Bool { point == points.all.count }

  // MARK: Advancing

  /// Advances past all responses whose operations are linearized. Returns true at the end of the history.
  private mutating func advance() -> Bool {
    while !isAtEnd {
      let current = points.all[point]
      for index in current.reads { tryRead(points.reads[index]) }
      guard points.isLinearized(current.operation, in: node) else { return false }
      points.remove(current.operation, from: &node)
      point += 1
    }
    return true
  }

  private mutating func tryRead(_ read: Int32) {
    guard !points.isLinearized(read, in: node), successor(by: read) >= 0 else { return }
    points.insert(read, into: &node)
    trail.append(read)
  }

  /// Returns the number of the current node, or of a visited node that dominates it.
  private mutating func currentNode(from parent: Int32, by operation: Int32) -> Int32 {
    node[0] = NodeSet.word(for: point, state)
    let number = nodes.insert(node)
    if number == parents.count {
      parents.append((parent, operation))
      if point > farthest.point { farthest = (point, number) }
    }
    return number
  }

  private mutating func move(to number: Int32) {
    nodes.copy(number, to: &node)
    (point, state) = NodeSet.position(in: node[0])
    trail.removeAll(keepingCapacity: true)
  }

  /// Returns the state after an operation, or nil if the operation is impossible in the current state.
  private mutating func nextState(_ operation: Int32) -> Int32? {
    let next = successor(by: operation)
    if next < 0 { rejected[numbered.kind(of: operation)] = true }
    return next < 0 ? nil : next
  }

  /// Returns the state after an operation, or -1 if the operation is impossible.
  private func successor(by operation: Int32) -> Int32 {
    successors.successor(of: state, by: numbered.kind(of: operation))
  }

  /// Linearizes an operation and advances. Returns true at the end of the history.
  private mutating func linearize(_ operation: Int32, to next: Int32) -> Bool {
    points.insert(operation, into: &node)
    trail.append(operation)
    state = next
    return advance()
  }

  // MARK: Deciding

  /// Tries the operations that can come next at a node. Returns true if one of them reaches the end of the history.
  ///
  /// All successors are recorded before any of them is expanded, so that the search can recognize redundant paths.
  private mutating func expand(_ item: Frontier.Item) -> Bool {
    reached.removeAll(keepingCapacity: true)
    if item.isFirstPass ? tryResponding(at: item.node) : tryOthers(at: item.node) { return true }
    // The last node added is expanded first. Prefer nodes that have passed the response, and among those the one whose
    // operation responds first.
    let point = nodes.point(of: item.node)
    for hasPassed in [false, true] {
      for node in reached.reversed() where (nodes.point(of: node) > point) == hasPassed {
        frontier.add(node, pendingCount: nodes.pendingCount(of: node))
      }
    }
    return false
  }

  /// The first pass: tries the responding operation. The other operations are tried only if this leads nowhere.
  private mutating func tryResponding(at number: Int32) -> Bool {
    move(to: number)
    let current = points.all[point]
    // A read whose output matches this state has already been linearized.
    guard let first = current.writes.first, points.writes[first] == current.operation else { return false }
    return tryNext(current.operation, at: number)
  }

  /// The second pass: tries each other open operation before the responding one.
  private mutating func tryOthers(at number: Int32) -> Bool {
    let current = points.all[nodes.point(of: number)]
    move(to: number)
    for index in current.writes {
      let operation = points.writes[index]
      guard operation != current.operation, !points.isLinearized(operation, in: node),
        !isPreceded(operation, among: current.writes)
      else { continue }
      if tryNext(operation, at: number) { return true }
      move(to: number)
    }
    for index in current.pending {
      let operation = points.pending[index]
      guard !points.isLinearized(operation, in: node), isFirstEquivalent(index),
        !isPreceded(operation, among: current.writes)
      else { continue }
      if tryNext(operation, at: number) { return true }
      move(to: number)
    }
    return false
  }

  /// Linearizes an operation if possible and records the resulting node. Returns true at the end of the history.
  private mutating func tryNext(_ operation: Int32, at number: Int32) -> Bool {
    steps += 1
    guard let next = nextState(operation) else { return false }
    if linearize(operation, to: next) { return true }
    if !shouldPrune() { reached.append(currentNode(from: number, by: operation)) }
    return false
  }

  /// Returns whether look-ahead prunes the current node.
  private mutating func shouldPrune() -> Bool {
    guard steps > stepsBeforeLookahead else { return false }
    if lookahead == nil { lookahead = Lookahead(points, numbered, transitions, successors) }
    guard let unreachable = lookahead?.firstUnreachablePoint(from: point, in: state, node) else { return false }
    lastUnreachable = max(lastUnreachable, unreachable)
    return true
  }

  /// Returns whether an equivalent operation that responds earlier is possible here.
  private mutating func isPreceded(_ operation: Int32, among writes: Range<Int>) -> Bool {
    let input = numbered.input(of: operation)
    for index in writes {
      let other = points.writes[index]
      if other == operation { return false }
      if numbered.input(of: other) == input, !points.isLinearized(other, in: node), nextState(other) != nil {
        return true
      }
    }
    return false
  }

  /// Returns whether all earlier pending operations with the same input have been linearized.
  private func isFirstEquivalent(_ index: Int) -> Bool {
    let earlier = previousEquivalent[index]
    return earlier < 0 || points.isLinearized(earlier, in: node)
  }
}

// MARK: The dead end

extension Search {
  /// Returns the deepest dead end found so far. The search cannot continue afterward.
  mutating func deadEnd() -> DeadEnd {
    let current = points.all[farthest.point]
    let responding = Int(current.operation)
    let order = order(to: farthest.node)
    let linearized = Set(order)
    let later = (points.reads[current.reads] + points.writes[current.writes]).map { Int($0) }.filter {
      $0 != responding
    }
    let pending = points.pending[current.pending].map { Int($0) }
    let unreachable = lastUnreachable < 0 ? responding : Int(points.all[lastUnreachable].operation)
    let used = [responding, unreachable] + later.filter { !isOutputIrrelevant($0) }
    return DeadEnd(
      responding: responding, order: order, open: (later + pending).filter { !linearized.contains($0) }, state: state,
      decisive: used.max { numbered.operations[$0].response < numbered.operations[$1].response } ?? responding,
      wasPruned: lastUnreachable >= 0)
  }

  /// Returns whether an operation's output had no influence on the search.
  private func isOutputIrrelevant(_ operation: Int) -> Bool {
    let kind = Int(numbered.operations[operation].kind)
    return !rejected[kind] && !numbered.isReadByOutput[kind]
  }

  /// Returns the operations linearized on the path to a node, in order, and moves the search to that node.
  private mutating func order(to number: Int32) -> [Int] {
    var path: [Int32] = []
    var (number, operation) = parents[Int(number)]
    while number >= 0 {
      path.append(operation)
      (number, operation) = parents[Int(number)]
    }
    point = 0
    state = 0
    for word in node.indices { node[word] = 0 }
    trail = []
    _ = advance()
    for operation in path.reversed() {
      if let next = nextState(operation) { _ = linearize(operation, to: next) }
    }
    return trail.map { Int($0) }
  }
}

extension NumberedOperations {
  /// Returns, for each of these operations, the previous one with the same input, or -1 if there is none.
  fileprivate func previousEquivalent(among operations: [Int32]) -> [Int32] {
    var last: [Int32: Int32] = [:]
    return operations.map { last.updateValue($0, forKey: input(of: $0)) ?? -1 }
  }
}
