import Dispatch
import Synchronization

/// Resolves a host name on a background thread, because a lookup can take seconds and must not delay heartbeats.
final class HostLookup: Sendable {
  enum Outcome: Sendable {
    case found([SocketAddress])
    case unknown
  }

  private let state: Mutex<Outcome?>

  /// Starts the lookup. A numeric address is resolved immediately.
  init(_ address: Address) {
    state = Mutex(address.numeric.map { .found([$0]) })
    guard outcome == nil else { return }
    DispatchQueue.global().async {
      let resolved = try? address.allResolved()
      self.state.withLock { $0 = resolved.map { .found($0) } ?? .unknown }
    }
  }

  /// The result, or nil while the lookup is in progress.
  var outcome: Outcome? { state.withLock { $0 } }
}
