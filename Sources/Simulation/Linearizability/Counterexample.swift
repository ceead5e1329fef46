/// A prefix of a history that has no linearization. It ends with a response.
public struct Counterexample<Model: SequentialModel>: Sendable {
  /// An operation that was tried where nothing leads on.
  public struct Attempt: Sendable {
    /// The operation, as an index in `operations`.
    public let operation: Int
    /// What speaks against it, in words.
    public let contradiction: String
  }

  /// The operations that are invoked before the end, in the order of their invocations. Those that respond later are
  /// pending.
  public let operations: [History<Model>.Operation]
  /// The operation that responds at the end, as an index in `operations`. Its answer is what cannot be explained.
  public let responding: Int
  /// The moment of that response.
  public let moment: Int
  /// Whether every shorter prefix has a linearization. If not, the search for the shortest was given up.
  public internal(set) var isShortest: Bool
  /// A linearization of the first operations that goes as far as any that was found, as indices in `operations`.
  public let order: [Int]
  /// The operation that would have to be linearized next, as an index in `operations`. It differs from `responding`
  /// where that operation's answer only shows that it cannot have been linearized earlier.
  public let stuck: Int
  private let open: [Int]
  /// The state after `order`.
  private let state: Model.State
  let model: Model

  /// The prefix `operations`, of which `responding` is the last to respond and for which a search has found nothing but
  /// dead ends: one of them, and the state there.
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

  /// The operations that were tried after `order`, `stuck` first.
  public var attempts: [Attempt] {
    ([stuck] + open).map { index in
      let operation = operations[index]
      let isPossible = model.state(after: operation.input, answering: operation.output, in: state) != nil
      return Attempt(
        operation: index,
        contradiction: isPossible ? "no valid order follows from there" : model.describe(state, for: operation.input))
    }
  }

  /// An operation in words.
  func words(of index: Int) -> String {
    model.describe(operations[index].input, answering: operations[index].output)
  }

  /// An operation by its client and in words.
  func name(of index: Int) -> String { "C\(operations[index].client)'s \(words(of: index))" }
}

extension Counterexample: CustomStringConvertible {
  /// What cannot be explained, in a sentence.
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
