import Cluster

/// The connections of one server to another, which can be cut and slowed down: the one connects to this process, and
/// this process to the other.
final class TrialLink {
  /// What happens to the bytes that go one way.
  enum Passage: Equatable {
    case open
    /// Everything is under way for so long.
    case delayed(Duration)
    /// Nothing gets through.
    case cut
  }

  let port: UInt16
  /// The way from the server that connects, and the way back to it.
  var requests = Passage.open
  var replies = Passage.open
  /// Whether its connections break again and again.
  var isFlapping = false
  /// How many bytes of requests got through.
  private(set) var forwarded = 0
  private let listener: Socket
  private let target: SocketAddress
  private var ways: [(requests: Stream, replies: Stream)] = []

  /// One direction of a connection, and what is under way in it.
  private struct Stream {
    let source: Connection
    let sink: Connection
    var held: [(due: MonotonicInstant, bytes: [UInt8])] = []

    /// Reads what has arrived, and sends what is due. Returns how many bytes it has sent.
    @discardableResult
    mutating func forward(through passage: Passage, _ sockets: WatchedSockets) -> Int {
      if sockets.isReadable(source.socket) {
        source.receive(limit: 1 << 20)
        let delay = if case .delayed(let delay) = passage { delay } else { Duration.zero }
        held.append((.now + delay, Array(source.input)))
        source.remove(source.input.count)
      }
      guard passage != .cut else { return 0 }
      var bytes: [UInt8] = []
      while let first = held.first, first.due <= .now { bytes += held.removeFirst().bytes }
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

  /// Lets everything through again. After a cut what was under way is lost, and with it the connections.
  func heal() {
    if requests == .cut || replies == .cut { ways = [] }
    (requests, replies, isFlapping) = (.open, .open, false)
  }

  func watch(_ sockets: inout WatchedSockets) {
    sockets.add(listener)
    for way in ways {
      for end in [way.requests.sink, way.replies.sink] { sockets.add(end.socket, toWrite: end.backlog > 0) }
    }
  }

  func advance(_ sockets: WatchedSockets) {
    while let socket = sockets.isReadable(listener) ? listener.accepted() : nil {
      guard requests != .cut, let other = Socket.connecting(to: target) else { continue }
      let (near, far) = (Connection(socket), Connection(other))
      ways.append((Stream(source: near, sink: far), Stream(source: far, sink: near)))
    }
    if isFlapping, Int.random(in: 0..<20) == 0 { ways = [] }
    for place in ways.indices {
      forwarded += ways[place].requests.forward(through: requests, sockets)
      ways[place].replies.forward(through: replies, sockets)
    }
    ways.removeAll { !$0.requests.source.isOpen || !$0.replies.source.isOpen }
  }
}
