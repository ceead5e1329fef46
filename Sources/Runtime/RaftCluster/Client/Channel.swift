import Cluster
import Vocabulary

/// Sends one kind of call to the cluster, one request at a time. It never blocks.
///
/// A server handles one request per connection at a time, so each kind has connections of its own.
protocol Channel: AnyObject {
  var servers: ServerConnections { get }
  /// The calls that have not been sent, oldest first.
  var waiting: [PendingCall] { get set }
  /// When `advance` must be called even without input.
  var retry: MonotonicInstant? { get }
  /// What the latest request is waiting for, if that is known.
  var timeoutReason: String? { get }

  /// Handles a frame from a server.
  func receive(_ frame: PeerFrame, from server: ServerID)

  /// Sends or resends a request if one is due.
  func advance()
}

extension Channel {
  /// What a call that times out now was waiting for.
  var timeoutDescription: String {
    let unreachable = ServerSet(servers.ids.filter { !servers.isConnected(to: $0) })
    let connections = unreachable.isEmpty ? nil : servers.refusal ?? "cannot connect to \(unreachable)"
    return [timeoutReason ?? "no server replied", connections].compactMap(\.self).joined(separator: "; ")
  }
}
