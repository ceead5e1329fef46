import Checkers
import JournalProtocol
import Vocabulary

/// Checks that each epoch has one writer, and that no node acts below its promise. The history survives crashes.
struct EpochRules: Sendable {
  private struct Grant: Hashable {
    let epoch: Epoch
    let node: ServerID
  }

  var conventions = Conventions.all
  private let nodes: ServerSet
  /// The client that received each grant.
  private var grantees: [Grant: ClientID] = [:]
  /// The highest epoch that each node has granted or executed a request from.
  private var promises: [ServerID: Epoch] = [:]
  /// The client that used each epoch first.
  private var writers: [Epoch: ClientID] = [:]

  init(nodes: ServerSet) { self.nodes = nodes }

  /// Checks a reply that a node has sent.
  mutating func check(
    _ reply: JournalReply, to request: JournalRequest, from client: ClientID, by node: ServerID
  ) throws(Violation) {
    guard !reply.isRefusal else { return }
    switch request {
    case .lastPromise, .read: break
    case .segment(_, _, let epoch): try raisePromise(of: node, to: epoch, for: request)
    case .newEpoch(let epoch):
      if let earlier = grantees.updateValue(client, forKey: Grant(epoch: epoch, node: node)) {
        let grants = "Expected \(node) to grant epoch \(epoch) only once, but it granted it to \(earlier) and then"
        try conventions.require(earlier == client, .safety(.oneWriter), "\(grants) to \(client).")
        try conventions.require(false, .convention(.oneWriter), "\(grants) again.")
      }
      try raisePromise(of: node, to: epoch, for: request)
    }
  }

  private mutating func raisePromise(of node: ServerID, to epoch: Epoch, for request: JournalRequest) throws(Violation)
  {
    let promise = promises[node] ?? .zero
    try conventions.require(
      epoch >= promise, .safety(.fencing),
      "\(node) has promised epoch \(promise). Expected it to refuse \"\(request)\", but it executed the request.")
    promises[node] = epoch
  }

  /// Checks the promise that a node shows after an event.
  func checkPromise(_ shown: Epoch, of node: ServerID) throws(Violation) {
    let promise = promises[node] ?? .zero
    try conventions.require(
      shown >= promise, .safety(.fencing),
      """
      \(node) has granted or executed a request from epoch \(promise). Expected its promise to be at least that high, \
      but it is \(shown).
      """)
  }

  /// Checks that a client that uses an epoch is the only one, and was granted it by a majority.
  mutating func checkOwner(of epoch: Epoch, is client: ClientID) throws(Violation) {
    let other = writers.updateValue(client, forKey: epoch) ?? client
    try require(other == client, .safety(.oneWriter), "\(other) and \(client) are both writers of epoch \(epoch).")
    func hasGranted(_ node: ServerID) -> Bool { grantees[Grant(epoch: epoch, node: node)] == client }
    try conventions.require(
      nodes.majoritySatisfies(hasGranted), .safety(.oneWriter),
      """
      \(client) uses epoch \(epoch). Expected a majority to have granted it that epoch, but only \
      \(ServerSet(nodes.filter(hasGranted))) did.
      """)
  }
}
