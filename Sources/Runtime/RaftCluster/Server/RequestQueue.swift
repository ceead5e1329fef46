import Cluster
import Vocabulary

/// The requests that need a server's time, in round-robin order: commands to validate, and queries to answer.
struct RequestQueue: Hashable, Sendable {
  struct Item: Hashable, Sendable {
    let client: ClientID
    let request: Request
    /// The entry that must be applied first.
    let index: Index
    var progress: BatchProgress
    let arrival = MonotonicInstant.now
    /// When the first query was run.
    var start: MonotonicInstant?
  }

  private var items: [Item] = []
  /// The number of each client's latest batch of queries. A client's ID lasts only as long as its connection, so the
  /// response cannot be lost, and a retry needs none.
  private var latestQueries: [ClientID: UInt64] = [:]

  private static let maxRememberedClients = 8192

  /// Queues a new request, unless it is a retry. A client makes one call at a time, so it replaces an earlier one.
  mutating func add(_ item: Item) {
    let number = item.request.number
    if item.progress.kind == .queries {
      if latestQueries.count >= Self.maxRememberedClients { latestQueries = [:] }
      guard latestQueries.updateValue(number, forKey: item.client) != number else { return }
    }
    guard let index = items.firstIndex(where: { $0.client == item.client }) else { return items.append(item) }
    if items[index].request.number < number { items[index] = item }
  }

  /// Puts an unfinished request behind the others.
  mutating func requeue(_ item: Item) { items.append(item) }

  var isEmpty: Bool { items.isEmpty }

  func contains(_ client: ClientID) -> Bool { items.contains { $0.client == client } }

  /// Removes the first request that need not wait for further entries.
  mutating func takeReady(applied: Index) -> Item? {
    items.firstIndex { $0.index <= applied }.map { items.remove(at: $0) }
  }
}
