/// A prefix of a history that has no linearization. It ends with a response.
public struct Counterexample<Model: SequentialModel>: Sendable {
  /// An operation that the search tried at the dead end.
  public struct Attempt: Sendable {
    /// The operation, as an index in `operations`.
    public let operation: Int
    /// A description of why the operation cannot come next.
    public let contradiction: String
  }

  /// The operations invoked within the prefix, in invocation order. Those that respond after the prefix are pending.
  public let operations: [History<Model>.Operation]
  /// The index in `operations` of the operation whose response ends the prefix. No linearization explains its output.
  public let responding: Int
  /// The logical time of that response.
  public let moment: Int
  /// Whether every shorter prefix is known to be linearizable. False if the search for the shortest prefix hit a limit.
  public internal(set) var isShortest: Bool
  /// The partial linearization that got farthest, as indices into `operations`.
  public let order: [Int]
  /// The index in `operations` of the operation that would have to be linearized next. It differs from `responding` if
  /// that operation's output only proves that it cannot have been linearized earlier.
  public let stuck: Int
  private let open: [Int]
  /// The state after `order`.
  let state: Model.State
  let model: Model

  /// Creates a counterexample from a prefix that ends with the response of `responding`, a dead end of the failed
  /// search, and the model's state at that dead end.
  init(
    _ operations: [History<Model>.Operation], responding: Int, _ deadEnd: Search.DeadEnd, in state: Model.State,
    isShortest: Bool, _ model: Model
  ) {
    self.operations = operations
    self.responding = responding
    self.isShortest = isShortest
    self.state = state
    self.model = model
    moment = operations[responding].response ?? .max
    order = deadEnd.order
    stuck = deadEnd.responding
    open = deadEnd.open
  }

  /// The operations that were tried after `order`, starting with `stuck`.
  public var attempts: [Attempt] {
    ([stuck] + open).map { index in
      let operation = operations[index]
      let isPossible = model.state(after: operation.input, answering: operation.output, in: state) != nil
      return Attempt(
        operation: index,
        contradiction: isPossible ? "no valid order follows from there" : model.describe(state, for: operation.input))
    }
  }

  /// Describes an operation.
  func text(of index: Int) -> String {
    model.describe(operations[index].input, answering: operations[index].output)
  }

  /// Describes an operation, including its client.
  func name(of index: Int) -> String { "C\(operations[index].client)'s \(text(of: index))" }
}

extension Counterexample: CustomStringConvertible {
  /// A one-sentence explanation of why the prefix is not linearizable.
  public var description: String {
    let contradiction = attempts.first?.contradiction ?? ""
    let reason =
      stuck == responding ? contradiction : "it leaves no valid position for \(name(of: stuck)) (\(contradiction))"
    let all =
      operations.count == 1
      ? "is impossible as the first operation"
      : "is impossible in every order of the \(operations.count) operations so far"
    return """
      \(name(of: responding)) \(all): \(reason).\
      \(isShortest ? "" : " A shorter counterexample may exist.")
      """
  }
}
