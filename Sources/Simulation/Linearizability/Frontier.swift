/// The nodes that a search has yet to expand, kept in two orders.
///
/// Depth-first order quickly reaches the end of a linearizable history. However, it uses up pending operations that
/// later responses need, and is slow to discover that fewer would suffice. The second order expands the nodes with the
/// fewest linearized pending operations first, and quickly exhausts a non-linearizable history. Two traversals
/// therefore alternate, one in each order. They share the set of visited nodes, and the first to finish decides.
struct Frontier {
  /// A node to expand.
  struct Item {
    let node: Int32
    /// Each node is expanded in two passes: first with the responding operation, and then with all other operations.
    let isFirstPass: Bool
  }

  private var depthFirst = Traversal(lists: 1)
  private var fewestPending: Traversal?
  private var usesFewestPending = false

  /// Creates the frontier for a history with this many pending operations.
  init(pendingCount: Int) {
    fewestPending = pendingCount == 0 ? nil : Traversal(lists: pendingCount + 1)
  }

  /// Adds a node to the current traversal, unless that traversal has already seen it. `pendingCount` is the number of
  /// pending operations that the node has linearized.
  mutating func add(_ node: Int32, pendingCount: @autoclosure () -> Int) {
    if usesFewestPending { fewestPending?.add(node, to: pendingCount()) } else { depthFirst.add(node, to: 0) }
  }

  /// Adds the start node to both traversals.
  mutating func begin(at node: Int32) {
    depthFirst.add(node, to: 0)
    fewestPending?.add(node, to: 0)
  }

  /// Removes the next node, or returns nil if one of the traversals has expanded all nodes.
  mutating func next() -> Item? {
    usesFewestPending = fewestPending != nil && !usesFewestPending
    return usesFewestPending ? fewestPending?.next() : depthFirst.next()
  }

  /// The frontier's memory usage in bytes.
  var size: Int { depthFirst.size + (fewestPending?.size ?? 0) }
}

/// A traversal that takes nodes from the lowest non-empty list, most recently added first.
private struct Traversal {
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
    let isFirstPass = progress[Int(node)] == .waiting
    if isFirstPass { progress[Int(node)] = .begun } else { lists[lowest].removeLast() }
    return Frontier.Item(node: node, isFirstPass: isFirstPass)
  }

  var size: Int { progress.capacity + progress.count * 4 }
}
