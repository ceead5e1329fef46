import KeyValue
import Vocabulary

/// Has the service execute what many connections ask for, in few calls.
///
/// A few callers take turns. What connections ask for while all callers wait for responses goes with the next call: one
/// request, one entry of the log and one response. So many clients cost little more than one, and a connection that is
/// idle needs no session.
final class SharedCalls {
  private let group: GroupID
  private let servers: ServerSet
  private let settings: ServiceSettings
  private var callers: [StoreCaller] = []
  private var waiting: [StoreWork] = []

  /// How many calls are under way at most: while one travels, the next can be written to the disks.
  private static let mostCalls = 2
  /// How many commands a call has at most, and from how many bytes on no more are added to it.
  private static let longestCall = (commands: 4096, bytes: 1 << 20)

  init(of group: GroupID, at servers: ServerSet, _ settings: ServiceSettings) {
    self.group = group
    self.servers = servers
    self.settings = settings
  }

  /// When the next retry timer runs out.
  var deadline: Moment? { callers.reduce(nil) { earlier($0, $1.retry) } }

  /// Has commands executed as soon as a caller is free.
  func add(_ work: StoreWork) { waiting.append(work) }

  /// Whether something waits, and a caller is free.
  var canBegin: Bool { !waiting.isEmpty && (callers.count < Self.mostCalls || callers.contains { $0.isFree }) }

  /// Begins the calls that can begin now, and takes the requests that are to be sent.
  func takeRequests(into requests: inout [StoreRequest], naming names: inout ClientNames) {
    while !waiting.isEmpty, let caller = freeCaller(&names) { caller.call(for: takeWork()) }
    for caller in callers { while let request = caller.takeRequest() { requests.append(request) } }
  }

  private func freeCaller(_ names: inout ClientNames) -> StoreCaller? {
    callers.removeAll { $0.isSpent }
    if let caller = callers.first(where: { $0.isFree }) { return caller }
    guard callers.count < Self.mostCalls else { return nil }
    callers.append(StoreCaller(names.take(), of: group, at: servers, settings))
    return callers.last
  }

  /// Takes as much of what waits as makes a call.
  private func takeWork() -> [StoreWork] {
    var (commands, bytes) = (0, 0)
    let work = waiting.prefix { part in
      defer {
        commands += part.commands.count
        bytes += part.commands.reduce(0) { $0 + $1.size }
      }
      return commands < Self.longestCall.commands && bytes < Self.longestCall.bytes
    }
    defer { waiting.removeFirst(work.count) }
    return Array(work)
  }

  /// Handles a server's response. Returns what came of the call, if it has ended.
  func receive(
    _ response: Response, from server: ServerID, to caller: ClientID
  ) -> [(ClientID, StoreOutcome)] {
    callers.first { $0.name == caller }?.receive(response, from: server) ?? []
  }

  /// Handles the timeouts of retry timers. Returns what came of the calls that are given up.
  func fireTimers(at now: Moment) -> [(ClientID, StoreOutcome)] {
    callers.flatMap { caller in caller.retry.map { $0 <= now } ?? false ? caller.retryTimerFired() : [] }
  }
}
