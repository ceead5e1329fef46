/// The number that stands for a value during a search.
typealias Number = UInt32

/// Assigns consecutive numbers to distinct values.
struct Numbering<Value: Hashable> {
  private(set) var values: [Value] = []
  private var numbers: [Value: Number] = [:]

  mutating func number(of value: Value) -> Number {
    if let known = numbers[value] { return known }
    numbers[value] = Number(values.count)
    values.append(value)
    return Number(values.count - 1)
  }

  subscript(number: Number) -> Value { values[Int(number)] }
}

/// A hash table from two numbers to a third, with open addressing. A search consults such tables several times per
/// state, and `Dictionary` would spend most of that time on hashing.
struct PairTable {
  private struct Slot {
    var first = Number.max
    var second = Number.max
    var value: Number = 0

    var isEmpty: Bool { first == .max }
  }

  private var slots = [Slot](repeating: Slot(), count: 1 << 10)
  private var count = 0

  func value(for first: Number, _ second: Number) -> Number? {
    let slot = slots[index(of: first, second)]
    return slot.isEmpty ? nil : slot.value
  }

  /// Adds a pair that is not in the table yet.
  mutating func insert(_ value: Number, for first: Number, _ second: Number) {
    count += 1
    if count * 4 > slots.count * 3 {
      let old = slots
      slots = [Slot](repeating: Slot(), count: old.count * 2)
      for slot in old where !slot.isEmpty { slots[index(of: slot.first, slot.second)] = slot }
    }
    slots[index(of: first, second)] = Slot(first: first, second: second, value: value)
  }

  private func index(of first: Number, _ second: Number) -> Int {
    let mask = slots.count - 1
    var index = Int(truncatingIfNeeded: mix(0, first, second) >> 32) & mask
    while !slots[index].isEmpty, slots[index].first != first || slots[index].second != second {
      index = (index + 1) & mask
    }
    return index
  }
}

/// Adds two numbers to a hash.
func mix(_ hash: UInt64, _ first: Number, _ second: Number) -> UInt64 {
  let bits = (hash ^ (UInt64(first) << 32 | UInt64(second))) &* 0x9E37_79B9_7F4A_7C15
  return (bits ^ (bits >> 29)) &* 0xBF58_476D_1CE4_E5B9
}

/// Numbers queues of messages, so that a state needs only one number for all messages in flight. Zero is the empty
/// queue.
struct Queues {
  /// A queue is a shorter queue followed by one message.
  private struct Cell {
    let prefix: Number, last: Number, first: Number, length: UInt32
    /// The queue without its first message, or `max` if that has not been needed yet.
    var rest = Number.max
  }

  private var cells = [Cell(prefix: 0, last: 0, first: 0, length: 0)]
  private var numbers = PairTable()
  /// The length of the longest queue.
  private(set) var maxLength = 0

  var count: Int { cells.count }

  func first(of queue: Number) -> Number { cells[Int(queue)].first }

  mutating func appending(_ message: Number, to queue: Number) -> Number {
    if let known = numbers.value(for: queue, message) { return known }
    numbers.insert(Number(cells.count), for: queue, message)
    let length = cells[Int(queue)].length + 1
    cells.append(Cell(prefix: queue, last: message, first: queue == 0 ? message : first(of: queue), length: length))
    maxLength = max(maxLength, Int(length))
    return Number(cells.count - 1)
  }

  mutating func rest(of queue: Number) -> Number {
    let cell = cells[Int(queue)]
    guard cell.rest == .max else { return cell.rest }
    let rest = cell.prefix == 0 ? 0 : appending(cell.last, to: rest(of: cell.prefix))
    cells[Int(queue)].rest = rest
    return rest
  }
}
