import Cluster

/// The way from one server to another, which can be cut and slowed down: the one connects to this process, and this
/// process to the other.
final class TrialLink {
  let port: UInt16
  /// Whether nothing gets through.
  private(set) var isCut = false
  /// Whether its connections break again and again.
  var isFlapping = false
  /// How many bytes got through.
  private(set) var forwarded = 0
  /// How long everything is under way.
  var delay = Duration.zero
  private let listener: Socket
  private let target: SocketAddress
  private var ways: [Way] = []

  /// A connection: its two halves, and what is between them.
  private struct Way {
    let near: Connection
    let far: Connection
    var held: [(due: Moment, bytes: [UInt8])] = []

    var isOpen: Bool { near.isOpen && far.isOpen }
  }

  init(to address: Address) throws(ClusterFailure) {
    listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    port = listener.port
    target = try address.resolved()
  }

  func cut() { isCut = true }

  /// Lets everything through again. What was under way is lost, and with it the connections.
  func heal() {
    if isCut { ways = [] }
    (isCut, isFlapping, delay) = (false, false, .zero)
  }

  func watch(_ sockets: inout WatchedSockets) {
    sockets.add(listener)
    for way in ways {
      sockets.add(way.near.socket)
      sockets.add(way.far.socket, toWrite: way.far.backlog > 0)
    }
  }

  func advance(_ sockets: WatchedSockets) {
    while let socket = sockets.isReadable(listener) ? listener.accepted() : nil {
      guard !isCut, let other = Socket.connecting(to: target) else { continue }
      ways.append(Way(near: Connection(socket), far: Connection(other)))
    }
    if isFlapping, Int.random(in: 0..<20) == 0 { ways = [] }
    for place in ways.indices { forward(&ways[place], sockets) }
    ways.removeAll { !$0.isOpen }
  }

  private func forward(_ way: inout Way, _ sockets: WatchedSockets) {
    if sockets.isReadable(way.near.socket) {
      way.near.receive(limit: 1 << 20)
      way.held.append((.now + delay, Array(way.near.input)))
      way.near.remove(way.near.input.count)
    }
    // The other side sends nothing, but it may close the connection.
    if sockets.isReadable(way.far.socket) { way.far.receive(limit: 1) }
    guard !isCut else { return }
    while let first = way.held.first, first.due <= .now {
      way.far.send(first.bytes)
      forwarded += first.bytes.count
      way.held.removeFirst()
    }
    way.far.flush()
  }
}
