/// The search for a linearization of a history.
///
/// It passes from response to response (`Stages`). At a response whose operation has not been linearized, it linearizes
/// that operation, perhaps after other open ones. A node is a stage, the set of open operations that have been
/// linearized, and the state. What can follow depends on nothing else, so each node is visited once (Wing and Gong
/// 1993, Lowe 2017).
///
/// Five rules keep the number of nodes small:
/// - A read that gives its answer in the current state is linearized at once: it changes nothing for the others.
/// - Of two open operations with the same argument that are possible, the one that responds first is linearized first.
/// - An operation that a response does not need stays open (just-in-time linearization).
/// - Of two nodes that differ only in pending operations, the one that has linearized a subset is enough.
/// - In a long search, a node is given up as soon as one of the next answers is out of reach (`Lookahead`).
struct Search {
  /// How a search ends.
  enum Outcome {
    /// There is a linearization.
    case linearizable
    /// There is none.
    case impossible(DeadEnd)
    /// The search has reached a limit.
    case undecided(Limit)
  }

  /// A node as far on as any that was visited, at which no operation leads on.
  struct DeadEnd {
    /// The operation that responds there.
    let responding: Int
    /// The operations that are linearized on the way there, in order.
    let order: [Int]
    /// The other open operations.
    let open: [Int]
    /// The state there.
    let state: Int32
    /// The operation whose response is the last that the refutation rests on. The prefix up to there has no
    /// linearization either.
    let decisive: Int
    /// Whether look-ahead has given up nodes from which the search might have got farther.
    let isLookedAhead: Bool
  }

  private let stages: Stages
  private let numbered: NumberedOperations
  private let transitions: Transitions
  /// For each pending operation the one before it with the same argument; -1 for none.
  private let earlierAlike: [Int32]
  private let successors: SuccessorTable
  private var nodes: NodeSet
  /// For each node the one from which it was reached, and by which operation.
  private var origins: [(node: Int32, operation: Int32)] = []
  private var frontier: Frontier
  /// How many operations the search has tried, and nodes it has expanded.
  private(set) var steps = 0
  private var turns = 0
  private let stepsBeforeLookahead: Int
  private var lookahead: Lookahead?

  // Where the search is.
  private var stage = 0
  private var state: Int32 = 0
  /// The linearized operations among those that are open, a bit for each, after a word for stage and state.
  private var node: [UInt64]
  /// The operations that have been linearized since the beginning, or since the search went back to a node.
  private var trail: [Int32] = []

  /// The nodes that the current one has led to.
  private var reached: [Int32] = []
  /// The first node at the last stage of all that were reached.
  private var farthest: (stage: Int, node: Int32) = (-1, 0)
  /// The last stage whose answer look-ahead has found out of reach.
  private var lastOutOfReach = -1
  /// The kinds of operations of which one was tried in vain.
  private var refused: [Bool]

  /// A search among the operations of `numbered`.
  init(_ numbered: NumberedOperations, _ transitions: Transitions, stepsBeforeLookahead: Int) {
    stages = Stages(numbered)
    self.numbered = numbered
    self.transitions = transitions
    successors = SuccessorTable(transitions)
    self.stepsBeforeLookahead = stepsBeforeLookahead
    earlierAlike = numbered.earlierAlike(among: stages.pending)
    let exactWidth = 1 + stages.respondingWords
    nodes = NodeSet(exactWidth: exactWidth, pendingWidth: stages.pendingWords)
    frontier = Frontier(pendingCount: stages.pending.count)
    node = Array(repeating: 0, count: exactWidth + stages.pendingWords)
    refused = Array(repeating: false, count: numbered.inputs.count)
    if !walk() { frontier.begin(at: currentNode(from: -1, by: -1)) }
  }

