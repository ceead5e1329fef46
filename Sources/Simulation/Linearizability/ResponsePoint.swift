/// One response in a history, with the operations that are open at that time: invoked, but not yet completed.
struct ResponsePoint {
  /// The operation that responds.
  let operation: Int32
  /// The logical time of the response.
  let time: Int
  /// The open reads, as a range of `ResponsePoints.reads`.
  let reads: Range<Int>
  /// The open operations that may change the state and eventually respond, as a range of `ResponsePoints.writes` in
  /// response order. The point's own operation comes first, unless it is a read.
  let writes: Range<Int>
  /// The open operations that never respond, as a range of `ResponsePoints.pending` in invocation order.
  let pending: Range<Int>
}

/// A history arranged as a sequence of responses.
///
/// An invocation rules out no linearization, but a response does: its operation must be linearized by then. The search
/// therefore makes decisions only at responses, where it chooses which operations to linearize first.
///
/// Operations in other partitions cannot affect an output, so each point lists only those in its own partition.
struct ResponsePoints {
  /// The responses, in order.
  private(set) var all: [ResponsePoint] = []
  private(set) var reads: [Int32] = []
  private(set) var writes: [Int32] = []
  /// The operations that never respond and may change the state, grouped by partition.
  private(set) var pending: [Int32] = []
  /// Each operation's bit in the set of linearized operations, or -1 if it needs none, like a read that never responds.
  /// A completed operation's bit is reused after its response. Pending operations use separate words at the end.
  private(set) var bits: [Int]
  /// The number of 64-bit words for operations that respond.
  private(set) var respondingWords = 0
  /// The number of 64-bit words for pending operations.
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
    all.reserveCapacity(responding.count)
    for operation in responding {
      while next < operations.count, operations[next].invocation < operations[operation].response {
        bits[next] = open.invoke(next)
        next += 1
      }
      addPoint(operation, operations[operation], open)
      open.respond(operation, freeing: bits[operation])
    }
    respondingWords = (open.width + 63) / 64
    for (index, operation) in pending.enumerated() { bits[Int(operation)] = respondingWords * 64 + index }
  }

  private mutating func addPoint(_ index: Int, _ operation: NumberedOperations.Operation, _ open: OpenOperations) {
    let firstRead = reads.count
    let firstWrite = writes.count
    let partition = Int(operation.partition)
    reads += open.reads[partition]
    writes += open.writes[partition]
    all.append(
      ResponsePoint(
        operation: Int32(index), time: operation.response, reads: firstRead..<reads.count,
        writes: firstWrite..<writes.count, pending: open.pending[partition]))
  }
}

extension NumberedOperations {
  /// Returns whether an operation never responds and may change the state. A read that never responds is irrelevant.
  fileprivate func isPendingWrite(_ operation: Int) -> Bool {
    operations[operation].response == .max && !isRead[Int(operations[operation].kind)]
  }
}

/// The currently open operations, by partition.
private struct OpenOperations {
  private let numbered: NumberedOperations
  private(set) var reads: [[Int32]]
  private(set) var writes: [[Int32]]
  /// For each partition, the range of pending operations that have been invoked.
  private(set) var pending: [Range<Int>]
  private var freeBits: [Int] = []
  /// The maximum number of bits in use at the same time.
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

  /// Records an invocation. Returns the operation's bit, or -1 if the operation never responds.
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

  /// Records a response.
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

extension ResponsePoints {
  /// Returns whether a node has linearized an open operation. The bit set starts at the node's second word.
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
