import Vocabulary

/// What a server tells a client about itself, in its first frame and whenever its identity changes.
///
/// It has the form of an admin command, which clients of earlier releases ignore:
///
///     SERVER id service takesBatches isEstablished founder=folder…
struct ServerIntroduction {
  private static let keyword = "SERVER"

  let server: ServerID
  let service: ServiceKind
  /// Whether the state machine is `Batched`, and so may implement the commands of `StoreClient`.
  let takesBatches: Bool
  /// The cluster's identity, of which only the founders and their folder numbers are sent.
  let identity: ClusterIdentity

  var frame: PeerFrame {
    let words = [Self.keyword, "\(server.number)", service.rawValue, "\(takesBatches)", "\(identity.isEstablished)"]
    let founders = identity.founders.map { id in "\(id.number)=\(identity.folders[id]?.description ?? "?")" }
    return .order(words + founders, from: 1)
  }
}

extension ServerIntroduction {
  /// Reads an introduction, or returns nil for any other frame.
  init?(_ frame: PeerFrame) {
    func id(_ word: some StringProtocol) -> ServerID? { Int(word).flatMap { ServerID(exactly: $0) } }
    guard case .order(let words, _, _) = frame, words.count >= 5, words[0] == Self.keyword,
      let server = id(words[1]), let service = ServiceKind(rawValue: words[2])
    else { return nil }
    var identity = ClusterIdentity(folders: [:], isEstablished: words[4] == "true")
    for word in words[5...] {
      let parts = word.split(separator: "=")
      guard parts.count == 2, let founder = id(parts[0]) else { continue }
      identity.founders.insert(founder)
      identity.folders[founder] = UInt64(parts[1])
    }
    self.init(server: server, service: service, takesBatches: words[3] == "true", identity: identity)
  }
}
