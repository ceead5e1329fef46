/// The numbered set of nodes that a search has visited. A node consists of a response point, a state, and the set of
/// open operations that have been linearized (Lowe's "configuration"). All nodes are stored in one array, a few words
/// each.
///
/// Node A dominates node B if they differ only in pending operations and A has linearized a subset of B's. Every
/// linearization that extends B then also extends A.
struct NodeSet {
  private let width: Int
  /// The number of words that must be equal for domination. The remaining words have one bit per pending operation.
  private let exactWidth: Int
  private var words: [UInt64] = []
  /// For each node, the next node with the same exact words. No node in such a chain dominates another.
  private var links: [Int32] = []
  /// An open-addressing hash table of the first node in each chain. Its load factor is at most one half.
  private var slots: [Int32]
  private var occupiedSlots = 0
  /// The sentinel for a missing node.
  private static var none: Int32 { -1 }
  /// The link value that marks a node as dominated.
  private static var dominated: Int32 { -2 }

  /// Creates a set of nodes that have `exactWidth` exact words and `pendingWidth` words for pending operations.
  init(exactWidth: Int, pendingWidth: Int) {
    self.exactWidth = exactWidth
    width = exactWidth + pendingWidth
    slots = Array(repeating: Self.none, count: 256)
  }

  /// The number of nodes.
  var count: Int { links.count }

  /// Adds a node and returns its number. If an equal or dominating node exists, returns that node's number instead.
  mutating func insert(_ node: [UInt64]) -> Int32 {
    let slot = slot(of: node)
    if let better = dominator(of: node, from: slots[slot]) { return better }
    if slots[slot] == Self.none {
      occupiedSlots += 1
    } else if width > exactWidth {
      unlinkDominated(by: node, at: slot)
    }
    let number = Int32(count)
    words += node
    links.append(slots[slot])
    slots[slot] = number
    if occupiedSlots * 2 > slots.count { grow() }
    return number
  }

  /// Returns a node that dominates the given node, if any.
  func dominator(of number: Int32) -> Int32? {
    guard links[Int(number)] == Self.dominated else { return nil }
    let node = Array(words[Int(number) * width..<(Int(number) + 1) * width])
    return dominator(of: node, from: slots[slot(of: node)])
  }

  /// Copies the words of a node.
  func copy(_ number: Int32, to node: inout [UInt64]) {
    let start = Int(number) * width
    for word in 0..<width { node[word] = words[start + word] }
  }

  /// Packs a point and a state into a node's first word.
  static func word(for point: Int, _ state: Int32) -> UInt64 {
    UInt64(point) << 32 | UInt64(UInt32(bitPattern: state))
  }

  /// Unpacks the point and the state from a node's first word.
  static func position(in word: UInt64) -> (point: Int, state: Int32) {
    (Int(word >> 32), Int32(truncatingIfNeeded: word))
  }

  /// Returns the point of a node.
  func point(of number: Int32) -> Int { Self.position(in: words[Int(number) * width]).point }

  /// Returns the number of pending operations that a node has linearized.
  func pendingCount(of number: Int32) -> Int {
    let start = Int(number) * width
    return (start + exactWidth..<start + width).reduce(0) { $0 + words[$1].nonzeroBitCount }
  }

  // MARK: Dominated nodes

  private func dominator(of node: [UInt64], from first: Int32) -> Int32? {
    var known = first
    while known != Self.none {
      if (exactWidth..<width).allSatisfy({ words[Int(known) * width + $0] & ~node[$0] == 0 }) { return known }
      known = links[Int(known)]
    }
    return nil
  }

  private mutating func unlinkDominated(by node: [UInt64], at slot: Int) {
    var known = slots[slot]
    var last = Self.none
    while known != Self.none {
      let next = links[Int(known)]
      if (exactWidth..<width).allSatisfy({ node[$0] & ~words[Int(known) * width + $0] == 0 }) {
        links[Int(known)] = Self.dominated
        if last == Self.none { slots[slot] = next } else { links[Int(last)] = next }
      } else {
        last = known
      }
      known = next
    }
  }

  // MARK: Slots

  /// Returns the slot of the chain with the same exact words, or the free slot where that chain belongs.
  private func slot(of node: [UInt64]) -> Int {
    var slot = hash(of: node, from: 0) & (slots.count - 1)
    while slots[slot] != Self.none, !hasSameExactWords(slots[slot], node) { slot = (slot + 1) & (slots.count - 1) }
    return slot
  }

  private func hasSameExactWords(_ number: Int32, _ node: [UInt64]) -> Bool {
    let start = Int(number) * width
    for word in 0..<exactWidth where words[start + word] != node[word] { return false }
    return true
  }

  private mutating func grow() {
    let old = slots
    slots = Array(repeating: Self.none, count: old.count * 4)
    for number in old where number != Self.none {
      var slot = hash(of: words, from: Int(number) * width) & (slots.count - 1)
      while slots[slot] != Self.none { slot = (slot + 1) & (slots.count - 1) }
      slots[slot] = number
    }
  }

  private func hash(of words: [UInt64], from start: Int) -> Int {
    var hash: UInt64 = 0x9E37_79B9_7F4A_7C15
    for word in start..<(start + exactWidth) {
      hash = (hash ^ words[word]) &* 0xBF58_476D_1CE4_E5B9
      hash ^= hash >> 31
    }
    return Int(truncatingIfNeeded: hash >> 1)
  }

  /// The set's memory usage in bytes.
  var size: Int { words.capacity * 8 + links.capacity * 4 + slots.count * 4 }
}
