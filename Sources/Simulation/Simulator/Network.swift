import Vocabulary

/// One direction between two servers, or between a client and a server.
public struct Link: Hashable, Sendable {
  /// How long a message takes. Where this is a range, a later message can overtake an earlier one.
  public var latency: ClosedRange<Duration> {
    get { .nanoseconds(nanoseconds.lowerBound) ... .nanoseconds(nanoseconds.upperBound) }
    set { nanoseconds = newValue.lowerBound.nanoseconds...newValue.upperBound.nanoseconds }
  }
  private var nanoseconds: ClosedRange<Int64>

  /// The probability that a message is lost.
  public var loss = 0.0
  /// The probability that a message arrives twice.
  public var duplication = 0.0
  /// The probability that a message takes up to `longestDelay` more, and is overtaken by many others.
  public var delay = 0.0
  /// How much longer a delayed message takes at most.
  public var longestDelay = Duration.seconds(1)
  /// Whether all messages are lost.
  public var isCut = false
  /// How many bytes go over the link in a second, one message after another. Nil: their number makes no difference.
  public var bytesPerSecond: Int?
  /// If set, the link works for as long as this, then loses everything for as long again, and so on.
  public var flapping: Duration?

  /// A link that works, with this latency.
  public init(latency: ClosedRange<Duration> = .milliseconds(1) ... .milliseconds(5)) {
    nanoseconds = latency.lowerBound.nanoseconds...latency.upperBound.nanoseconds
  }

  /// Whether what is sent now is lost for sure.
  func isDown(at now: Instant) -> Bool {
    guard !isCut else { return true }
    guard let flapping else { return false }
    return (now.nanoseconds / max(1, flapping.nanoseconds)) % 2 == 1
  }

  /// How long a message takes that is sent now, in nanoseconds.
  func travelTime(_ random: inout Random) -> Int64 {
    let usual = random.number(in: nanoseconds)
    return random.chance(delay) ? usual + random.number(in: 0...longestDelay.nanoseconds) : usual
  }
}

/// Where each link stands in a list of all: first those between servers, then those of one client after another.
///
/// A client has links to and from servers only, so that there can be ten thousand clients.
struct LinkPlaces: Hashable, Sendable {
  let servers: Int
  var clients = 0

  /// How many links there are.
  var count: Int { servers * servers + 2 * servers * clients }

  func link(from sender: ServerID, to receiver: ServerID) -> Int { sender.position * servers + receiver.position }

  func requests(of client: ClientID, to server: ServerID) -> Int {
    servers * servers + 2 * (client.position * servers + server.position)
  }

  func responses(of server: ServerID, to client: ClientID) -> Int { requests(of: client, to: server) + 1 }
}

/// The links between all servers, and those between clients and servers, one for each direction.
public struct Network: Hashable, Sendable {
  private(set) var places: LinkPlaces
  private var links: [Link]
  private let healthy: Link

  init(servers: Int, each link: Link) {
    places = LinkPlaces(servers: servers)
    healthy = link
    links = Array(repeating: link, count: places.count)
  }

  /// The link from one server to another.
  public subscript(sender: ServerID, receiver: ServerID) -> Link {
    get { links[places.link(from: sender, to: receiver)] }
    set { links[places.link(from: sender, to: receiver)] = newValue }
  }

  /// The link over which a client's requests go to a server.
  public subscript(requestsOf client: ClientID, to server: ServerID) -> Link {
    get { links[places.requests(of: client, to: server)] }
    set { links[places.requests(of: client, to: server)] = newValue }
  }

  /// The link over which a server's responses go to a client.
  public subscript(responsesOf server: ServerID, to client: ClientID) -> Link {
    get { links[places.responses(of: server, to: client)] }
    set { links[places.responses(of: server, to: client)] = newValue }
  }

  subscript(place: Int) -> Link { links[place] }

  /// Makes links to and from this many clients in all. New links are healthy.
  mutating func setClients(_ count: Int) {
    places.clients = count
    links += Array(repeating: healthy, count: places.count - links.count)
  }

  /// Changes all links alike.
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

  /// Makes the cut links between a client and these servers work again, in both directions.
  public mutating func mend(_ client: ClientID, to group: ServerSet) {
    setCut(false, between: client, and: group)
  }

  private mutating func setCut(_ isCut: Bool, between client: ClientID, and group: ServerSet) {
    for server in group {
      self[requestsOf: client, to: server].isCut = isCut
      self[responsesOf: server, to: client].isCut = isCut
    }
  }

  /// Makes the cut links from `senders` to `receivers` work again, in that direction only.
  public mutating func mend(from senders: ServerSet, to receivers: ServerSet) {
    for sender in senders {
      for receiver in receivers where receiver != sender { self[sender, receiver].isCut = false }
    }
  }

  /// Makes every link what it was at the beginning.
  public mutating func heal() {
    links = Array(repeating: healthy, count: places.count)
  }
}

/// What went over a link, whether it arrived or not.
public struct Traffic: Hashable, Sendable {
  /// How many messages.
  public private(set) var messages = 0
  /// How many bytes, as a compact encoding would have them.
  public private(set) var bytes = 0

  mutating func count(_ size: Int) {
    messages += 1
    bytes += size
  }
}
