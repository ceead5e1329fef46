import Cluster
import Vocabulary

/// Sends admin commands to one server, or to any server, which then forwards them to the leader.
///
/// They have no session, so one is sent again only after a server has replied that it did not start.
final class AdminChannel: Channel {
  let servers: ServerConnections
  var waiting: [PendingCall] = []
  private(set) var retry: MonotonicInstant?
  private(set) var timeoutReason: String?
  /// The call that is waiting for a server's reply.
  private var current: (call: PendingCall, server: ServerID)?
  private let target: ServerID?
  private var attempts = 0

  private static let retryInterval = Duration.milliseconds(100)

  init(_ servers: ServerConnections, target: ServerID?) { (self.servers, self.target) = (servers, target) }

  func advance() {
    if let (call, server) = current {
      if !servers.isConnected(to: server) { call.fail(.other("the connection to \(server) was lost")) }
      guard call.hasEnded else { return }
      // A late reply must not be mistaken for the next call's.
      servers.reset()
      (current, timeoutReason) = (nil, nil)
    }
    if let retry, .now < retry { return }
    retry = nil
    waiting.removeAll { $0.hasEnded }
    let connected = servers.ids.filter { servers.isConnected(to: $0) && $0 == target ?? $0 }
    guard !waiting.isEmpty, !connected.isEmpty else { return }
    let (call, server) = (waiting.removeFirst(), connected[attempts % connected.count])
    let words = call.request.split(separator: UInt8(ascii: " ")).map { String(decoding: $0, as: UTF8.self) }
    (call.isSent, current, timeoutReason) = (true, (call, server), "it was still in progress")
    servers.send(.order(words, from: 1), to: server)
  }

  func receive(_ frame: PeerFrame, from server: ServerID) {
    guard case .outcome(let result, _) = frame, let (call, asked) = current, server == asked else { return }
    (call.isSent, current, timeoutReason) = (result.kind == .unknown, nil, nil)
    switch result.kind {
    case .done: call.succeed(with: Array(result.text.utf8))
    case .failed: call.fail(.refused(result.text))
    case .unknown: call.fail(.other(result.text))
    case .tooEarly:
      (attempts, retry, timeoutReason) = (attempts + 1, .now + Self.retryInterval, result.text)
      waiting.insert(call, at: 0)
    }
  }
}
