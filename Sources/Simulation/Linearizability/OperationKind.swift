/// The input and output of an operation. Operations of the same kind differ only in their invocation and response
/// times.
struct OperationKind<Input: Hashable, Output: Hashable>: Hashable {
  let input: Input
  let output: Output?
}

/// The operations of one partition, with inputs, kinds and partitions replaced by integers for the search.
struct NumberedOperations {
  /// One operation.
  struct Operation {
    let invocation: Int
    /// `Int.max` for a pending operation.
    let response: Int
    let kind: Int32
    /// The partition's number. It varies only if the history is not split.
    let partition: Int32
  }

  /// The operations in invocation order.
  private(set) var operations: [Operation] = []
  /// For each kind, the number of its input.
  private(set) var inputs: [Int32] = []
  /// For each kind, whether it is read-only.
  private(set) var isRead: [Bool] = []
  /// For each kind, whether it is read-only only because of its output, like a failed compare-and-swap. While its
  /// output is unknown, such an operation may change the state.
  private(set) var isReadByOutput: [Bool] = []

  func kind(of operation: Int32) -> Int { Int(operations[Int(operation)].kind) }
  func input(of operation: Int32) -> Int32 { inputs[kind(of: operation)] }
}

extension NumberedOperations {
  /// Numbers the operations of a history, and returns their kinds as well.
  static func numbering<Model: SequentialModel>(
    _ operations: [History<Model>.Operation], of model: Model
  ) -> (NumberedOperations, [OperationKind<Model.Input, Model.Output>]) {
    var inputs = Numbering<Model.Input>(capacity: operations.count)
    var kinds = Numbering<OperationKind<Model.Input, Model.Output>>(capacity: operations.count)
    var partitions = Numbering<Model.Partition>(capacity: 1)
    var numbered = NumberedOperations()
    numbered.operations.reserveCapacity(operations.count)
    for operation in operations {
      let kind = kinds.number(of: OperationKind(input: operation.input, output: operation.output))
      if kind == numbered.inputs.count {
        let isRead = model.isRead(operation.input, answering: operation.output)
        numbered.inputs.append(inputs.number(of: operation.input))
        numbered.isRead.append(isRead)
        numbered.isReadByOutput.append(isRead && !model.isRead(operation.input, answering: nil))
      }
      numbered.operations.append(
        Operation(
          invocation: operation.invocation, response: operation.response ?? .max, kind: kind,
          partition: partitions.number(of: model.partition(of: operation.input))))
    }
    return (numbered, kinds.values)
  }
}

/// Assigns consecutive numbers to values, starting at 0, in order of first occurrence.
struct Numbering<Value: Hashable> {
  private(set) var values: [Value] = []
  private var numbers: [Value: Int32] = [:]

  /// Creates an empty numbering with room for `capacity` values.
  init(capacity: Int) {
    values.reserveCapacity(capacity)
    numbers.reserveCapacity(capacity)
  }

  /// Returns a value's number, assigning the next number if the value is new.
  mutating func number(of value: Value) -> Int32 {
    if let last = values.last, last == value { return Int32(values.count - 1) }
    if let known = numbers[value] { return known }
    let number = Int32(values.count)
    numbers[value] = number
    values.append(value)
    return number
  }
}