  /// Searches on until a linearization is found, all nodes have been expanded, or the search has taken `limit` steps
  /// since it began.
  mutating func run(through limit: Int, within bounds: Bounds) -> Outcome {
    if isAtEnd { return .linearizable }
    while steps < limit {
      if turns & 0xFF == 0, let limit = bounds.exceeded(by: size) { return .undecided(limit) }
      turns += 1
      guard let next = frontier.next() else { return .impossible(deadEnd()) }
      steps += 1
      if let better = nodes.dominator(of: next.node) {
        frontier.add(better, pendingCount: nodes.pendingCount(of: better))
      } else if expand(next) {
        return .linearizable
      }
    }
    return .undecided(.steps)
  }

  /// How many bytes of memory the search takes.
  var size: Int { nodes.size + successors.size + frontier.size + origins.capacity * 8 }

  private var isAtEnd: Bool { stage == stages.stages.count }

  // MARK: Walking

  /// Passes all responses whose operations have been linearized. True at the end of the history.
  private mutating func walk() -> Bool {
    while !isAtEnd {
      let here = stages.stages[stage]
      for index in here.reads { tryRead(stages.reads[index]) }
      guard stages.isLinearized(here.operation, in: node) else { return false }
      stages.remove(here.operation, from: &node)
      stage += 1
    }
    return true
  }

  private mutating func tryRead(_ read: Int32) {
    guard !stages.isLinearized(read, in: node), successor(by: read) >= 0 else { return }
    stages.insert(read, into: &node)
    trail.append(read)
  }

  /// The node where the search is, or the visited one that is as good.
  private mutating func currentNode(from origin: Int32, by operation: Int32) -> Int32 {
    node[0] = NodeSet.word(for: stage, state)
    let number = nodes.insert(node)
    if number == origins.count {
      origins.append((origin, operation))
      if stage > farthest.stage { farthest = (stage, number) }
    }
    return number
  }

  private mutating func go(to number: Int32) {
    nodes.copy(number, to: &node)
    (stage, state) = NodeSet.position(in: node[0])
    trail.removeAll(keepingCapacity: true)
  }

  /// The state after an operation, or nil if it is not possible here.
  private mutating func possible(_ operation: Int32) -> Int32? {
    let next = successor(by: operation)
    if next < 0 { refused[numbered.kind(of: operation)] = true }
    return next < 0 ? nil : next
  }

  /// The state after an operation; -1 if there is none.
  private func successor(by operation: Int32) -> Int32 {
    successors.successor(of: state, by: numbered.kind(of: operation))
  }

  /// Linearizes an operation, and walks on. True at the end of the history.
  private mutating func linearize(_ operation: Int32, to next: Int32) -> Bool {
    stages.insert(operation, into: &node)
    trail.append(operation)
    state = next
    return walk()
  }

  // MARK: Deciding

  /// Tries the operations that can be next at a node. True if one leads to the end of the history.
  ///
  /// All nodes to which it leads are noted before the first of them is expanded: so the search knows which of them are
  /// detours to another.
  private mutating func expand(_ item: Frontier.Item) -> Bool {
    reached.removeAll(keepingCapacity: true)
    if item.isFirstTurn ? tryResponding(at: item.node) : tryOthers(at: item.node) { return true }
    // The last node added is expanded first: one that has passed the response, and of those the one whose operation
    // responds first.
    let stage = nodes.stage(of: item.node)
    for hasPassed in [false, true] {
      for node in reached.reversed() where (nodes.stage(of: node) > stage) == hasPassed {
        frontier.add(node, pendingCount: nodes.pendingCount(of: node))
      }
    }
    return false
  }

  /// First the operation that responds is linearized. The others follow when this leads nowhere.
  private mutating func tryResponding(at number: Int32) -> Bool {
    go(to: number)
    let here = stages.stages[stage]
    // A read that gives its answer here has been linearized already.
    guard let first = here.writes.first, stages.writes[first] == here.operation else { return false }
    return tryNext(here.operation, at: number)
  }

