extension Counterexample {
  /// An invocation or a response, for drawing a timeline.
  public struct Moment: Sendable {
    /// The client.
    public let client: Int
    /// A description of the operation. For a response, it includes the output.
    public let words: String
    /// Whether this is a response rather than an invocation.
    public let isResponse: Bool
  }

  /// Returns the invocations and responses of the last `count` operations, in order.
  public func moments(last count: Int = 1000) -> [Moment] {
    let shown = Excerpt(of: self, last: count).shown
    let invocations = shown.map { index in
      let operation = operations[index]
      let description = model.describe(operation.input, answering: nil)
      return (operation.invocation, Moment(client: operation.client, words: description, isResponse: false))
    }
    let responses = shown.compactMap { index in
      operations[index].response.map { response in
        (response, Moment(client: operations[index].client, words: text(of: index), isResponse: true))
      }
    }
    return (invocations + responses).sorted { $0.0 < $1.0 }.map { $0.1 }
  }
}
