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
  var words: [String] {
    let words = ["\(server.number)", service.rawValue, "\(takesBatches)", "\(identity.isEstablished)"]
    let founders = identity.founders.map { id in "\(id.number)=\(identity.folders[id]?.description ?? "?")" }
    return words + founders
  }
}

extension ServerIntroduction {
  init?(_ words: [String]) {
    func id(_ word: some StringProtocol) -> ServerID? { Int(word).flatMap { ServerID(exactly: $0) } }
    guard words.count >= 4, let server = id(words[0]), let service = ServiceKind(rawValue: words[1]) else { return nil }
    var identity = ClusterIdentity(folders: [:], isEstablished: words[3] == "true")
    for word in words[4...] {
      let parts = word.split(separator: "=")
      guard parts.count == 2, let founder = id(parts[0]) else { continue }
      identity.founders.insert(founder)
      identity.folders[founder] = UInt64(parts[1])
    }
    self.init(server: server, service: service, takesBatches: words[2] == "true", identity: identity)
  }
}
