import KeyValue
import Vocabulary

/// Commands that a connection has submitted to the store.
struct StoreWork {
  let pipeline: BatchedRequest.Pipeline
  let client: ClientID

  var listsKeys: Bool { pipeline.commands.contains(where: \.listsKeys) }
}

/// The outcome of a connection's commands.
enum StoreOutcome {
  /// At least the first command was executed.
  case done(BatchedRequest.Result)
  /// Nothing was executed, for this reason.
  case refused(String)
  /// The commands may have been executed or may still be executed later, but at most once.
  case unknown
}

/// Batches the commands of many Redis connections into a few calls to the service.
///
/// The batcher has a small pool of `StoreCaller`s. Commands that arrive while all callers are busy are combined into
/// the next call, which needs only one request, one log entry and one response. Many clients therefore cost little more
/// than one, and an idle connection needs no session.
final class RequestBatcher {
  let group: GroupID
  private let servers: ServerSet
  private let settings: ServiceSettings
  /// Each caller, with the work in its current call.
  private var calls: [(caller: StoreCaller, work: [StoreWork], listsKeys: Bool)] = []
  private var waiting: [StoreWork] = []
  /// The latest notice of a leader, for new callers.
  private var leader: Notice?

  /// The maximum number of calls in flight. With two, one can be written to disk while the other is on the network.
  private static let maxCalls = 2
  /// The number of keys, or of bytes, at which a call is full.
  private static let callLimit = (weight: 4096, size: 1 << 20)

  init(of group: GroupID, at servers: ServerSet, _ settings: ServiceSettings) {
    self.group = group
    self.servers = servers
    self.settings = settings
  }

  /// When the next retry timer expires.
  var deadline: MonotonicInstant? { calls.reduce(nil) { earlier($0, $1.caller.retry) } }

  /// Queues commands for the next free caller.
  func add(_ work: StoreWork) { waiting.append(work) }

  /// Drops the unsent work of a closed connection.
  func cancelWork(of client: ClientID) { waiting.removeAll { $0.client == client } }

  /// Drops all unsent work, and returns its clients.
  func takeWaitingClients() -> [ClientID] {
    defer { waiting = [] }
    return waiting.map(\.client)
  }

  /// Whether there is a request to send, or work to start and a caller to start it.
  var canBegin: Bool {
    calls.contains { $0.caller.hasRequest }
      || (hasReadyWork && (calls.count < Self.maxCalls || calls.contains { $0.caller.isFree }))
  }

  /// Whether any queued work may start. Only one call at a time may list keys, because a leader can execute all pending
  /// reads in a single event.
  private var hasReadyWork: Bool { waiting.contains { !$0.listsKeys || !isListingKeys } }

  private var isListingKeys: Bool { calls.contains { $0.listsKeys && !$0.caller.isFree } }

  /// Starts as many calls as possible and appends the requests to send.
  func takeRequests(into requests: inout [StoreRequest], using clientIDs: inout ClientIDAllocator) {
    while hasReadyWork, let index = freeCaller(&clientIDs) {
      calls[index].work = takeWork()
      calls[index].listsKeys = calls[index].work.contains(where: \.listsKeys)
      calls[index].caller.call(BatchedRequest(pipelines: calls[index].work.map(\.pipeline)).bytes)
    }
    for (caller, _, _) in calls { while let request = caller.takeRequest() { requests.append(request) } }
  }

  private func freeCaller(_ clientIDs: inout ClientIDAllocator) -> Int? {
    calls.removeAll { $0.caller.needsReplacement }
    if let index = calls.firstIndex(where: { $0.caller.isFree }) { return index }
    guard calls.count < Self.maxCalls else { return nil }
    calls.append((StoreCaller(clientIDs.allocate(), of: group, at: servers, settings), [], false))
    if let leader { calls.last?.caller.receive(leader) }
    return calls.count - 1
  }

  /// Removes up to one full call of queued work.
  private func takeWork() -> [StoreWork] {
    var taken: [StoreWork] = []
    var remaining: [StoreWork] = []
    var weight = 0
    var size = 0
    let isListingKeys = isListingKeys
    taken.reserveCapacity(waiting.count)
    for work in waiting {
      if weight >= Self.callLimit.weight || size >= Self.callLimit.size || (isListingKeys && work.listsKeys) {
        remaining.append(work)
      } else {
        for command in work.pipeline.commands {
          weight += command.weight
          size += command.size
        }
        taken.append(work)
      }
    }
    waiting = remaining
    return taken
  }

  /// Handles a server's response. Returns each client's outcome if the call has ended.
  func receive(_ response: Response, from server: ServerID, to caller: ClientID) -> [(ClientID, StoreOutcome)] {
    guard let index = calls.firstIndex(where: { $0.caller.clientID == caller }) else { return [] }
    return splitOutcome(calls[index].caller.receive(response, from: server), ofCallAt: index)
  }

  /// Passes a notice to all callers.
  func receive(_ notice: Notice) {
    if case .leader = notice { leader = notice }
    for (caller, _, _) in calls { caller.receive(notice) }
  }

  /// Handles expired retry timers. Returns the outcomes of the calls that timed out.
  func fireTimers(at now: MonotonicInstant, connected: ServerSet) -> [(ClientID, StoreOutcome)] {
    calls.indices.flatMap { index -> [(ClientID, StoreOutcome)] in
      let caller = calls[index].caller
      guard let retry = caller.retry, retry <= now else { return [] }
      return splitOutcome(caller.retryTimerFired(connected: connected), ofCallAt: index)
    }
  }

  /// Splits a call's outcome among its clients. Work that exceeded the call's budget returns to the front of the queue.
  private func splitOutcome(_ outcome: CallOutcome?, ofCallAt index: Int) -> [(ClientID, StoreOutcome)] {
    guard let outcome else { return [] }
    let work = calls[index].work
    calls[index].work = []
    if case .refused(let reason) = outcome { return work.map { ($0.client, .refused(reason)) } }
    guard case .done(let bytes) = outcome, let results = try? BatchedRequest.results(in: bytes),
      results.count == work.count
    else { return work.map { ($0.client, .unknown) } }
    let pairs = zip(work, results)
    waiting.insert(contentsOf: pairs.filter { $1.executed == 0 }.map(\.0), at: 0)
    return pairs.compactMap { $1.executed == 0 ? nil : ($0.client, .done($1)) }
  }
}
