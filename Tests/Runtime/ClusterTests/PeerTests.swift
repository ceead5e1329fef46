import TestTraits
import Testing
import Vocabulary

@testable import Cluster

/// A `Peer` is the connection to another server. In these tests, that server is down or does not read.
@Suite("Unresponsive peers", .deadline)
struct PeerTests {
  private let greeting = PeerFrame.greeting(
    Greeting(cluster: "test", sender: 1, receiver: 2, address: "x:1", incarnation: 1))

  private func makePeer(at port: UInt16, from now: MonotonicInstant) -> Peer {
    Peer(2, at: Address(host: "127.0.0.1", port: port), password: nil, from: now) { [greeting] in greeting }
  }

  /// Connects a peer and replies to its greeting, optionally followed by a notice.
  /// Returns the remote end of the connection, from which nothing is read.
  private func completeHandshake(
    _ peer: Peer, at listener: Socket, _ now: MonotonicInstant, with notice: Notice? = nil
  ) throws -> Connection {
    peer.connect(at: now)
    var sockets = WatchedSockets()
    sockets.add(listener)
    sockets.wait(until: .now + .seconds(60))
    let connection = Connection(try #require(listener.accepted()))
    connection.send(greeting.bytes + (notice?.frame().bytes ?? []))
    connection.flush()
    let end = MonotonicInstant.now + .seconds(60)
    // `hasAnswered` holds from the server's greeting until the connection is dropped, and `watched` is the open
    // connection.
    while !peer.hasAnswered {
      try #require(MonotonicInstant.now < end, "Expected the peer to accept the greeting.")
      sockets = WatchedSockets()
      sockets.add(try #require(peer.watched).connection.socket, toWrite: true)
      sockets.wait(until: .now + .seconds(60))
      try peer.receive(sockets, at: now, deliver: { _ in })
    }
    return connection
  }

  @Test("the reconnect backoff doubles up to one second")
  func backoff() throws {
    let port = try #require(try TestPorts.take(1).first)
    var now = MonotonicInstant.now
    let peer = makePeer(at: port, from: now)
    var delays: [Duration] = []
    while delays.count < 8 {
      peer.connect(at: now)
      var limit = LoopLimit(10)
      while let (connection, _) = peer.watched {
        try limit.check()
        var sockets = WatchedSockets()
        sockets.add(connection.socket, toWrite: true)
        sockets.wait(until: .now + .seconds(10))
        try peer.receive(sockets, at: now, deliver: { _ in })
      }
      delays.append(peer.nextAttempt - now)
      now = peer.nextAttempt
    }
    #expect(delays == [20, 40, 80, 160, 320, 640, 1000, 1000].map { .milliseconds($0) })
  }

  @Test("a connection attempt times out after one second")
  func slowAttempts() throws {
    let listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    let now = MonotonicInstant.now
    let peer = makePeer(at: listener.port, from: now)
    #expect(peer.connect(at: now) == .started)
    try peer.receive(WatchedSockets(), at: now + .milliseconds(999), deliver: { _ in })
    #expect(peer.watched != nil && peer.deadline == now + .seconds(1))
    try peer.receive(WatchedSockets(), at: now + .seconds(1), deliver: { _ in })
    #expect(peer.watched == nil)
    #expect(peer.connect(at: peer.nextAttempt) == .started)
  }

  @Test("a server with a long election timeout may be silent for that long", arguments: [(-1, 5), (1, 5), (20, 20)])
  func toleratedSilence(announcedSeconds: Int, toleratedSeconds: Int) throws {
    let listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    let now = MonotonicInstant.now
    let peer = makePeer(at: listener.port, from: now)
    // A keep-alive is sent every second. The server announces how many it may leave unanswered, but 5 are always
    // tolerated.
    let remoteEnd = try completeHandshake(peer, at: listener, now, with: .alive(tolerance: announcedSeconds))
    defer { remoteEnd.close() }
    for second in 1...30 {
      try peer.receive(WatchedSockets(), at: now + .seconds(second), deliver: { _ in })
      #expect(peer.hasAnswered == (second <= toleratedSeconds))
    }
  }

  @Test("deferred frames are sent at the earliest deadline or with the next frame that is not deferred")
  func waitingFrames() throws {
    let listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    let now = MonotonicInstant.now
    let peer = makePeer(at: listener.port, from: now)
    let remoteEnd = try completeHandshake(peer, at: listener, now)
    defer { remoteEnd.close() }
    for milliseconds in [5, 9] { peer.send(greeting, by: now + .milliseconds(milliseconds)) }
    peer.flush(at: now + .milliseconds(4))
    #expect(peer.hasBacklog && peer.deadline == now + .milliseconds(5))
    #expect(
      peer.watched?.wantsToWrite == false,
      "Expected no polling for writability, which would busy-wait until the deadline.")
    peer.send(greeting)
    peer.send(greeting, by: now + .milliseconds(9))
    peer.flush(at: now + .milliseconds(4))
    #expect(!peer.hasBacklog && peer.deadline == nil)
  }

  #if os(Linux)
    @Test("a connection breaks when the peer stops reading")
    func silence() throws {
      let listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
      let address = try Address(host: "127.0.0.1", port: listener.port).resolved()
      let connection = Connection(try #require(Socket.connecting(to: address)))
      connection.socket.setUserTimeout(to: .milliseconds(300))
      // Nothing is read at the other end, so the socket buffers eventually fill up.
      let end = MonotonicInstant.now + .seconds(60)
      while connection.isOpen, MonotonicInstant.now < end {
        connection.send([UInt8](repeating: 1, count: connection.backlog > 0 ? 0 : 1 << 20))
        connection.flush()
        var sockets = WatchedSockets()
        sockets.add(connection.socket, toWrite: true)
        sockets.wait(until: end)
      }
      #expect(!connection.isOpen)
    }
  #endif

  @Test("a throttled snapshot resumes as soon as the rate limit is raised")
  func snapshotRate() {
    let metadata = SnapshotMetadata(last: .origin, configuration: Configuration(voters: [1, 2]))
    let chunk = InstallSnapshot(
      term: 1, snapshot: metadata, offset: 0, data: [UInt8](repeating: 1, count: 1000), isLast: false)
    var throttle = SnapshotThrottle(heartbeatInterval: .milliseconds(100))
    let now = MonotonicInstant.now
    throttle.add(chunk, of: 0, to: 2, at: now)
    #expect(throttle.takeDue(at: now, bytesPerSecond: 1).count == 1)
    throttle.add(chunk, of: 0, to: 2, at: now)
    #expect(throttle.takeDue(at: now + .seconds(999), bytesPerSecond: 1).isEmpty)
    #expect(throttle.takeDue(at: now + .seconds(1), bytesPerSecond: 1000).count == 1)
  }

  @Test("messages are dropped when the send backlog is full")
  func backlog() throws {
    let listener = try Socket.listening(at: Address(host: "127.0.0.1", port: 0))
    let peer = makePeer(at: listener.port, from: .now)
    let remoteEnd = try completeHandshake(peer, at: listener, .now)
    defer { remoteEnd.close() }
    let message = Message.appendEntries(
      AppendEntries(
        term: 1, previous: .origin, entries: [Entry(term: 1, .command([UInt8](repeating: 1, count: 1 << 20)))],
        commitIndex: .zero))
    for _ in 1...100 { peer.send(.message(message)) }
    let backlog = try #require(peer.watched).connection.backlog
    #expect(backlog > 1 << 20 && backlog < 66 << 20)
  }
}
