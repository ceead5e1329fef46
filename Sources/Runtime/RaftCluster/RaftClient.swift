import Bytes
import Cluster
import Vocabulary

/// A client of a cluster of `RaftNode`s.
///
/// Create one per process, and share it between tasks. It finds the leader, retries each call until its deadline, and
/// combines concurrent calls into batches. The cluster executes each command at most once. The client has one thread,
/// which ends with the connections when the client is deallocated.
///
/// A client stays with the cluster that it first uses. A restored backup is another cluster, and needs a new client.
public final class RaftClient<Machine: ReplicatedStateMachine>: Sendable {
  let loop: ClientLoop

  /// Creates a client. It connects on the first call, and learns the addresses of any other servers from these.
  ///
  /// - Parameter maxPendingCalls: further concurrent calls fail at once with `RaftError.Cause.queueFull`.
  /// - Throws: `ClusterFailure` if `servers` is empty, `maxPendingCalls` is not positive, or no socket is available.
  public init(
    of servers: [ServerID: Address], in cluster: String, password: Password? = nil, maxPendingCalls: Int = 4096
  ) throws(ClusterFailure) {
    guard !servers.isEmpty else { throw ClusterFailure("a client needs the address of at least one server") }
    guard maxPendingCalls > 0 else { throw ClusterFailure("maxPendingCalls must be positive, not \(maxPendingCalls)") }
    loop = try ClientLoop(
      servers: servers, cluster: cluster, password: password, localServer: nil, maxCalls: maxPendingCalls)
  }

  /// Creates a node's own client, which belongs to that node's cluster whichever servers answer first.
  init(of node: NodeConfiguration) throws(ClusterFailure) {
    var servers = node.addresses
    servers[node.id] = node.listen ?? servers[node.id]
    loop = try ClientLoop(
      servers: servers, cluster: node.cluster, password: node.password, localServer: node.id, maxCalls: 4096)
  }

  deinit { loop.stop() }

  // MARK: Commands and queries

  /// Replicates a command, and returns its result once the leader has applied it.
  ///
  /// - Throws: `RaftError`, which says whether the command may have been executed, also if the task is cancelled.
  @discardableResult
  public func submit(
    _ command: Machine.Command, timeout: Duration = .seconds(10)
  ) async throws(RaftError) -> Machine.Output {
    try await call(.command, command, timeout: timeout)
  }

  /// Answers a query without a log entry. The answer reflects every command that completed before the call began.
  ///
  /// - Throws: `RaftError.notExecuted`.
  public func query(_ query: Machine.Query, timeout: Duration = .seconds(10)) async throws(RaftError) -> Machine.Answer
  {
    try await call(.query, query, timeout: timeout)
  }

  private func call<Value: Decodable>(
    _ kind: PendingCall.Kind, _ request: some Encodable & Sendable, timeout: Duration
  ) async throws(RaftError) -> Value {
    let json: [UInt8]
    do { json = try kind == .command ? CanonicalJSON.encodeCommand(request) : CanonicalJSON.encode(request) } catch {
      throw .notExecuted(.refused("cannot encode it: \(CanonicalJSON.explanation(of: error))"))
    }
    guard json.count <= CallBatch.maxCallSize else {
      throw .notExecuted(.refused("its encoding has \(json.count) bytes, but the limit is \(CallBatch.maxCallSize)"))
    }
    let result = try await loop.call(kind, json, timeout: timeout)
    do throws(Undecodable) { return try CanonicalJSON.decode(result) } catch {
      throw kind.hasEffect ? .outcomeUnknown(.other(error.description)) : .notExecuted(.other(error.description))
    }
  }

  // MARK: Administration

  /// Changes the voters or the learners, and returns once the change is committed. A new server must be running with
  /// `NodeConfiguration.isJoining`; it catches up before it votes.
  ///
  /// - Throws: `RaftError`. After `outcomeUnknown`, check `status(of:)`.
  public func changeMembership(_ change: MembershipChange, timeout: Duration = .seconds(60)) async throws(RaftError) {
    guard change != .replace(with: []) else { throw .notExecuted(.refused("a cluster needs at least one voter")) }
    try await administer(.change(change), timeout: timeout)
  }

  /// Transfers leadership to a voter or, if nil, to the most up-to-date one that has no long backlog of unapplied
  /// entries. Returns once the new leader is elected.
  ///
  /// - Throws: `RaftError`.
  public func transferLeadership(to target: ServerID? = nil, timeout: Duration = .seconds(10)) async throws(RaftError) {
    try await administer(.transfer(to: target), timeout: timeout)
  }

  /// Returns one server's view of the cluster.
  ///
  /// - Throws: `RaftError.notExecuted`.
  public func status(of server: ServerID, timeout: Duration = .seconds(10)) async throws(RaftError) -> RaftStatus {
    let text = try await administer(.status, as: .status(of: server), timeout: timeout)
    guard let status = RaftStatus(text, of: server) else {
      throw .notExecuted(.other("\(server)'s status is malformed"))
    }
    return status
  }

  @discardableResult
  private func administer(
    _ command: AdminCommand, as kind: PendingCall.Kind = .change, timeout: Duration
  ) async throws(RaftError) -> String {
    let reply = try await loop.call(kind, Array(command.arguments.joined(separator: " ").utf8), timeout: timeout)
    return String(decoding: reply, as: UTF8.self)
  }
}
