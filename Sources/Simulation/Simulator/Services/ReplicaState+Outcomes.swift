/// Infers which commands a server executed, from its state before and after it applied them.
extension ReplicaState {
  /// A client's command on one key.
  package struct Operation: Sendable {
    /// Returns the key's new value and the encoded result, given its current value.
    package typealias Effect = @Sendable ([UInt8]?) -> (value: [UInt8]?, result: [UInt8])

    /// Where the state records that the operation was executed.
    package var client: Client.ID
    package let number: UInt64
    let key: String
    let effect: Effect

    package init(client: Client.ID, number: UInt64, key: String, effect: @escaping Effect) {
      self.client = client
      self.number = number
      self.key = key
      self.effect = effect
    }
  }

  /// Describes whether each operation was executed or skipped on the way from this state to `after`.
  ///
  /// The first explanation that leads to `after` wins: what a correct server does, then each single departure from
  /// that in a small batch, and then executing everything. The result is empty if none does. A description is empty
  /// if a new operation changes no value and its client has no record of it, because it may still have been executed.
  package func outcomes(of operations: [Operation], leadingTo after: ReplicaState) -> [String] {
    func explanation(_ isExecuted: (_ position: Int, _ isNew: Bool) -> Bool) -> [String]? {
      var state = self
      let outcomes = operations.enumerated().map { position, operation in
        let last = state.client(operation.client)?.lastRequest ?? 0
        let isNew = operation.number > last && operation.number <= after.client(operation.client)?.lastRequest ?? 0
        let seen = operation.number > last ? nil : "\(operation.client) was at request \(last)"
        guard isExecuted(position, isNew) else {
          let value = state.value(of: operation.key)
          let leavesNoTrace = after.client(operation.client) != nil && operation.effect(value).value == value
          return seen.map { "skipped, since \($0)" } ?? (leavesNoTrace ? "" : "skipped")
        }
        state.execute(operation)
        return seen.map { "executed, although \($0)" } ?? "executed"
      }
      return operations.allSatisfy { state.agrees(with: after, on: $0) } ? outcomes : nil
    }
    if let outcomes = explanation({ _, isNew in isNew }) { return outcomes }
    // The search is quadratic, and a restart can apply a whole log within the time limit of one run.
    for departure in operations.indices where operations.count <= 32 {
      if let outcomes = explanation({ position, isNew in isNew != (position == departure) }) { return outcomes }
    }
    return explanation { _, _ in true } ?? []
  }

  private mutating func execute(_ operation: Operation) {
    let (value, result) = operation.effect(value(of: operation.key))
    pairs = pairs.filter { $0.key != operation.key } + (value.map { [(operation.key, $0)] } ?? [])
    let client = Client(operation.client, lastRequest: operation.number, result: result)
    clients = clients.filter { $0.id != client.id } + [client]
  }

  /// Compares what an operation affects. A client that has expired, or a result that is not cached, shows nothing.
  private func agrees(with actual: ReplicaState, on operation: Operation) -> Bool {
    guard value(of: operation.key) == actual.value(of: operation.key) else { return false }
    guard let found = actual.client(operation.client) else { return true }
    let expected = client(operation.client)
    return found.lastRequest == expected?.lastRequest ?? 0 && (found.result == nil || found.result == expected?.result)
  }
}
