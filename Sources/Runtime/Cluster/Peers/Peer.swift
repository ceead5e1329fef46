import Bytes
import Vocabulary

/// An outbound connection to a server, which reconnects with exponential backoff.
///
/// Servers and clients each connect to every server. They send requests on that connection and receive the replies on
/// it. Frames that cannot be sent are dropped, because servers and clients retry.
///
/// A network can fail silently, and a stuck proxy even acknowledges the data. The connection therefore carries a probe,
/// `Notice.alive`, every second, and is replaced if nothing comes back. The server sends the same notice while
/// *any* bytes arrive, because on a slow link the probe waits behind large frames.
final class Peer {
  /// The state of a new connection attempt.
  enum Attempt {
    /// The attempt is in progress.
    case started
    /// The host name could not be resolved.
    case unknownHost
  }

  /// The server's address.
  private(set) var address: Address
  /// Returns the address to try after the server did not answer at one.
  var nextAddress: (Address) -> Address = { $0 }
  private var isAddressSuspect = false
  /// The host is resolved again for each connection, because its IP address may have changed.
  private var lookup: HostLookup?
  /// The address of the latest attempt, the host's addresses that are left to try, and why the others failed.
  private(set) var socketAddress: SocketAddress?
  private var untried: [SocketAddress] = []
  private var causes: Set<String> = []
  /// Why there is no connection, for each of the host's addresses. Nil until all have failed, and once one answers.
  private(set) var failure: String?
  /// Creates the greeting for a new connection.
  private let greeting: () -> PeerFrame
  private let id: ServerID
  private let password: Password?
  private var handshake: Handshake?
  private var connection: Connection?
  /// Whether the TCP connection is established.
  private(set) var isConnected = false
  /// Whether the server has answered the greeting and been admitted.
  private(set) var hasAnswered = false
  /// Whether any connection has been answered or has failed.
  private(set) var wasTried = false
  /// The minimum election timeout that the server has reported on this connection, if any.
  private(set) var electionTimeout: Duration?
  /// The frames held until the server answers.
  private var held: [UInt8] = []
  /// Whether the other side closed the latest connection without answering, as a server of another version does.
  private(set) var wasRejected = false
  /// When the next attempt to connect is made.
  private(set) var nextAttempt: MonotonicInstant
  /// The backoff before the next attempt. It doubles whenever a connection fails or is short-lived.
  private var backoff = minBackoff
  private var latestAttempt: MonotonicInstant
  /// The deadline for sending delayed frames, or nil to send them with the next flush.
  private var flushDeadline: MonotonicInstant?
  /// When the next probe is due, or nil until the server has said how many it may miss.
  private var nextProbe: MonotonicInstant?
  /// The probes since the last input. Counting them instead of the time excludes this process's own pauses.
  private var unansweredProbes = 0
  private var maxUnansweredProbes = 5

  private static let minBackoff = Duration.milliseconds(20)
  private static let maxBackoff = Duration.seconds(1)
  static let connectTimeout = Duration.seconds(1)
  /// The timeout for the exchange of greetings.
  static let greetingTimeout = Duration.seconds(10)
  /// How long sent data may remain unacknowledged.
  static let maxSilence = Duration.seconds(3)
  /// The same once probes have taken over, because that timeout also expires if the other end only reads slowly.
  static let maxProbedSilence = Duration.seconds(600)
  static let probeInterval = Duration.seconds(1)
  /// The backlog at which delayed frames are sent immediately, because they justify their own packet and sync.
  private static let maxBatchBytes = 1 << 16
  /// The polling interval for a host lookup.
  private static let lookupPollInterval = Duration.milliseconds(10)

  init(
    _ id: ServerID, at address: Address, password: Password?, from now: MonotonicInstant,
    greeting: @escaping () -> PeerFrame
  ) {
    self.id = id
    self.address = address
    self.password = password
    self.greeting = greeting
    nextAttempt = now
    latestAttempt = now
  }

  /// Whether nothing has arrived for a whole interval after a probe.
  var isSilent: Bool { unansweredProbes > 1 }

  /// Whether there are unsent bytes.
  var hasBacklog: Bool { (connection?.backlog ?? 0) > 0 }

  /// The connection to watch, if any, and whether to wait for it to become writable.
  var watched: (connection: Connection, wantsToWrite: Bool)? {
    connection.map { ($0, !isConnected || (hasBacklog && flushDeadline == nil)) }
  }

  /// The earliest time at which the connection needs attention even without input.
  var deadline: MonotonicInstant? {
    if connection == nil { return nextAttempt }
    if hasAnswered { return earlier(flushDeadline, nextProbe) }
    return latestAttempt + (isConnected ? Self.greetingTimeout : Self.connectTimeout)
  }

  /// Makes the next attempt due soon, because the server has connected to this one and is therefore up.
  func skipBackoff() { nextAttempt = min(nextAttempt, latestAttempt + Self.minBackoff) }

  /// Starts a connection attempt if one is due. Returns nil if there is nothing to report.
  @discardableResult
  func connect(at now: MonotonicInstant) -> Attempt? {
    guard connection == nil, nextAttempt <= now else { return nil }
    if isAddressSuspect {
      address = nextAddress(address)
      isAddressSuspect = false
    }
    if untried.isEmpty { lookup = lookup ?? HostLookup(address) }
    guard let outcome = untried.isEmpty ? lookup?.outcome : .found(untried) else {
      nextAttempt = now + Self.lookupPollInterval
      return nil
    }
    lookup = nil
    latestAttempt = now
    guard case .found(let addresses) = outcome else {
      fail(at: now, because: nil)
      return .unknownHost
    }
    socketAddress = addresses[0]
    untried = Array(addresses.dropFirst())
    let socket: Socket
    do { socket = try Socket.startConnecting(to: addresses[0]) } catch {
      fail(at: now, because: error.description)
      return nil
    }
    socket.setUserTimeout(to: Self.maxSilence)
    connection = Connection(socket)
    let handshake = Handshake(as: .dialer, acceptor: id, password: password)
    self.handshake = handshake
    connection?.send((handshake.isComplete ? greeting() : handshake.opening).bytes)
    return .started
  }

