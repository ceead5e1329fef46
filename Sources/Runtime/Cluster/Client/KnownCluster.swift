import Vocabulary

/// What a client knows about its cluster. All of the client's connections share it, under the client's lock if any.
///
/// A restored backup keeps its cluster's name, so the client adopts one identity and refuses all others for life.
package final class KnownCluster {
  let name: String
  let password: Password?
  private let service: ServiceKind
  /// The other kinds of service whose encodings a byte-level client's commands have had.
  private var compatibleServices: Set<ServiceKind> = []
  /// For a node's own client, that node. It alone determines the cluster.
  let localServer: ServerID?
  private(set) var identity: ClusterIdentity?

  /// The servers whose addresses are known.
  private(set) var ids: ServerSet
  private let configured: [ServerID: Address]
  /// Each server's address according to each of its peers. They differ while some have outdated lists.
  private var announced: [ServerID: [ServerID: Address]] = [:]

  package init(
    _ name: String, running service: ServiceKind, at addresses: [ServerID: Address], password: Password?,
    localServer: ServerID? = nil
  ) {
    self.name = name
    self.service = service
    self.password = password
    self.localServer = localServer
    configured = addresses
    ids = ServerSet(addresses.keys)
  }

  // MARK: Identity

  /// Lets a byte-level client use another kind of service if it encodes that service's commands itself.
  func prepare(for command: [UInt8]) {
    if Request(number: 0, .command(command, in: .zero)).hasOneCommand { compatibleServices.insert(.keyValue) }
    if command.first == TypedFormat.commandsTag || command.first == TypedFormat.queriesTag {
      compatibleServices.insert(.typed)
    }
  }

  /// Why the client must not use a server, or nil if nothing is known against it.
  func rejectionReason(to server: ServerIntroduction) -> String? {
    let isCompatible = compatibleServices.contains(server.service) || (service == .keyValue && server.takesBatches)
    guard server.service == service || isCompatible else {
      return "this client is for \(service.name), but \(server.server) runs \(server.service.name)"
    }
    guard let identity, server.identity.isEstablished, !identity.hasSameFounding(as: server.identity) else {
      return nil
    }
    return
      "this client belongs to the cluster \(name.printable) (\(identity)), but \(server.server) belongs to another "
      + "cluster of that name (\(server.identity)); if the cluster was restored or recreated, restart the client"
  }

  /// Adopts an identity if the servers' introductions determine one.
  ///
  /// The first server to answer may be a stray, so the largest cluster is chosen, and only once the `awaited` servers
  /// that have yet to answer could not change the result.
  func chooseIdentity(among servers: [ServerID: ServerIntroduction], awaiting awaited: Int) {
    guard identity == nil else { return }
    let votes = ServerSet(servers.keys).compactMap { servers[$0]?.identity }.filter(\.isEstablished)
    if let localServer {
      return identity = servers[localServer].flatMap { votes.first(where: $0.identity.hasSameFounding) }
    }
    func size(_ cluster: ClusterIdentity) -> Int { votes.count(where: cluster.hasSameFounding) }
    guard let largest = votes.max(by: { size($0) < size($1) }) else { return }
    let runnerUp = votes.filter { !largest.hasSameFounding(as: $0) }.map(size).max() ?? 0
    if size(largest) > runnerUp + awaited { identity = largest }
  }

  // MARK: Addresses

  /// Records the addresses that a server of this cluster has announced.
  func learn(_ addresses: [ServerAddress], from source: ServerID) {
    for server in addresses {
      guard let address = try? Address(server.address) else { continue }
      announced[server.id, default: [:]][source] = address
      ids.insert(server.id)
    }
  }

  /// The addresses at which a server may be. A given one comes first and is never dropped, because the announced ones
  /// may be unreachable, as behind NAT.
  func addresses(of id: ServerID) -> [Address] {
    let others = Set((announced[id] ?? [:]).values).filter { $0 != configured[id] }
    return [configured[id]].compactMap(\.self) + others.sorted { $0.description < $1.description }
  }

  /// The address to try after a server did not answer at `failed`.
  func address(of id: ServerID, after failed: Address) -> Address {
    let all = addresses(of: id)
    return all.drop { $0 != failed }.dropFirst().first ?? all.first ?? failed
  }

  /// Whether a server has moved away from an address at which `occupant` now answers.
  func hasMoved(_ id: ServerID, from address: Address, nowUsedBy occupant: ServerID) -> Bool {
    occupant != id && announced[occupant]?.values.contains(address) == true && addresses(of: id).count > 1
  }
}
