/// One response of a history, and the operations that are open then: invoked before it, without an earlier response.
struct Stage {
  /// The operation that responds.
  let operation: Int32
  /// The moment of the response.
  let moment: Int
  /// The open reads, as a range of `Stages.reads`.
  let reads: Range<Int>
  /// The open operations that may change the state and respond here or later, as a range of `Stages.writes`, in the
  /// order of their responses. The operation of the stage is the first, unless it is a read.
  let writes: Range<Int>
  /// The open operations that never respond, as a range of `Stages.pending`, in the order of their invocations.
  let pending: Range<Int>
}

/// A history as the search passes through it: from response to response.
///
/// An invocation excludes no linearization. A response does: its operation must have been linearized by then. So the
/// search has to decide at responses only, and the decision is which operations to linearize before this response.
///
/// The operations of other partitions do not help an operation to respond. So a stage lists those of its own partition.
struct Stages {
  /// The responses, in order.
  private(set) var stages: [Stage] = []
  private(set) var reads: [Int32] = []
  private(set) var writes: [Int32] = []
  /// The operations that never respond and may change the state, partition by partition.
  private(set) var pending: [Int32] = []
  /// For each operation its bit in the set of linearized operations; -1 for an operation that needs none, such as a
  /// read that never responds. Bits of operations that respond are free again after the response. In words of their own
  /// follow the bits of pending operations.
  private(set) var bits: [Int]
  /// How many words of 64 bits the operations that respond take.
  private(set) var respondingWords = 0
  /// How many words of 64 bits the pending operations take.
  var pendingWords: Int { (pending.count + 63) / 64 }

  init(_ numbered: NumberedOperations) {
    let operations = numbered.operations
    bits = Array(repeating: -1, count: operations.count)
    var responding = operations.indices.filter { operations[$0].response < .max }
    responding.sort { operations[$0].response < operations[$1].response }
    let last = responding.last.map { operations[$0].response } ?? -1
    pending = operations.indices.filter { operations[$0].invocation < last && numbered.isPendingWrite($0) }
      .sorted { (operations[$0].partition, $0) < (operations[$1].partition, $1) }.map { Int32($0) }
    var open = OpenOperations(numbered, pending)
    var next = 0
    stages.reserveCapacity(responding.count)
    for operation in responding {
      while next < operations.count, operations[next].invocation < operations[operation].response {
        bits[next] = open.invoke(next)
        next += 1
      }
      addStage(operation, operations[operation], open)
      open.respond(operation, freeing: bits[operation])
    }
    respondingWords = (open.width + 63) / 64
    for (index, operation) in pending.enumerated() { bits[Int(operation)] = respondingWords * 64 + index }
  }

  private mutating func addStage(_ index: Int, _ operation: NumberedOperations.Operation, _ open: OpenOperations) {
    let (firstRead, firstWrite) = (reads.count, writes.count)
    let partition = Int(operation.partition)
    reads += open.reads[partition]
    writes += open.writes[partition]
    stages.append(
      Stage(
        operation: Int32(index), moment: operation.response, reads: firstRead..<reads.count,
        writes: firstWrite..<writes.count, pending: open.pending[partition]))
  }
}

extension NumberedOperations {
  /// Whether an operation never responds and may change the state. A read that never responds matters to nothing.
  fileprivate func isPendingWrite(_ operation: Int) -> Bool {
    operations[operation].response == .max && !isRead[Int(operations[operation].kind)]
  }
}

/// The operations that are open at a moment, by partition.
private struct OpenOperations {
  private let numbered: NumberedOperations
  private(set) var reads: [[Int32]]
  private(set) var writes: [[Int32]]
  /// For each partition the invoked operations in the list of pending ones.
  private(set) var pending: [Range<Int>]
  private var freeBits: [Int] = []
  /// How many bits have been in use at the same time.
  private(set) var width = 0

  init(_ numbered: NumberedOperations, _ allPending: [Int32]) {
    self.numbered = numbered
    let partitions = Int(numbered.operations.reduce(-1) { max($0, $1.partition) }) + 1
    reads = Array(repeating: [], count: partitions)
    writes = Array(repeating: [], count: partitions)
    pending = Array(repeating: 0..<0, count: partitions)
    for (index, operation) in allPending.enumerated().reversed() {
      pending[Int(numbered.operations[Int(operation)].partition)] = index..<index
    }
  }

  /// An operation is invoked. Returns its bit, or -1 if it has none here.
  mutating func invoke(_ index: Int) -> Int {
    let operation = numbered.operations[index]
    let partition = Int(operation.partition)
    guard operation.response < .max else {
      if numbered.isPendingWrite(index) {
        pending[partition] = pending[partition].lowerBound..<(pending[partition].upperBound + 1)
      }
      return -1
    }
    if numbered.isRead[Int(operation.kind)] {
      reads[partition].append(Int32(index))
    } else {
      let later = writes[partition].firstIndex { numbered.operations[Int($0)].response > operation.response }
      writes[partition].insert(Int32(index), at: later ?? writes[partition].count)
    }
    if let bit = freeBits.popLast() { return bit }
    width += 1
    return width - 1
  }

  /// An operation responds.
  mutating func respond(_ index: Int, freeing bit: Int) {
    let partition = Int(numbered.operations[index].partition)
    if numbered.isRead[Int(numbered.operations[index].kind)] {
      reads[partition].removeAll { $0 == Int32(index) }
    } else {
      writes[partition].removeAll { $0 == Int32(index) }
    }
    freeBits.append(bit)
  }
}

// MARK: Sets of linearized operations

extension Stages {
  /// Whether an open operation is in the set of a node, whose first word is no part of the set.
  func isLinearized(_ operation: Int32, in node: [UInt64]) -> Bool {
    let bit = bits[Int(operation)]
    return node[1 + bit >> 6] >> UInt64(bit & 63) & 1 == 1
  }

  func insert(_ operation: Int32, into node: inout [UInt64]) {
    let bit = bits[Int(operation)]
    node[1 + bit >> 6] |= 1 << UInt64(bit & 63)
  }

  func remove(_ operation: Int32, from node: inout [UInt64]) {
    let bit = bits[Int(operation)]
    node[1 + bit >> 6] &= ~(1 << UInt64(bit & 63))
  }
}
