import Checkers
import Simulator
import Vocabulary

/// The users of a lesson's service, whom an `Adversary` directs.
package struct Users<Server: RaftServer>: Sendable {
  fileprivate let makeClient: @Sendable (CheckedCluster<Server>) -> Server.Client
  fileprivate let workload: Workload
  let finalCommands: [[UInt8]]
  let read: [UInt8]?
  let effort: Int

  /// - Parameters:
  ///   - finalCommands: the calls that end an attack. Their results show whether anything was lost.
  ///   - read: a command that any server accepts without a session.
  ///   - effort: how many times longer an attack is than one without clients.
  package init(
    workload: @escaping Workload, finalCommands: [[UInt8]], read: [UInt8]? = nil, effort: Int = 2,
    makeClient: @escaping @Sendable (CheckedCluster<Server>) -> Server.Client
  ) {
    self.makeClient = makeClient
    self.workload = workload
    self.finalCommands = finalCommands
    self.read = read
    self.effort = effort
  }

  /// Adds the clients that an attack needs. The last one makes only the final calls.
  package func join(_ cluster: inout CheckedCluster<Server>) {
    cluster.simulation.add((1...4).map { _ in makeClient(cluster) })
  }
}

/// The adversary's moves with clients.
extension Adversary {
  /// A scripted client, whose identifier no other client has.
  var visitor: ClientID { ClientID((cluster.simulation.clients.ids.last?.number ?? 0) + 1) }

  /// Lets a client make a call, or continue one, for a few messages. It may reach only some servers.
  mutating func makeCall() throws(Violation) {
    guard let client = try startCall() else { return }
    try serve(client, by: subset(of: cluster.servers, probability: pick([0.7, 1, 1])), limit: pick([1, 3, 6, 20, 40]))
  }

  /// Gives a client, by default a random one, a new call. A busy client rarely gets one.
  mutating func startCall(by chosen: ClientID? = nil) throws(Violation) -> ClientID? {
    let clients = cluster.simulation.clients
    guard let users, let client = chosen ?? random.element(of: clients.ids.dropLast()) else { return nil }
    if isIdle(client) || random.chance(0.05), let command = users.workload(client, clients.calls.count, &random) {
      try execute(.call(command, client))
    }
    return client
  }

  mutating func makeFinalCalls() throws(Violation) {
    guard let users, let client = cluster.simulation.clients.ids.last else { return }
    for command in users.finalCommands where isIdle(client) {
      try execute(.call(command, client))
      try serve(client, by: cluster.servers, limit: 50 * users.effort)
    }
  }

  /// Makes a service's leader append an entry.
  mutating func openSession(at id: ServerID) throws(Violation) { try request(.open, nil, at: id) }

  mutating func request(_ call: Request.Call, _ consistency: ReadConsistency?, at id: ServerID) throws(Violation) {
    // The offset avoids the numbers that a test has used for the same client.
    let number = UInt64(1_000_000 + runner.executed.count)
    try handle(.request(Request(number: number, call, consistency: consistency), from: visitor), at: id)
  }

  func isIdle(_ client: ClientID) -> Bool { cluster.isIdle(client) }

  mutating func serve(_ client: ClientID, by group: ServerSet, limit: Int) throws(Violation) {
    let end = runner.executed.count + limit
    for _ in 0..<4 {
      try talk(group, and: client, limit: max(0, end - runner.executed.count)) { $0.isIdle(client) }
      guard !isIdle(client), runner.executed.count < end else { return }
      try execute(.retry(client))
    }
  }
}

extension CheckedCluster {
  fileprivate func isIdle(_ client: ClientID) -> Bool {
    simulation.clients.calls.last { $0.client == client }.map { $0.outcome != nil } ?? true
  }
}
