import Cluster

/// A TCP proxy for the connections from one server to another. It can block, delay or drop them.
final class TrialLink {
  /// The condition of one direction of the link.
  enum LinkState: Equatable {
    case open
    /// All data is delayed by the given duration.
    case delayed(Duration)
    /// No data is forwarded.
    case cut
  }

  let port: UInt16
  /// The condition of the direction from the connecting server.
  var requests = LinkState.open
  /// The condition of the direction back to the connecting server.
  var replies = LinkState.open
  /// Whether connections are dropped at random.
  var isFlapping = false
  /// The number of request bytes forwarded.
  private(set) var forwardedBytes = 0
  private let listener: Socket
  private let target: SocketAddress
  private var connections: [(requests: Stream, replies: Stream)] = []

  /// One direction of a connection, with its data in flight.
  private struct Stream {
    let source: Connection
    let sink: Connection
    var inFlight: [(due: MonotonicInstant, bytes: [UInt8])] = []

    /// Reads new data and forwards the data that is due. Returns the number of bytes forwarded.
    @discardableResult
    mutating func forward(in state: LinkState, _ sockets: WatchedSockets) -> Int {
      if sockets.isReadable(source.socket) {
        source.receive(limit: 1 << 20)
        let delay = if case .delayed(let delay) = state { delay } else { Duration.zero }
        inFlight.append((.now + delay, Array(source.input)))
        source.consume(source.input.count)
      }
      guard state != .cut else { return 0 }
      var bytes: [UInt8] = []
      while let first = inFlight.first, first.due <= .now { bytes += inFlight.removeFirst().bytes }
      sink.send(bytes)
      sink.flush()
      return bytes.count
    }
  }

  init(to address: Address) throws(ClusterFailure) {
    listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    port = listener.port
    target = try address.resolved()
  }

  /// Restores the link. If it was cut, its connections and their data in flight are dropped.
  func heal() {
    if requests == .cut || replies == .cut { connections = [] }
    requests = .open
    replies = .open
    isFlapping = false
  }

  func watch(_ sockets: inout WatchedSockets) {
    sockets.add(listener)
    for connection in connections {
      for end in [connection.requests.sink, connection.replies.sink] {
        sockets.add(end.socket, toWrite: end.backlog > 0)
      }
    }
  }

  func advance(_ sockets: WatchedSockets) {
    while let socket = sockets.isReadable(listener) ? listener.accepted() : nil {
      guard requests != .cut, let targetSocket = Socket.connecting(to: target) else { continue }
      let inbound = Connection(socket)
      let outbound = Connection(targetSocket)
      connections.append((Stream(source: inbound, sink: outbound), Stream(source: outbound, sink: inbound)))
    }
    if isFlapping, Int.random(in: 0..<20) == 0 { connections = [] }
    for index in connections.indices {
      forwardedBytes += connections[index].requests.forward(in: requests, sockets)
      connections[index].replies.forward(in: replies, sockets)
    }
    connections.removeAll { !$0.requests.source.isOpen || !$0.replies.source.isOpen }
  }
}
