import Dispatch
import Synchronization
import Vocabulary

/// Watches the sockets of idle clients, so that the event loop need not.
///
/// `poll` takes time for every socket in every round. Dispatch uses epoll or kqueue, which cost nothing until a socket
/// is ready. Only Redis clients are parked: servers and Swift clients send a probe every second.
final class IdleSockets {
  /// Becomes readable when a client is ready.
  let wakeUp: Socket
  private let signal: Socket
  private var sources: [ClientID: any DispatchSourceRead] = [:]
  private let ready = Inbox()
  private let queue = DispatchQueue(label: "idle sockets")

  private final class Inbox: Sendable { let clients = Mutex<[ClientID]>([]) }

  init?() {
    guard let pair = Socket.pair() else { return nil }
    (wakeUp, signal) = pair
  }

  deinit { for source in sources.values { source.cancel() } }

  /// Watches a client's socket until it is readable or broken, or the client is removed.
  func add(_ socket: Socket, of client: ClientID) {
    let source = DispatchSource.makeReadSource(fileDescriptor: socket.descriptor, queue: queue)
    source.setEventHandler { source.cancel() }
    // The descriptor must stay open until Dispatch has let go of it.
    source.setCancelHandler { [ready, signal] in
      withExtendedLifetime(socket) { ready.clients.withLock { $0.append(client) } }
      _ = signal.write([0])
    }
    sources[client] = source
    source.activate()
  }

  func remove(_ client: ClientID) { sources.removeValue(forKey: client)?.cancel() }

  /// Removes and returns the clients that are ready.
  func takeReady() -> [ClientID] {
    withUnsafeTemporaryAllocation(byteCount: 1024, alignment: 1) { _ = wakeUp.read(into: $0) }
    return ready.clients.withLock { clients in
      defer { clients = [] }
      return clients.filter { sources.removeValue(forKey: $0) != nil }
    }
  }
}
