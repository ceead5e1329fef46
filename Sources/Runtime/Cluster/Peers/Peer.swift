import Bytes
import Vocabulary

/// A server to which this process connects, and connects again when the connection breaks.
///
/// Each server connects to every other one, and so does a client. They send their requests on that connection, and the
/// replies come back on it. What cannot be sent is lost: servers and clients repeat their messages.
///
/// A network can fail without a word: what is sent gets lost, and TCP repeats it ever more rarely. So a connection on
/// which the other side takes nothing for some seconds is given up, and so is an attempt that takes longer than a
/// second.
final class Peer {
  /// What has become of an attempt to connect.
  enum Attempt {
    /// It is under way.
    case begun
    /// The system does not know the host.
    case unknownHost
  }

  /// Where the process listens.
  let address: Address
  /// The host is looked up for each connection: it may have another number than before.
  private var lookup: HostLookup?
  /// Makes the greeting of a new connection.
  private let greeting: () -> PeerFrame
  private let id: ServerID
  private let password: Password?
  private var handshake: Handshake?
  private var connection: Connection?
  /// Whether the other side has accepted the connection.
  private(set) var isConnected = false
  /// Whether the other side has answered the greeting, and was admitted.
  private(set) var hasAnswered = false
  /// The frames that wait for that.
  private var held: [UInt8] = []
  /// Whether the other side closed the latest connection without answering, as a server of an older version does.
  private(set) var wasRejected = false
  /// When the next attempt to connect is made.
  private(set) var nextAttempt: MonotonicInstant
  /// The pause before that, which grows with each connection that fails, or that breaks soon.
  private var pause = shortestPause
  private var latestAttempt: MonotonicInstant
  /// Until when the frames that are to be sent wait for further ones. Nil, if they leave with the next flush.
  private var departure: MonotonicInstant?

  private static let shortestPause = Duration.milliseconds(20), maxPause = Duration.seconds(1)
  private static let connectTimeout = Duration.seconds(1)
  /// How long the two ends of a connection may take to greet each other.
  static let greetingTimeout = Duration.seconds(10)
  /// How long the other side may take nothing of what is sent.
  static let maxSilence = Duration.seconds(3)
  /// So many bytes wait for no others: they are worth a packet and a sync of their own.
  private static let maxBundleBytes = 1 << 16
  /// How often the process looks whether the host is found.
  private static let lookupCheck = Duration.milliseconds(10)

  init(
    _ id: ServerID, at address: Address, password: Password?, from now: MonotonicInstant,
    greeting: @escaping () -> PeerFrame
  ) {
    (self.id, self.address, self.password, self.greeting) = (id, address, password, greeting)
    (nextAttempt, latestAttempt) = (now, now)
  }

  /// Whether something waits to be sent.
  var hasBacklog: Bool { (connection?.backlog ?? 0) > 0 }

  /// The connection to watch, if there is one, and whether it can be of use to write to it.
  var watched: (connection: Connection, wantsToWrite: Bool)? {
    connection.map { ($0, !isConnected || (hasBacklog && departure == nil)) }
  }

  /// When something has to be done although nothing arrives.
  var deadline: MonotonicInstant? {
    if connection == nil { return nextAttempt }
    return hasAnswered ? departure : latestAttempt + (isConnected ? Self.greetingTimeout : Self.connectTimeout)
  }

  /// Connects, if it is time to, and returns what has become of that. Nil, if there is nothing new.
  @discardableResult
  func connect(at now: MonotonicInstant) -> Attempt? {
    guard connection == nil, nextAttempt <= now else { return nil }
    let lookup = lookup ?? HostLookup(address)
    guard let outcome = lookup.outcome else {
      (self.lookup, nextAttempt) = (lookup, now + Self.lookupCheck)
      return nil
    }
    (self.lookup, latestAttempt) = (nil, now)
    guard case .found(let place) = outcome else {
      fail(at: now)
      return .unknownHost
    }
    guard let socket = Socket.connecting(to: place) else {
      fail(at: now)
      return nil
    }
    socket.breakAfterSilence(of: Self.maxSilence)
    connection = Connection(socket)
    let handshake = Handshake(as: .dialer, acceptor: id, password: password)
    self.handshake = handshake
    connection?.send((handshake.isComplete ? greeting() : handshake.opening).bytes)
    return .begun
  }

  /// Handles what has happened to the connection, and delivers what has arrived. The answer to the greeting says
  /// who is at its other end, and `admit` can refuse that.
  ///
  /// - Throws: what is wrong with the bytes that have arrived, or why either end refuses the other. The connection is closed then.
  func receive(
    _ sockets: WatchedSockets, at now: MonotonicInstant, admit: (PeerFrame) throws(Undecodable) -> Void = { _ in },
    deliver: (PeerFrame) -> Void
  ) throws(Undecodable) {
    if let connection, sockets.isWritable(connection.socket) { advance(at: now) }
    if connection != nil, !hasAnswered, let deadline, deadline <= now { fail(at: now) }
    guard let connection, sockets.isReadable(connection.socket) else { return }
    connection.receive(limit: 2 * PeerFrame.longest)
    defer { if !connection.isOpen { fail(at: now) } }
    do throws(Undecodable) {
      while let frame = try PeerFrame.take(
        from: connection, longest: hasAnswered ? PeerFrame.longest : PeerFrame.maxGreetingLength)
      {
        if case .refusal(let reason) = frame { throw Undecodable("\(id) refuses it: \(reason.printable)") }
        if handshake?.isComplete == false {
          connection.send((try handshake?.receive(frame) ?? greeting()).bytes)
          continue
        }
        if !hasAnswered {
          try admit(frame)
          connection.send(held)
          (hasAnswered, held) = (true, [])
        }
        deliver(frame)
      }
      wasRejected = !hasAnswered && !connection.isOpen
    } catch {
      connection.close()
      wasRejected = false
      throw error
    }
  }

  /// Handles that the connection can be written to, or is broken.
  private func advance(at now: MonotonicInstant) {
    guard let connection else { return }
    if !isConnected {
      guard connection.socket.isConnected else { return fail(at: now) }
      isConnected = true
    }
    flush(at: now)
  }

  /// Sends a frame, if there is a connection. Until the other side has answered the greeting, the frame waits.
  ///
  /// With a deadline it waits for further frames, until then at most. Frames keep their order, so one that cannot wait
  /// takes the earlier ones along.
  func send(_ frame: PeerFrame, by deadline: MonotonicInstant? = nil) {
    guard let connection else { return }
    guard hasAnswered else { return held += held.count < Self.maxBundleBytes ? frame.bytes : [] }
    if !hasBacklog { departure = deadline }
    frame.send(on: connection)
    if deadline == nil || connection.backlog >= Self.maxBundleBytes { departure = nil }
  }

  /// Sends what is due.
  func flush(at now: MonotonicInstant) {
    guard isConnected, let connection, departure ?? now <= now else { return }
    departure = nil
    connection.flush()
    if !connection.isOpen { fail(at: now) }
  }

  /// Notes that the other side closed the connection.
  private func fail(at now: MonotonicInstant) {
    connection = nil
    (isConnected, hasAnswered, departure) = (false, false, nil)
    held = []
    if now - latestAttempt > Self.maxPause { pause = Self.shortestPause }
    nextAttempt = now + pause
    pause = min(pause * 2, Self.maxPause)
  }
}
