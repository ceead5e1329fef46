import Bytes
import KeyValue
import Vocabulary

/// A client of a cluster's key-value store, for programs.
///
/// It is the client of lesson 6, on sockets. That client finds the leader by its route table, repeats a request
/// until it knows the outcome, and numbers its calls in a session, so that the cluster executes each of them once. This
/// one owns its connections and its clock. Each method returns when the cluster has replied.
///
/// A client makes one call at a time. A program with several threads gives each of them a client of its own.
public final class StoreClient {
  private var caller: StoreCaller
  private let settings: ServiceSettings
  private var servers: [ServerID: Peer] = [:]
  private let cluster: String
  private let password: Password?
  /// Why servers have refused this client, since they last accepted it.
  private var refusals: [ServerID: String] = [:]
  /// Whether a request of the current call has been sent.
  private var hasSent = false
  /// The latest request, as long as its server is not connected.
  private var unsent: (PeerFrame, to: ServerID)?

  /// A client of the servers at these addresses, which it connects to when they are needed.
  ///
  /// - Throws: `ClusterFailure`, if there are no servers.
  public convenience init(
    of addresses: [ServerID: Address], in cluster: String = "raft", group: Int = 0,
    settings: ServiceSettings = NodePlan.settings.service
  ) throws(ClusterFailure) {
    try self.init(of: addresses, in: cluster, group: group, password: nil, settings: settings)
  }

  /// A client of a cluster that may have a password. The client and each server prove to each other that they know it,
  /// without sending it. Keys and values are not encrypted.
  ///
  /// - Throws: `ClusterFailure`, if there are no servers.
  public init(
    of addresses: [ServerID: Address], in cluster: String = "raft", group: Int = 0, password: Password?,
    settings: ServiceSettings = NodePlan.settings.service
  ) throws(ClusterFailure) {
    guard !addresses.isEmpty else { throw ClusterFailure("a client needs the address of at least one server") }
    (self.cluster, self.password, self.settings) = (cluster, password, settings)
    caller = StoreCaller(1, of: group, at: ServerSet(addresses.keys.sorted()), settings)
    for (id, address) in addresses { connect(to: id, at: address) }
  }

  private func connect(to id: ServerID, at address: Address) {
    let greeting = PeerFrame.clientGreeting(ClientGreeting(cluster: cluster))
    servers[id] = Peer(id, at: address, password: password, from: .now) { greeting }
  }

  // MARK: Calls

  /// The value of a key, or nil if it has none.
  public func get(_ key: String) throws(StoreFailure) -> [UInt8]? {
    if case .value(let value) = try execute(.get(key)) { value } else { nil }
  }

  /// Sets the value of a key.
  public func put(_ key: String, _ value: [UInt8]) throws(StoreFailure) { _ = try execute(.put(key, value)) }

  /// Removes a key and its value.
  public func delete(_ key: String) throws(StoreFailure) { _ = try execute(.delete(key)) }

  /// Sets the value of a key if its present value is the expected one. Nil stands for no value. Returns whether it was.
  public func compareAndSwap(
    _ key: String, _ expected: [UInt8]?, _ value: [UInt8]
  ) throws(StoreFailure) -> Bool {
    try execute(.compareAndSwap(key, expected, value)) == .swapped(true)
  }

  /// Has the cluster execute a command.
  public func execute(_ command: StoreCommand) throws(StoreFailure) -> StoreResult {
    // The server would close the connection for a frame this long, and the client could not tell what became of it.
    if let error = CountingStore.validationError(for: command) { throw .refused(error) }
    if caller.isSpent { beginAnew() }
    hasSent = false
    caller.call(command.bytes)
    while true {
      switch turn() {
      case .done(let result)?: return (try? StoreResult(result)) ?? .notUnderstood
      case .refused(let reason)?: throw .refused(hasSent ? reason : firstRefusal ?? reason)
      case .unknown?: throw .unknown
      case nil:
        guard !hasSent, refusals.count == servers.count, let reason = firstRefusal else { continue }
        beginAnew()
        throw .refused(reason)
      }
    }
  }

  private var firstRefusal: String? { refusals.min { $0.key < $1.key }?.value }

  /// Takes a new session, and new connections: a late response on an old one could be taken for one in the new session.
  private func beginAnew() {
    caller = StoreCaller(caller.name, of: caller.group, at: ServerSet(servers.keys.sorted()), settings)
    for (id, server) in servers { connect(to: id, at: server.address) }
    (refusals, unsent) = ([:], nil)
  }

  // MARK: Events

  /// Sends what is to be sent, waits for something to happen, and handles it. Returns the outcome of the call, if there
  /// is one now.
  private func turn() -> CallOutcome? {
    while let (request, group, id, client) = caller.takeRequest() {
      unsent = (.request(request, in: group, from: client), to: id)
    }
    for server in servers.values { server.connect(at: .now) }
    if let (frame, id) = unsent, servers[id]?.hasAnswered ?? true {
      servers[id]?.send(frame)
      (unsent, hasSent) = (nil, true)
    }
    var sockets = WatchedSockets()
    for server in servers.values { server.flush(at: .now) }
    for case let (connection, wantsToWrite)? in servers.values.map({ $0.watched }) {
      sockets.add(connection.socket, toWrite: wantsToWrite)
    }
    let deadline = (servers.values.map { $0.deadline } + [caller.retry]).compactMap { $0 }.min()
    sockets.wait(until: deadline ?? .now + .seconds(1))
    for id in servers.keys.sorted() {
      for response in responses(of: id, sockets) {
        if let outcome = caller.receive(response, from: id) { return outcome }
      }
    }
    guard let retry = caller.retry, retry <= .now else { return nil }
    return caller.retryTimerFired()
  }

  /// What a server has sent. A server that is not among those that are known is remembered.
  private func responses(of id: ServerID, _ sockets: WatchedSockets) -> [Response] {
    guard let server = servers[id] else { return [] }
    var responses: [Response] = []
    func handle(_ frame: PeerFrame) {
      refusals[id] = nil
      switch frame {
      case .response(let response, _): responses.append(response)
      case .addresses(let addresses):
        for other in addresses where servers[other.id] == nil {
          if let address = try? Address(other.address) { connect(to: other.id, at: address) }
        }
      default: break
      }
    }
    do throws(Undecodable) {
      try server.receive(sockets, at: .now, deliver: handle)
    } catch {
      refusals[id] = "the connection to \(server.address) failed: \(error)"
    }
    return responses
  }
}

/// Why a call has no result.
public enum StoreFailure: Error, Hashable, CustomStringConvertible {
  /// The command was not executed, and will not be. Why, in words.
  case refused(String)
  /// No majority has replied for some seconds, or the result is lost. The command may have been executed, or may be
  /// executed later, but not twice.
  case unknown

  /// Why a command is refused if no server could open a session.
  package static let noLeader = "no leader was found, and nothing was executed: try again"

  /// The failure in words.
  public var description: String {
    switch self {
    case .refused(let reason): reason
    case .unknown: "the outcome is not known: the command may have been executed, or may be later"
    }
  }
}
