import Dispatch
import Synchronization

/// Finds a host by its name, in another thread: that can take seconds, and a server has heartbeats to send.
final class HostLookup: Sendable {
  enum Outcome: Sendable {
    case found(SocketAddress)
    case unknown
  }

  private let state: Mutex<Outcome?>

  /// Begins to look a host up. If the address has its number instead of its name, there is nothing to look up.
  init(_ address: Address) {
    state = Mutex(address.numbered.map { .found($0) })
    guard outcome == nil else { return }
    DispatchQueue.global().async {
      let place = try? address.resolved()
      self.state.withLock { $0 = place.map { .found($0) } ?? .unknown }
    }
  }

  /// Where the host is, or nil as long as that is not known.
  var outcome: Outcome? { state.withLock { $0 } }
}