  /// Handles socket events and delivers the received frames. The first frame identifies the server and is passed to
  /// `admit`, which can reject it.
  ///
  /// - Throws: `Undecodable` if the input is invalid or either side rejects the other. The connection is then closed.
  func receive(
    _ sockets: WatchedSockets, at now: MonotonicInstant, admit: (PeerFrame) throws(Undecodable) -> Void = { _ in },
    deliver: (PeerFrame) -> Void
  ) throws(Undecodable) {
    if let connection, sockets.isWritable(connection.socket) { advance(at: now) }
    if connection != nil, !hasAnswered, let deadline, deadline <= now {
      fail(at: now, because: isConnected ? "the greeting was not answered" : "the connection attempt timed out")
    }
    defer { probe(at: now) }
    guard let connection, sockets.isReadable(connection.socket) else { return }
    unansweredProbes = 0
    connection.receive(limit: 2 * PeerFrame.maxLength)
    defer { if !connection.isOpen { fail(at: now, because: connection.closeReason) } }
    do throws(Undecodable) {
      while let frame = try PeerFrame.take(
        from: connection, maxLength: hasAnswered ? PeerFrame.maxLength : PeerFrame.maxGreetingLength)
      {
        if case .refusal(let reason) = frame { throw Undecodable("rejected by \(id): \(reason.printable)") }
        if handshake?.isComplete == false {
          connection.send((try handshake?.receive(frame) ?? greeting()).bytes)
          continue
        }
        if !hasAnswered {
          try admit(frame)
          connection.send(held)
          hasAnswered = true
          wasTried = true
          held = []
          untried = []
          causes = []
          failure = nil
        }
        switch Notice(frame) {
        case .alive(let tolerance)?: startProbing(tolerance, at: now)
        case .electionTimeout(let timeout)?: electionTimeout = timeout
        default: deliver(frame)
        }
      }
      wasRejected = !hasAnswered && !connection.isOpen
    } catch {
      connection.close(because: "the connection was rejected")
      wasRejected = false
      throw error
    }
  }

  private func startProbing(_ tolerance: Int, at now: MonotonicInstant) {
    guard nextProbe == nil else { return }
    nextProbe = now + Self.probeInterval
    maxUnansweredProbes = max(maxUnansweredProbes, tolerance)
    connection?.socket.setUserTimeout(to: Self.maxProbedSilence)
  }

  private func probe(at now: MonotonicInstant) {
    guard let due = nextProbe, due <= now else { return }
    nextProbe = now + Self.probeInterval
    unansweredProbes += 1
    guard unansweredProbes <= maxUnansweredProbes else { return fail(at: now, because: "the server stopped replying") }
    send(Notice.alive(tolerance: 0).frame())
  }

  /// Handles a socket that has become writable or broken.
  private func advance(at now: MonotonicInstant) {
    guard let connection else { return }
    if !isConnected {
      if let error = connection.socket.connectionError { return fail(at: now, because: error.description) }
      isConnected = true
    }
    flush(at: now)
  }

  /// Queues a frame, or drops it if there is no connection. Frames are held until the server answers the greeting.
  ///
  /// A frame with a deadline may be delayed until then for batching. Frames stay in order, so a frame without a
  /// deadline also flushes the delayed frames before it.
  func send(_ frame: PeerFrame, by deadline: MonotonicInstant? = nil) {
    guard let connection else { return }
    guard hasAnswered else { return held += held.count < Self.maxBatchBytes ? frame.bytes : [] }
    if !hasBacklog { flushDeadline = deadline }
    frame.send(on: connection)
    if deadline == nil || connection.backlog >= Self.maxBatchBytes { flushDeadline = nil }
  }

  /// Sends the frames that are due.
  func flush(at now: MonotonicInstant) {
    guard isConnected, let connection, flushDeadline ?? now <= now else { return }
    flushDeadline = nil
    connection.flush()
    if !connection.isOpen { fail(at: now, because: connection.closeReason) }
  }

  /// Drops a connection that has reached the wrong server.
  func reject(at now: MonotonicInstant) {
    fail(at: now, because: nil)
    isAddressSuspect = true
  }

  /// Drops the connection and schedules the next attempt, which is due at once if the host has another address.
  private func fail(at now: MonotonicInstant, because cause: String?) {
    if let cause, let socketAddress { causes.insert("at \(socketAddress): \(cause)") }
    connection = nil
    isAddressSuspect = !hasAnswered && untried.isEmpty
    isConnected = false
    hasAnswered = false
    flushDeadline = nil
    held = []
    nextProbe = nil
    electionTimeout = nil
    guard untried.isEmpty else { return }
    wasTried = true
    failure = causes.isEmpty ? nil : causes.sorted().joined(separator: "; ")
    causes = []
    if now - latestAttempt > Self.maxBackoff { backoff = Self.minBackoff }
    nextAttempt = now + backoff
    backoff = min(backoff * 2, Self.maxBackoff)
  }
}
