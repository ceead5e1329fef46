import Vocabulary

/// Follows the replicated state of a service's servers, so that a trace can tell what became of each command.
package struct ReplicaObserver: Sendable {
  /// Reads a server's state without affecting the run's verdict.
  package typealias Reader = @Sendable (_ serialize: () -> [UInt8]?) -> [UInt8]?

  private let read: Reader
  /// Each server's state after its last event that changed it. It is absent if it could not be decoded.
  private var states: [ServerID: ReplicaState] = [:]
  /// The outcomes of the entries whose `apply` effects have not been performed yet.
  private var outcomes: [ServerID: [Index: String]] = [:]

  package init(reading read: @escaping Reader) { self.read = read }

  /// Accounts for the effects that a server has just returned.
  mutating func observe(
    _ effects: [Effect], of id: ServerID, isBoot: Bool, decoder: ServiceDecoder, serialize: () -> [UInt8]?
  ) {
    var before = isBoot ? ReplicaState() : states[id]
    var applied: [(index: Index, operation: ReplicaState.Operation?)] = []
    for effect in effects {
      if case .restore(let snapshot) = effect {
        before = decoder.state(snapshot.data)
        applied = []
      }
      guard case .apply(let entry, let index) = effect else { continue }
      applied.append((index, decoder.loggedRequest(entry).flatMap(decoder.operation)))
    }
    states[id] = applied.isEmpty ? before : read(serialize).flatMap(decoder.state)
    if isBoot { outcomes[id] = nil }
    guard !applied.isEmpty, let before, let after = states[id] else { return }
    let found = before.outcomes(of: applied.compactMap { $0.operation }, leadingTo: after)
    for (entry, outcome) in zip(applied.filter { $0.operation != nil }, found) where !outcome.isEmpty {
      outcomes[id, default: [:]][entry.index] = outcome
    }
  }

  /// Returns and forgets what became of the command in an entry, if that is known.
  mutating func takeOutcome(at index: Index, of id: ServerID) -> String? { outcomes[id]?.removeValue(forKey: index) }
}
