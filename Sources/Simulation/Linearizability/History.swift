/// A concurrent history: the invocations and responses of all clients' operations, in the order in which they were
/// recorded.
public struct History<Model: SequentialModel>: Sendable {
  /// One operation by one client.
  public struct Operation: Sendable {
    /// The client that invoked it.
    public let client: Int
    /// The operation's input.
    public let input: Model.Input
    /// The operation's output, or nil if it is unknown.
    public fileprivate(set) var output: Model.Output?
    /// The logical time of the invocation: its position in the sequence of all invocations and responses.
    public let invocation: Int
    /// The logical time of the response. Nil for a pending operation, which may take effect at any time after its
    /// invocation, or never.
    public fileprivate(set) var response: Int?
  }

  /// The operations in invocation order.
  public private(set) var operations: [Operation] = []
  /// The number of recorded invocations and responses.
  public private(set) var moments = 0
  private var withdrawn: Set<Int> = []

  /// Creates an empty history.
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

  /// The same history with its withdrawn operations still pending; nil if it has none.
  package var withoutWithdrawals: History? {
    var history = self
    history.withdrawn = []
    return withdrawn.isEmpty ? nil : history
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
  /// Returns the prefix of a history through `time`, inclusive. Operations that respond later become pending.
  func historyPrefix<Model>(through time: Int) -> [Element] where Element == History<Model>.Operation {
    prefix { $0.invocation <= time }.map { operation in
      guard let response = operation.response, response > time else { return operation }
      var pending = operation
      pending.output = nil
      pending.response = nil
      return pending
    }
  }

  /// Returns the indices of the completed operations in response order.
  func indicesByResponse<Model>() -> [Int] where Element == History<Model>.Operation {
    indices.filter { self[$0].response != nil }.sorted { self[$0].response ?? 0 < self[$1].response ?? 0 }
  }
}
