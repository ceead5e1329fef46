/// A cache of the transitions that a search has computed, keyed by state number and kind number.
///
/// It is a custom open-addressing hash table, because `Dictionary` is much slower here.
final class SuccessorTable {
  private let transitions: Transitions
  private var slots = Array(repeating: TransitionSlot(), count: 128)
  private var count = 0

  init(_ transitions: Transitions) {
    self.transitions = transitions
  }

  /// Returns the state after an operation of the given kind, or -1 if the operation is impossible.
  func successor(of state: Int32, by kind: Int) -> Int32 {
    let slot = slots[index(of: state, Int32(kind))]
    if slot.state >= 0 { return slot.successor }
    let successor = transitions.successor(state, kind)
    slots[index(of: state, Int32(kind))] = TransitionSlot(state: state, kind: Int32(kind), successor: successor)
    count += 1
    if count * 2 > slots.count { grow() }
    return successor
  }

  /// Returns the slot of a transition, or the free slot where it belongs.
  ///
  /// Kinds that are looked up together have nearby numbers, so each state's transitions are stored in groups of four
  /// for locality. Larger groups would collide with those of other states.
  private func index(of state: Int32, _ kind: Int32) -> Int {
    let group = UInt64(UInt32(bitPattern: state)) << 32 | UInt64(UInt32(bitPattern: kind >> 2))
    let hash = Int(truncatingIfNeeded: (group ^ group >> 29) &* 0x9E37_79B9_7F4A_7C15 >> 20)
    var index = (hash << 2 | Int(kind & 3)) & (slots.count - 1)
    while slots[index].state >= 0, slots[index].state != state || slots[index].kind != kind {
      index = (index + 1) & (slots.count - 1)
    }
    return index
  }

  private func grow() {
    let old = slots
    slots = Array(repeating: TransitionSlot(), count: old.count * 4)
    for slot in old where slot.state >= 0 { slots[index(of: slot.state, slot.kind)] = slot }
  }

  /// The approximate memory usage of the table and the states, in bytes.
  var size: Int { slots.count * MemoryLayout<TransitionSlot>.stride + transitions.size() }
}

/// A transition; a negative state marks a free slot.
private struct TransitionSlot {
  var state: Int32 = -1
  var kind: Int32 = 0
  var successor: Int32 = 0
}
