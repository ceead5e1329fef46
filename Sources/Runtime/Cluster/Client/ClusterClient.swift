import Bytes
import Vocabulary

/// A blocking client for a cluster that runs any state machine. Commands and results are bytes.
///
/// It runs lesson 6's `Client` over TCP. That client finds the leader with a route table, retries requests, and numbers
/// its calls within a session so that the cluster executes each command at most once.
///
/// A client makes one call at a time and is not thread-safe. Use one client per thread.
public final class ClusterClient {
  /// The maximum size of a command, in bytes.
  public static let maxCommandSize = PeerFrame.maxRequestLength - 1024

  private var caller: StoreCaller
  private let settings: ServiceSettings
  private var servers: [ServerID: Peer] = [:]
  private let cluster: String
  private let password: Password?
  /// The latest connection error for each server. It is cleared when the server accepts the client.
  private var refusals: [ServerID: String] = [:]
  /// Whether a request of the current call has been sent.
  private var hasSent = false
  /// The latest request, held until its server is connected.
  private var unsent: (PeerFrame, to: ServerID)?

  /// Creates a client for the servers at the given addresses. It connects on the first call.
  ///
  /// - Throws: `ClusterFailure` if `addresses` is empty.
  public init(
    of addresses: [ServerID: Address], in cluster: String, group: Int = 0, password: Password? = nil,
    settings: ServiceSettings = NodeConfiguration.settings.service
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

  /// Executes a command on the cluster and returns the state machine's result.
  ///
  /// - Throws: `StoreFailure.refused` if the command was not executed, or `.unknown` if it may have been.
  public func execute(_ command: [UInt8]) throws(StoreFailure) -> [UInt8] {
    guard command.count <= Self.maxCommandSize else {
      throw .refused("a command can have at most \(Self.maxCommandSize) bytes, but this one has \(command.count)")
    }
    return try execute(command, isBatched: false)
  }

  func execute(_ command: [UInt8], isBatched: Bool) throws(StoreFailure) -> [UInt8] {
    if caller.isSpent { beginAnew() }
    hasSent = false
    caller.call(command, isBatched: isBatched)
    while true {
      switch turn() {
      case .done(let result)?: return result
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

  /// Starts a new session on new connections, so that a late response cannot be mistaken for one in the new session.
  private func beginAnew() {
    caller = StoreCaller(caller.name, of: caller.group, at: ServerSet(servers.keys.sorted()), settings)
    for (id, server) in servers { connect(to: id, at: server.address) }
    (refusals, unsent) = ([:], nil)
  }

  // MARK: Events

  /// Sends pending requests, then waits for and handles one round of events. Returns the call's outcome if it has
  /// ended.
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

  /// Returns the responses received from a server, and connects to any new servers that it announces.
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
