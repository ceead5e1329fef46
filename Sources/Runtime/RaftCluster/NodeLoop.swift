import Availability
import Cluster
import Foundation
import Persistence
import Reads
import Vocabulary

/// Runs a `Node` on a thread of its own, and publishes its status.
final class NodeLoop: Sendable {
  private struct State {
    var status: RaftStatus
    var observers: [UUID: AsyncStream<Leadership>.Continuation] = [:]
    var isStopping = false
    /// How the server ended. It is set once the ports are closed and the folder is unlocked.
    var end: Result<Void, ClusterFailure>?
    var endHandlers: [@Sendable (Result<Void, ClusterFailure>) -> Void] = []
  }

  private let state: Locked<State>

  /// How long the thread can take to notice `stop`.
  private static let stopInterval = Duration.milliseconds(50)

  private init(_ status: RaftStatus) { state = Locked(State(status: status)) }

  var status: RaftStatus { state.withLock { $0.status } }

  // MARK: Starting and stopping

  /// Starts a server, and returns once it has read its folder and opened its ports.
  static func start<Machine: ReplicatedStateMachine>(
    _ machine: Machine.Type, _ configuration: NodeConfiguration, log: @escaping @Sendable (String) -> Void
  ) async throws -> NodeLoop {
    guard !(machine is AnyClass) else { throw ClusterFailure("\(machine) must be a struct or an enum, not a class") }
    guard configuration.groups == 1, configuration.settings.reads.mode != .log else {
      throw ClusterFailure(
        "a RaftNode runs one group, and its queries bypass the log: keep the default settings for both")
    }
    return try await withCheckedThrowingContinuation { started in
      let thread = Thread {
        guard let (loop, end) = serve(machine, configuration, log: log, started: started) else { return }
        loop.finish(end)
      }
      // The default on macOS is 512 KiB, which a recursive state machine could overflow.
      thread.stackSize = 8 << 20
      thread.start()
    }
  }

  /// Runs the event loop. The node is deallocated on return, which releases its ports and its folder.
  private static func serve<Machine: ReplicatedStateMachine>(
    _ machine: Machine.Type, _ configuration: NodeConfiguration, log: @escaping (String) -> Void,
    started: CheckedContinuation<NodeLoop, any Error>
  ) -> (NodeLoop, Result<Void, ClusterFailure>)? {
    var configuration = configuration
    configuration.acceptsClientAdministration = true
    let node: Node<Durable<ReadingServer<TypedMachine<Machine>, AvailableServer>>>
    do { node = try Node(configuration, log: log) } catch {
      started.resume(throwing: error)
      return nil
    }
    let loop = NodeLoop(RaftStatus(of: node.server(), configuration.id))
    started.resume(returning: loop)
    let end = Result { () throws(ClusterFailure) in
      while !loop.state.withLock({ $0.isStopping }) {
        try node.turn(waitingAtMost: stopInterval)
        loop.publish(RaftStatus(of: node.server(), configuration.id))
      }
    }
    return (loop, end)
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
    let (handlers, observers) = state.withLock { state in
      defer { (state.end, state.endHandlers) = (end, []) }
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