  /// Then each of the others is linearized before the one that responds.
  private mutating func tryOthers(at number: Int32) -> Bool {
    let here = stages.stages[nodes.stage(of: number)]
    go(to: number)
    for index in here.writes {
      let operation = stages.writes[index]
      guard operation != here.operation, !stages.isLinearized(operation, in: node),
        !isPreceded(operation, among: here.writes)
      else { continue }
      if tryNext(operation, at: number) { return true }
      go(to: number)
    }
    for index in here.pending {
      let operation = stages.pending[index]
      guard !stages.isLinearized(operation, in: node), isFirstAlike(index),
        !isPreceded(operation, among: here.writes)
      else { continue }
      if tryNext(operation, at: number) { return true }
      go(to: number)
    }
    return false
  }

  /// Linearizes an operation if that is possible, and notes the node that it leads to. True at the end of the history.
  private mutating func tryNext(_ operation: Int32, at number: Int32) -> Bool {
    steps += 1
    guard let next = possible(operation) else { return false }
    if linearize(operation, to: next) { return true }
    if !isHopeless() { reached.append(currentNode(from: number, by: operation)) }
    return false
  }

  /// Whether look-ahead gives up the node where the search is.
  private mutating func isHopeless() -> Bool {
    guard steps > stepsBeforeLookahead else { return false }
    if lookahead == nil { lookahead = Lookahead(stages, numbered, transitions, successors) }
    guard let outOfReach = lookahead?.stageOutOfReach(from: stage, in: state, node) else { return false }
    lastOutOfReach = max(lastOutOfReach, outOfReach)
    return true
  }

  /// Whether an operation that responds earlier does the same here.
  private mutating func isPreceded(_ operation: Int32, among writes: Range<Int>) -> Bool {
    let input = numbered.input(of: operation)
    for index in writes {
      let other = stages.writes[index]
      if other == operation { return false }
      if numbered.input(of: other) == input, !stages.isLinearized(other, in: node), possible(other) != nil {
        return true
      }
    }
    return false
  }

  /// Whether all earlier pending operations with the same argument have been linearized.
  private func isFirstAlike(_ index: Int) -> Bool {
    let earlier = earlierAlike[index]
    return earlier < 0 || stages.isLinearized(earlier, in: node)
  }
}

// MARK: The dead end

extension Search {
  /// The dead end that is farthest on of those that were found. It ends the search.
  mutating func deadEnd() -> DeadEnd {
    let here = stages.stages[farthest.stage]
    let responding = Int(here.operation)
    let order = order(to: farthest.node)
    let linearized = Set(order)
    let later = (stages.reads[here.reads] + stages.writes[here.writes]).map { Int($0) }.filter { $0 != responding }
    let pending = stages.pending[here.pending].map { Int($0) }
    let outOfReach = lastOutOfReach < 0 ? responding : Int(stages.stages[lastOutOfReach].operation)
    let used = [responding, outOfReach] + later.filter { !isFree($0) }
    return DeadEnd(
      responding: responding, order: order, open: (later + pending).filter { !linearized.contains($0) }, state: state,
      decisive: used.max { numbered.operations[$0].response < numbered.operations[$1].response } ?? responding,
      isLookedAhead: lastOutOfReach >= 0)
  }

  /// Whether the answer of an operation has made no difference.
  private func isFree(_ operation: Int) -> Bool {
    let kind = Int(numbered.operations[operation].kind)
    return !refused[kind] && !numbered.isReadByAnswer[kind]
  }

  /// The operations that are linearized on the way to a node, in order. The search is at that node afterwards.
  private mutating func order(to number: Int32) -> [Int] {
    var way: [Int32] = []
    var (number, operation) = origins[Int(number)]
    while number >= 0 {
      way.append(operation)
      (number, operation) = origins[Int(number)]
    }
    (stage, state) = (0, 0)
    for word in node.indices { node[word] = 0 }
    trail = []
    _ = walk()
    for operation in way.reversed() {
      if let next = possible(operation) { _ = linearize(operation, to: next) }
    }
    return trail.map { Int($0) }
  }
}

extension NumberedOperations {
  /// For each of these operations the last one before it with the same input; -1 for none.
  fileprivate func earlierAlike(among operations: [Int32]) -> [Int32] {
    var last: [Int32: Int32] = [:]
    return operations.map { last.updateValue($0, forKey: input(of: $0)) ?? -1 }
  }
}
