/// The nodes that a search has still to expand, in two orders.
///
/// Depth first soon reaches the end of a history that has a linearization. But on the way it linearizes pending
/// operations that later responses need, and finds out late how few of them are enough. The other order expands nodes
/// with the fewest linearized pending operations first, and soon exhausts a history that has no linearization. So two
/// walks take turns, each in its order. They share the visited nodes, and the first to end decides.
struct Frontier {
  /// A node to expand.
  struct Item {
    let node: Int32
    /// Each node is expanded in two turns: first by the operation that responds, then by all others.
    let isFirstTurn: Bool
  }

  private var deepest = Walk(lists: 1)
  private var cheapest: Walk?
  private var isTurnOfCheapest = false

  /// The frontier of a history with this many pending operations.
  init(pendingCount: Int) {
    cheapest = pendingCount == 0 ? nil : Walk(lists: pendingCount + 1)
  }

  /// Adds a node for the walk whose turn it is, unless that walk has had it. The node has linearized `pendingCount`
  /// pending operations.
  mutating func add(_ node: Int32, pendingCount: @autoclosure () -> Int) {
    if isTurnOfCheapest { cheapest?.add(node, to: pendingCount()) } else { deepest.add(node, to: 0) }
  }

  /// Adds the node where both walks begin.
  mutating func begin(at node: Int32) {
    deepest.add(node, to: 0)
    cheapest?.add(node, to: 0)
  }

  /// Removes the next node, or returns nil if one of the walks has expanded all nodes.
  mutating func next() -> Item? {
    isTurnOfCheapest = cheapest != nil && !isTurnOfCheapest
    return isTurnOfCheapest ? cheapest?.next() : deepest.next()
  }

  /// How many bytes of memory the frontier takes.
  var size: Int { deepest.size + (cheapest?.size ?? 0) }
}

/// A walk from node to node. Nodes of the lowest list come first, among them the last that was added.
private struct Walk {
  private enum Progress: UInt8 {
    case unknown, waiting, begun
  }

  private var progress: [Progress] = []
  private var lists: [[Int32]]
  /// All lists before this one are empty.
  private var lowest = 0

  init(lists count: Int) {
    lists = Array(repeating: [], count: count)
  }

  mutating func add(_ node: Int32, to list: Int) {
    while progress.count <= node { progress.append(.unknown) }
    guard progress[Int(node)] == .unknown else { return }
    progress[Int(node)] = .waiting
    lists[list].append(node)
    lowest = min(lowest, list)
  }

  mutating func next() -> Frontier.Item? {
    while lowest < lists.count, lists[lowest].isEmpty { lowest += 1 }
    guard lowest < lists.count, let node = lists[lowest].last else { return nil }
    let isFirstTurn = progress[Int(node)] == .waiting
    if isFirstTurn { progress[Int(node)] = .begun } else { lists[lowest].removeLast() }
    return Frontier.Item(node: node, isFirstTurn: isFirstTurn)
  }

  var size: Int { progress.capacity + progress.count * 4 }
}
