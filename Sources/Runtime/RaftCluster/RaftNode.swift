// The RaftCluster module replicates a typed state machine on real servers, with an async API. A service needs no other
// import; see Notes/guides/state-machine.md.
//
// A service conforms to `ReplicatedStateMachine`. `TypedServer` combines it with the lessons' servers, and
// `RaftNode` runs that on the `Cluster` module's event loop. `RaftClient` sends calls over TCP, through one `Channel`
// for each kind of call. A node's own calls use such a client too.
//
// Start with ReplicatedStateMachine.swift, then read this file, Server/TypedServer.swift and
// Client/BatchChannel.swift.

import Cluster
import Vocabulary

/// A running server of a replicated service. Every node accepts all calls, whether or not it is the leader.
public struct RaftNode<Machine: ReplicatedStateMachine>: Sendable {
  private let loop: NodeLoop<Machine>
  private let client: RaftClient<Machine>

  /// Runs a server for the duration of `body`, on a thread of its own.
  ///
  /// When `body` ends, for example because the task is cancelled, the node hands over any leadership, fails its
  /// pending calls, closes its ports and unlocks its folder before this method returns. If the server fails, `body` is
  /// cancelled.
  ///
  /// - Parameter log: receives the server's log lines. By default, they go to standard error, each with its time.
  /// - Throws: `ClusterFailure` if the server cannot start or must stop, and any error from `body`.
  public static func run<Value: Sendable>(
    _ configuration: NodeConfiguration, log: (@Sendable (String) -> Void)? = nil,
    isolation: isolated (any Actor)? = #isolation, body: @escaping (RaftNode) async throws -> Value
  ) async throws -> Value {
    let log = log ?? { LogOutput.print($0) }
    let client = try RaftClient<Machine>(of: configuration)
    defer { client.loop.stop() }
    let loop = try await NodeLoop<Machine>.start(configuration, log: log)
    // A separate task lets a failure cancel `body` but not the caller. Capturing `isolation` keeps the caller's actor.
    let task = Task {
      _ = isolation
      return try await body(RaftNode(loop: loop, client: client))
    }
    loop.onEnd { _ in task.cancel() }
    let result = await withTaskCancellationHandler {
      await task.result
    } onCancel: {
      task.cancel()
    }
    try await loop.stop()
    return try result.get()
  }

  /// Runs a server until the task is cancelled.
  ///
  /// - Throws: `ClusterFailure` if the server cannot start or must stop.
  @_disfavoredOverload
  public static func run(_ configuration: NodeConfiguration, log: (@Sendable (String) -> Void)? = nil) async throws {
    try await run(configuration, log: log) { node in for await _ in node.leadership {} }
  }

  /// This server's view of the cluster. It can lag behind, so do not base a command's correctness on it.
  public var status: RaftStatus { loop.status }

  /// The current leadership, and then every change. The sequence ends when the node stops or the task is cancelled.
  ///
  /// Each access creates an independent sequence. It keeps the latest 64 changes for a slow consumer.
  public var leadership: AsyncStream<Leadership> { loop.observeLeadership() }

  /// This server's state, now and whenever commands have changed it. A slow observer skips states.
  ///
  /// A state reflects only committed commands, but it can lag behind the cluster, especially after a restart. Use it to
  /// learn that there is work, and a command to claim that work.
  public var states: AppliedStates<Machine> { AppliedStates(observers: loop.stateObservers) }

  /// Replicates a command and returns its result, like `RaftClient.submit`.
  @discardableResult
  public func submit(
    _ command: Machine.Command, timeout: Duration = .seconds(10)
  ) async throws(RaftError) -> Machine.Output {
    try await client.submit(command, timeout: timeout)
  }

  /// Answers a query linearizably, like `RaftClient.query`.
  public func query(_ query: Machine.Query, timeout: Duration = .seconds(10)) async throws(RaftError) -> Machine.Answer
  {
    try await client.query(query, timeout: timeout)
  }

  /// Changes the voters or the learners, like `RaftClient.changeMembership`.
  public func changeMembership(_ change: MembershipChange, timeout: Duration = .seconds(60)) async throws(RaftError) {
    try await client.changeMembership(change, timeout: timeout)
  }

  /// Transfers leadership, like `RaftClient.transferLeadership`.
  public func transferLeadership(to target: ServerID? = nil, timeout: Duration = .seconds(10)) async throws(RaftError) {
    try await client.transferLeadership(to: target, timeout: timeout)
  }
}
