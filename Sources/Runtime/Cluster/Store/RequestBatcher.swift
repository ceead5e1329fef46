import KeyValue
import Vocabulary

/// Commands that a connection wants the store to execute.
struct StoreWork {
  let pipeline: BatchedRequest.Pipeline
  let client: ClientID

  var listsKeys: Bool { pipeline.commands.contains(where: \.listsKeys) }
}

/// What came of a connection's commands.
enum StoreOutcome {
  /// At least the first of them was executed.
  case done(BatchedRequest.Result)
  /// Nothing was executed, for this reason.
  case refused(String)
  /// The commands may have been executed, or may be executed later, but not twice.
  case unknown
}

/// Has the service execute what many connections ask for, in few calls.
///
/// A few callers take turns. What connections ask for while all callers wait for responses goes with the next call: one
/// request, one entry of the log and one response. So many clients cost little more than one, and a connection that is
/// idle needs no session.
final class RequestBatcher {
  private let group: GroupID
  private let servers: ServerSet
  private let settings: ServiceSettings
  /// Each caller, with the work of the call that it is making.
  private var calls: [(caller: StoreCaller, work: [StoreWork], listsKeys: Bool)] = []
  private var waiting: [StoreWork] = []

  /// How many calls are under way at most: while one travels, the next can be written to the disks.
  private static let maxCalls = 2
  /// The number of keys, or of bytes, at which a call is full.
  private static let fullCall = (weight: 4096, size: 1 << 20)

  init(of group: GroupID, at servers: ServerSet, _ settings: ServiceSettings) {
    self.group = group
    self.servers = servers
    self.settings = settings
  }

  /// When the next retry timer runs out.
  var deadline: MonotonicInstant? { calls.reduce(nil) { earlier($0, $1.caller.retry) } }

  /// Has commands executed as soon as a caller is free.
  func add(_ work: StoreWork) { waiting.append(work) }

  /// Drops the work of a connection that is gone, unless it has been sent.
  func cancelWork(of client: ClientID) { waiting.removeAll { $0.client == client } }

  /// Whether something waits, and a caller is free.
  var canBegin: Bool { hasReadyWork && (calls.count < Self.maxCalls || calls.contains { $0.caller.isFree }) }

  /// Whether some work may begin. Only one call at a time lists keys: a leader can answer all reads in one event.
  private var hasReadyWork: Bool { waiting.contains { !$0.listsKeys || !isListingKeys } }

  private var isListingKeys: Bool { calls.contains { $0.listsKeys && !$0.caller.isFree } }

  /// Begins the calls that can begin now, and takes the requests that are to be sent.
  func takeRequests(into requests: inout [StoreRequest], naming names: inout ClientNames) {
    while hasReadyWork, let place = freeCaller(&names) {
      calls[place].work = takeWork()
      calls[place].listsKeys = calls[place].work.contains(where: \.listsKeys)
      calls[place].caller.call(BatchedRequest(pipelines: calls[place].work.map(\.pipeline)).bytes)
    }
    for (caller, _, _) in calls { while let request = caller.takeRequest() { requests.append(request) } }
  }

  private func freeCaller(_ names: inout ClientNames) -> Int? {
    calls.removeAll { $0.caller.isSpent }
    if let place = calls.firstIndex(where: { $0.caller.isFree }) { return place }
    guard calls.count < Self.maxCalls else { return nil }
    calls.append((StoreCaller(names.take(), of: group, at: servers, settings), [], false))
    return calls.count - 1
  }

  /// Takes as much of what waits as makes a call.
  private func takeWork() -> [StoreWork] {
    var (taken, left) = ([StoreWork](), [StoreWork]())
    var (weight, size) = (0, 0)
    let isListingKeys = isListingKeys
    taken.reserveCapacity(waiting.count)
    for work in waiting {
      if weight >= Self.fullCall.weight || size >= Self.fullCall.size || (isListingKeys && work.listsKeys) {
        left.append(work)
      } else {
        for command in work.pipeline.commands { (weight, size) = (weight + command.weight, size + command.size) }
        taken.append(work)
      }
    }
    waiting = left
    return taken
  }

  /// Handles a server's response. Returns what came of the call, if it has ended.
  func receive(_ response: Response, from server: ServerID, to caller: ClientID) -> [(ClientID, StoreOutcome)] {
    guard let place = calls.firstIndex(where: { $0.caller.name == caller }) else { return [] }
    return divide(calls[place].caller.receive(response, from: server), ofCallAt: place)
  }

  /// Handles the timeouts of retry timers. Returns what came of the calls that are given up.
  func fireTimers(at now: MonotonicInstant) -> [(ClientID, StoreOutcome)] {
    calls.indices.flatMap { place in
      let caller = calls[place].caller
      return caller.retry.map { $0 <= now } ?? false ? divide(caller.retryTimerFired(), ofCallAt: place) : []
    }
  }

  /// Divides the outcome of a call among those who share it. Work that the call had no budget for goes first next time.
  private func divide(_ outcome: CallOutcome?, ofCallAt place: Int) -> [(ClientID, StoreOutcome)] {
    guard let outcome else { return [] }
    let work = calls[place].work
    calls[place].work = []
    if case .refused(let reason) = outcome { return work.map { ($0.client, .refused(reason)) } }
    guard case .done(let bytes) = outcome, let results = try? BatchedRequest.results(in: bytes),
      results.count == work.count
    else { return work.map { ($0.client, .unknown) } }
    let pairs = zip(work, results)
    waiting.insert(contentsOf: pairs.filter { $1.executed == 0 }.map(\.0), at: 0)
    return pairs.compactMap { $1.executed == 0 ? nil : ($0.client, .done($1)) }
  }
}
