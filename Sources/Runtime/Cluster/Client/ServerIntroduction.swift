import Vocabulary

/// What a server tells a client about itself, in its first frame and whenever its identity changes.
package struct ServerIntroduction: Equatable {
  let server: ServerID
  let service: ServiceKind
  /// Whether the state machine is `Batched`, and so may implement the commands of `StoreClient`.
  let takesBatches: Bool
  /// The cluster's identity, of which only the founders and their folder numbers are sent.
  let identity: ClusterIdentity

  /// The arguments of `Notice.server`.
  var arguments: [String] {
    let header = ["\(server.number)", service.rawValue, "\(takesBatches)", "\(identity.isEstablished)"]
    let founders = identity.founders.map { id in "\(id.number)=\(identity.folders[id]?.description ?? "?")" }
    return header + founders
  }
}

extension ServerIntroduction {
  init?(_ arguments: [String]) {
    func id(_ argument: some StringProtocol) -> ServerID? { Int(argument).flatMap { ServerID(exactly: $0) } }
    guard arguments.count >= 4, let server = id(arguments[0]), let service = ServiceKind(rawValue: arguments[1]) else {
      return nil
    }
    var identity = ClusterIdentity(folders: [:], isEstablished: arguments[3] == "true")
    for argument in arguments[4...] {
      let parts = argument.split(separator: "=")
      guard parts.count == 2, let founder = id(parts[0]) else { continue }
      identity.founders.insert(founder)
      identity.folders[founder] = UInt64(parts[1])
    }
    self.init(server: server, service: service, takesBatches: arguments[2] == "true", identity: identity)
  }
}
