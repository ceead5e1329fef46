import Cluster
import Foundation
import Persistence
import Vocabulary

/// Runs a `Node` on a thread of its own, and publishes its status and its states.
final class NodeLoop<Machine: ReplicatedStateMachine>: Sendable {
  private typealias TypedNode = Node<Durable<TypedServer<Machine>>>

  private struct State {
    var status: RaftStatus
    var observers: [UUID: AsyncStream<Leadership>.Continuation] = [:]
    var isStopping = false
    /// How the server ended. It is set once the ports are closed and the folder is unlocked.
    var end: Result<Void, ClusterFailure>?
    var endHandlers: [@Sendable (Result<Void, ClusterFailure>) -> Void] = []
  }

  private let state: Locked<State>
  let stateObservers = StateObservers<Machine>()

  /// How long the thread can take to notice `stop`, or a new observer.
  private static var pollInterval: Duration { .milliseconds(50) }

  private init(_ status: RaftStatus) { state = Locked(State(status: status)) }

  var status: RaftStatus { state.withLock { $0.status } }

  // MARK: Starting and stopping

  /// Starts a server, and returns once it has read its folder and opened its ports.
  static func start(
    _ configuration: NodeConfiguration, log: @escaping @Sendable (String) -> Void
  ) async throws -> NodeLoop {
    guard !(Machine.self is AnyClass) else {
      throw ClusterFailure("\(Machine.self) must be a struct or an enum, not a class")
    }
    guard configuration.groups == 1, configuration.settings.reads.mode != .log else {
      throw ClusterFailure(
        "a RaftNode runs one group, and its queries bypass the log: keep the default settings for both")
    }
    return try await withCheckedThrowingContinuation { started in
      let thread = Thread {
        guard let (loop, end) = serve(configuration, log: log, started: started) else { return }
        loop.finish(end)
      }
      thread.stackSize = LargeStack.size
      thread.start()
    }
  }

  /// Runs the event loop. The node is deallocated on return, which releases its ports and its folder.
  private static func serve(
    _ configuration: NodeConfiguration, log: @escaping (String) -> Void,
    started: CheckedContinuation<NodeLoop, any Error>
  ) -> (NodeLoop, Result<Void, ClusterFailure>)? {
    var configuration = configuration
    configuration.acceptsClientAdministration = true
    configuration.service = .typed
    let node: TypedNode
    do { node = try Node(configuration, log: log) } catch {
      started.resume(throwing: error)
      return nil
    }
    let loop = NodeLoop(RaftStatus(of: node, configuration.id))
    started.resume(returning: loop)
    return (loop, Result { () throws(ClusterFailure) in try loop.run(node, configuration.id, log: log) })
  }

  private func run(_ node: TypedNode, _ id: ServerID, log: (String) -> Void) throws(ClusterFailure) {
    var throttle = ObservationThrottle()
    var hasLoggedInitialState = false
    while !state.withLock({ $0.isStopping }) {
      let start = throttle.isObserved ? ObservationThrottle.threadTime : nil
      try node.turn(waitingAtMost: min(Self.pollInterval, throttle.delay(at: .now) ?? Self.pollInterval))
      if let start { throttle.recordRound(costing: ObservationThrottle.threadTime - start) }

      publish(RaftStatus(of: node, id))
      guard let version = node.withServer({ $0.server.stateVersion }) else { continue }
      if version.hasReplacedInitialState, !hasLoggedInitialState {
        hasLoggedInitialState = true
        log(Self.initialStateNotice(of: id, node.withServer { $0.server.executor.unrestoredProperty }))
      }
      guard throttle.delay(at: .now) == nil, stateObservers.isWaiting(for: version) else { continue }
      stateObservers.deliver(node.server().server.executor.machine.machine, version)
      throttle.recordDelivery(at: .now)
    }
    try node.handOverLeadership()
  }

  /// The log line for an initial state that `init()` no longer creates. A property that is not restored is no reason to
  /// stop, because `apply` may not depend on it, as with a version number.
  private static func initialStateNotice(of id: ServerID, _ unrestored: PropertyChange?) -> String {
    guard let unrestored else {
      return "\(id) uses the initial state in its log, which differs from the one that `init()` now creates"
    }
    let excerpts = [unrestored.path.debugDescription, unrestored.before, unrestored.after].map { $0.truncated(to: 100) }
    return """
      warning: the property \(excerpts[0]) is \(excerpts[1]) in the cluster's initial state, but \(id) restores it as \
      \(excerpts[2]). If `apply` depends on it, the replicas will diverge: stop \(id), and declare the property with \
      `var` so that it is decoded (see "Changing your types" in Notes/guides/state-machine.md)
      """
  }

  /// Stops the server, and waits for it even if the task is cancelled.
  ///
  /// - Throws: the server's failure, if it had one.
  func stop() async throws(ClusterFailure) {
    state.withLock { $0.isStopping = true }
    try await withCheckedContinuation { continuation in onEnd { continuation.resume(returning: $0) } }.get()
  }

  /// Calls `handler` once the server has ended, whether it was stopped or has failed.
  func onEnd(_ handler: @escaping @Sendable (Result<Void, ClusterFailure>) -> Void) {
    let end = state.withLock { state in
      if state.end == nil { state.endHandlers.append(handler) }
      return state.end
    }
    if let end { handler(end) }
  }

  private func finish(_ end: Result<Void, ClusterFailure>) {
    publish(status.stopped)
    stateObservers.finish()
    let (handlers, observers) = state.withLock { state in
      defer {
        state.end = end
        state.endHandlers = []
      }
      return (state.endHandlers, state.observers.values)
    }
    for observer in observers { observer.finish() }
    for handler in handlers { handler(end) }
  }

  // MARK: Leadership

  func observeLeadership() -> AsyncStream<Leadership> {
    let (stream, observer) = AsyncStream.makeStream(of: Leadership.self, bufferingPolicy: .bufferingNewest(64))
    let id = UUID()
    observer.onTermination = { [weak self] _ in _ = self?.state.withLock { $0.observers.removeValue(forKey: id) } }
    let hasEnded = state.withLock { state in
      // No task is waiting for the stream yet, so this resumes none.
      observer.yield(state.status.leadership)
      state.observers[id] = observer
      return state.end != nil
    }
    if hasEnded { observer.finish() }
    return stream
  }

  private func publish(_ status: RaftStatus) {
    let observers = state.withLock { state in
      defer { state.status = status }
      return status.leadership == state.status.leadership ? [] : Array(state.observers.values)
    }
    for observer in observers { observer.yield(status.leadership) }
  }
}
