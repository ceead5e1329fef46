/// The nodes that a search has visited, each with a number. A node is a stage, a state, and the set of open operations
/// that have been linearized (Lowe's configuration). All nodes stand in one array, a few words each.
///
/// A node dominates another if the two differ only in pending operations and it has linearized a subset of those of the
/// other: every linearization that continues the other continues it as well.
struct NodeSet {
  private let width: Int
  /// How many words must be equal for that. The remaining words have a bit for each pending operation.
  private let exactWidth: Int
  private var words: [UInt64] = []
  /// For each node the next one with the same exact words. None of the nodes that are linked in this way dominates
  /// another.
  private var links: [Int32] = []
  /// An open-addressing hash table: the first of the nodes with the same exact words. At most half of the slots are
  /// taken.
  private var slots: [Int32]
  private var taken = 0
  /// In place of a number: there is no node.
  private static var none: Int32 { -1 }
  /// In place of a link: the node is dominated by another.
  private static var dominated: Int32 { -2 }

  /// A set of nodes of `exactWidth` words and `pendingWidth` more.
  init(exactWidth: Int, pendingWidth: Int) {
    self.exactWidth = exactWidth
    width = exactWidth + pendingWidth
    slots = Array(repeating: Self.none, count: 256)
  }

  /// How many nodes there are.
  var count: Int { links.count }

  /// Adds a node and returns its number. A node that is already there, or dominated, is not added: the number is that
  /// of the other node.
  mutating func insert(_ node: [UInt64]) -> Int32 {
    let slot = slot(of: node)
    if let better = dominator(of: node, from: slots[slot]) { return better }
    if slots[slot] == Self.none { taken += 1 } else if width > exactWidth { unlinkDominated(by: node, at: slot) }
    let number = Int32(count)
    words += node
    links.append(slots[slot])
    slots[slot] = number
    if taken * 2 > slots.count { grow() }
    return number
  }

  /// The node that dominates another one, if any does.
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

  /// The first word of a node: stage and state.
  static func word(for stage: Int, _ state: Int32) -> UInt64 {
    UInt64(stage) << 32 | UInt64(UInt32(bitPattern: state))
  }

  /// Stage and state of a node, from its first word.
  static func position(in word: UInt64) -> (stage: Int, state: Int32) {
    (Int(word >> 32), Int32(truncatingIfNeeded: word))
  }

  /// The stage of a node.
  func stage(of number: Int32) -> Int { Self.position(in: words[Int(number) * width]).stage }

  /// How many pending operations a node has linearized.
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
    var (known, last) = (slots[slot], Self.none)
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

  /// The slot of the nodes with the same exact words, or the free slot where they belong.
  private func slot(of node: [UInt64]) -> Int {
    var slot = hash(of: node, from: 0) & (slots.count - 1)
    while slots[slot] != Self.none, !isAlike(slots[slot], node) { slot = (slot + 1) & (slots.count - 1) }
    return slot
  }

  private func isAlike(_ number: Int32, _ node: [UInt64]) -> Bool {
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

  /// How many bytes of memory the set takes.
  var size: Int { words.capacity * 8 + links.capacity * 4 + slots.count * 4 }
}
