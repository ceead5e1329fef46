/// A concurrent history: the invocations and responses of all clients' operations, in the order in which they were
/// recorded.
public struct History<Model: SequentialModel>: Sendable {
  /// One operation of one client.
  public struct Operation: Sendable {
    /// The client that invoked it.
    public let client: Int
    /// The argument.
    public let input: Model.Input
    /// The answer; nil if it is unknown.
    public fileprivate(set) var output: Model.Output?
    /// The moment of the invocation: its place in the order of all invocations and responses.
    public let invocation: Int
    /// The moment of the response. Nil for a pending operation, which may take effect at any moment after its
    /// invocation, or never.
    public fileprivate(set) var response: Int?
  }

  /// The operations, in the order of their invocations.
  public private(set) var operations: [Operation] = []
  /// How many invocations and responses have been recorded.
  public private(set) var moments = 0
  private var withdrawn: Set<Int> = []

  /// An empty history.
  public init() {}

  /// Records an invocation, and returns the operation's index in `operations`.
  public mutating func call(_ input: Model.Input, by client: Int) -> Int {
    operations.append(Operation(client: client, input: input, output: nil, invocation: tick(), response: nil))
    return operations.count - 1
  }

  /// Records the response of an operation.
  public mutating func finish(_ operation: Int, with output: Model.Output) {
    operations[operation].output = output
    operations[operation].response = tick()
  }

  /// Records that an operation has not taken effect and never will.
  public mutating func withdraw(_ operation: Int) {
    withdrawn.insert(operation)
  }

  private mutating func tick() -> Int {
    defer { moments += 1 }
    return moments
  }

  /// The operations that may have taken effect.
  public var effective: [Operation] {
    withdrawn.isEmpty ? operations : operations.indices.filter { !withdrawn.contains($0) }.map { operations[$0] }
  }
}

extension Array {
  /// The prefix of a history up to a moment, that moment included. Operations that respond later are pending in it.
  func historyPrefix<Model>(through moment: Int) -> [Element] where Element == History<Model>.Operation {
    prefix { $0.invocation <= moment }.map { operation in
      guard let response = operation.response, response > moment else { return operation }
      var pending = operation
      (pending.output, pending.response) = (nil, nil)
      return pending
    }
  }

  /// The indices of the operations that respond, in the order of their responses.
  func indicesByResponse<Model>() -> [Int] where Element == History<Model>.Operation {
    indices.filter { self[$0].response != nil }.sorted { self[$0].response ?? 0 < self[$1].response ?? 0 }
  }
}
