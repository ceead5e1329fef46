import Vocabulary

/// A one-way connection between two servers, or between a client and a server.
public struct Link: Hashable, Sendable {
  /// The range of message latencies. If the latency varies, messages can be reordered.
  public var latency: ClosedRange<Duration> {
    get { .nanoseconds(nanoseconds.lowerBound) ... .nanoseconds(nanoseconds.upperBound) }
    set { nanoseconds = newValue.lowerBound.nanoseconds...newValue.upperBound.nanoseconds }
  }
  private var nanoseconds: ClosedRange<Int64>

  /// The probability that a message is lost.
  public var loss = 0.0
  /// The probability that a message arrives twice.
  public var duplication = 0.0
  /// The probability that a message is delayed by up to `maxDelay`, which lets many later messages overtake it.
  public var delay = 0.0
  /// The maximum extra latency of a delayed message.
  public var maxDelay = Duration.seconds(1)
  /// Whether the link drops all messages.
  public var isCut = false
  /// The bandwidth in bytes per second, or nil for unlimited bandwidth. Messages are transmitted one at a time.
  public var bytesPerSecond: Int?
  /// If set, the link alternates between working and dropping everything, each for this duration.
  public var flapping: Duration?

  /// Creates a healthy link with the given latency.
  public init(latency: ClosedRange<Duration> = .milliseconds(1) ... .milliseconds(5)) {
    nanoseconds = latency.lowerBound.nanoseconds...latency.upperBound.nanoseconds
  }

  /// Returns whether the link drops every message sent at this time.
  func isDown(at now: Instant) -> Bool {
    guard !isCut else { return true }
    guard let flapping else { return false }
    return (now.nanoseconds / max(1, flapping.nanoseconds)) % 2 == 1
  }

  /// Draws the latency of a message, in nanoseconds.
  func drawLatency(_ random: inout Random) -> Int64 {
    let base = random.number(in: nanoseconds)
    return random.chance(delay) ? base + random.number(in: 0...maxDelay.nanoseconds) : base
  }
}

/// Maps links to array indices. The links between servers come first, followed by the links of each client.
///
/// Clients have no links to each other, so the array grows linearly and can support thousands of clients.
struct LinkIndex: Hashable, Sendable {
  let servers: Int
  var clients = 0

  /// The number of links.
  var count: Int { servers * servers + 2 * servers * clients }

  func link(from sender: ServerID, to receiver: ServerID) -> Int { sender.position * servers + receiver.position }

  func requests(of client: ClientID, to server: ServerID) -> Int {
    servers * servers + 2 * (client.position * servers + server.position)
  }

  func responses(of server: ServerID, to client: ClientID) -> Int { requests(of: client, to: server) + 1 }
}

/// All links between servers and between clients and servers. Each direction is a separate link.
public struct Network: Hashable, Sendable {
  private(set) var linkIndex: LinkIndex
  private var links: [Link]
  private let healthy: Link

  init(servers: Int, each link: Link) {
    linkIndex = LinkIndex(servers: servers)
    healthy = link
    links = Array(repeating: link, count: linkIndex.count)
  }

  /// The link from one server to another.
  public subscript(sender: ServerID, receiver: ServerID) -> Link {
    get { links[linkIndex.link(from: sender, to: receiver)] }
    set { links[linkIndex.link(from: sender, to: receiver)] = newValue }
  }

  /// The link that carries a client's requests to a server.
  public subscript(requestsOf client: ClientID, to server: ServerID) -> Link {
    get { links[linkIndex.requests(of: client, to: server)] }
    set { links[linkIndex.requests(of: client, to: server)] = newValue }
  }

  /// The link that carries a server's responses to a client.
  public subscript(responsesOf server: ServerID, to client: ClientID) -> Link {
    get { links[linkIndex.responses(of: server, to: client)] }
    set { links[linkIndex.responses(of: server, to: client)] = newValue }
  }

  subscript(index: Int) -> Link { links[index] }

  /// Grows the network to `count` clients. New links are healthy.
  mutating func setClients(_ count: Int) {
    linkIndex.clients = count
    links += Array(repeating: healthy, count: linkIndex.count - links.count)
  }

  /// Applies the same change to every link.
  public mutating func changeAll(_ change: (inout Link) -> Void) {
    for index in links.indices { change(&links[index]) }
  }

  /// Cuts the links from `senders` to `receivers`, in that direction only.
  public mutating func cut(from senders: ServerSet, to receivers: ServerSet) {
    for sender in senders {
      for receiver in receivers where receiver != sender { self[sender, receiver].isCut = true }
    }
  }

  /// Cuts the links between the two sides, in both directions.
  public mutating func partition(_ side: ServerSet, from other: ServerSet) {
    cut(from: side, to: other)
    cut(from: other, to: side)
  }

  /// Cuts the links between a client and these servers, in both directions.
  public mutating func cut(_ client: ClientID, from group: ServerSet) {
    setCut(true, between: client, and: group)
  }

  /// Restores the cut links between a client and these servers, in both directions.
  public mutating func reconnect(_ client: ClientID, to group: ServerSet) {
    setCut(false, between: client, and: group)
  }

  private mutating func setCut(_ isCut: Bool, between client: ClientID, and group: ServerSet) {
    for server in group {
      self[requestsOf: client, to: server].isCut = isCut
      self[responsesOf: server, to: client].isCut = isCut
    }
  }

  /// Restores the cut links from `senders` to `receivers`, in that direction only.
  public mutating func reconnect(from senders: ServerSet, to receivers: ServerSet) {
    for sender in senders {
      for receiver in receivers where receiver != sender { self[sender, receiver].isCut = false }
    }
  }

  /// Resets every link to its initial, healthy state.
  public mutating func heal() {
    links = Array(repeating: healthy, count: linkIndex.count)
  }
}

/// The traffic sent over a link, including lost messages.
public struct Traffic: Hashable, Sendable {
  /// The number of messages.
  public private(set) var messages = 0
  /// The number of bytes, assuming a compact encoding.
  public private(set) var bytes = 0

  mutating func count(_ size: Int) {
    messages += 1
    bytes += size
  }
}
