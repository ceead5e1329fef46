#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// A TCP socket that never blocks. It is closed when nothing refers to it any more.
package final class Socket {
  let descriptor: Int32

  private init(_ descriptor: Int32) {
    self.descriptor = descriptor
  }

  deinit {
    // A process that was started a moment ago may still have a copy, which would keep the port or the connection.
    shutdown(descriptor, Int32(SHUT_RDWR))
    close(descriptor)
  }

  // MARK: Making sockets

  /// A socket that listens at an address.
  ///
  /// - Throws: `ClusterFailure` if it cannot, above all because another process does.
  package static func listening(at address: Address) throws(ClusterFailure) -> Socket {
    let place = try address.resolved()
    guard let socket = make(place.family) else { throw failure("make a socket for", address) }
    socket.set(SOL_SOCKET, SO_REUSEADDR)
    guard place.withPointer({ bind(socket.descriptor, $0, $1) }) == 0 else { throw failure("listen at", address) }
    guard listen(socket.descriptor, 1024) == 0 else { throw failure("listen at", address) }
    return socket
  }

  private static func failure(_ action: String, _ address: Address) -> ClusterFailure {
    let code = errno
    let remedy = code == EADDRINUSE ? ". Another process uses this port: end it, or take another port" : ""
    return ClusterFailure("cannot \(action) \(address): \(String(cString: strerror(code)))\(remedy)")
  }

  /// A socket that is about to be connected. Nil, if the system has no more of them, or knows no way.
  package static func connecting(to place: SocketAddress) -> Socket? {
    guard let socket = make(place.family) else { return nil }
    let result = place.withPointer { connect(socket.descriptor, $0, $1) }
    return result == 0 || errno == EINPROGRESS ? socket : nil
  }

  /// The next connection that another process has made to a listening socket, or nil.
  package func accepted() -> Socket? {
    let number = accept(descriptor, nil, nil)
    return number >= 0 ? Socket(number).prepared() : nil
  }

  private static func make(_ family: Int32) -> Socket? {
    let number = socket(family, stream, 0)
    return number >= 0 ? Socket(number).prepared() : nil
  }

  private func prepared() -> Socket? {
    guard fcntl(descriptor, F_SETFL, O_NONBLOCK) == 0, fcntl(descriptor, F_SETFD, FD_CLOEXEC) == 0 else { return nil }
    // A small message must not wait for the next one.
    set(Self.tcp, TCP_NODELAY)
    // Otherwise the connection of a machine that is gone would stay forever: its last packets may be lost, too.
    set(SOL_SOCKET, SO_KEEPALIVE)
    set(Self.tcp, Self.idleTime, to: 30)
    set(Self.tcp, TCP_KEEPINTVL, to: 10)
    set(Self.tcp, TCP_KEEPCNT, to: 3)
    #if canImport(Darwin)
      set(SOL_SOCKET, SO_NOSIGPIPE)
    #endif
    return self
  }

  private func set(_ level: Int32, _ option: Int32, to value: Int32 = 1) {
    var value = value
    setsockopt(descriptor, level, option, &value, socklen_t(MemoryLayout<Int32>.size))
  }

  /// Has the connection break when the other side has acknowledged nothing for so long, although something was sent.
  func breakAfterSilence(of duration: Duration) {
    #if canImport(Darwin)
      set(Self.tcp, TCP_RXT_CONNDROPTIME, to: Int32(max(1, duration / .seconds(1))))
    #else
      set(Self.tcp, TCP_USER_TIMEOUT, to: Int32(duration / .milliseconds(1)))
    #endif
  }

  /// How many sockets and files the process can have. `DescriptorBudget` divides them.
  static let limit: Int = {
    var limit = rlimit()
    guard getrlimit(descriptors, &limit) == 0 else { return 256 }
    // More than this macOS does not allow, whatever it says.
    limit.rlim_cur = max(limit.rlim_cur, min(limit.rlim_max, 10_240))
    _ = setrlimit(descriptors, &limit)
    return Int(clamping: limit.rlim_cur)
  }()

  // MARK: Reading and writing

  /// The port at which the socket listens.
  package var port: UInt16 {
    var storage = sockaddr_storage()
    var length = socklen_t(MemoryLayout<sockaddr_storage>.size)
    let result = withUnsafeMutablePointer(to: &storage) { pointer in
      pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { getsockname(descriptor, $0, &length) }
    }
    guard result == 0 else { return 0 }
    // Both kinds of addresses have the port in the third and fourth byte.
    return withUnsafeBytes(of: storage) { UInt16($0[2]) << 8 | UInt16($0[3]) }
  }

  /// Whether an attempt to connect has succeeded, once the socket can be written to.
  var isConnected: Bool {
    var code: Int32 = 0
    var length = socklen_t(MemoryLayout<Int32>.size)
    return getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &code, &length) == 0 && code == 0
  }

  /// What there is to read.
  enum Arrival {
    /// So many bytes; none, if nothing has arrived.
    case bytes(Int)
    /// The other side sends nothing more. It may still read.
    case end
    /// The connection is broken.
    case failure
  }

  /// Reads what has arrived, at most as much as fits.
  func read(into buffer: UnsafeMutableRawBufferPointer) -> Arrival {
    let count = recv(descriptor, buffer.baseAddress, buffer.count, 0)
    if count > 0 { return .bytes(count) }
    return count == 0 ? .end : Self.mayGoOn ? .bytes(0) : .failure
  }

  /// Writes as much as the system takes now, and returns how much that is. Nil, if the connection is broken.
  func write(_ bytes: ArraySlice<UInt8>) -> Int? {
    let count = bytes.withUnsafeBytes { send(descriptor, $0.baseAddress, $0.count, Self.noSignal) }
    if count >= 0 { return count }
    return Self.mayGoOn ? 0 : nil
  }

  /// Tells the other side that nothing more will be sent.
  func finishSending() { shutdown(descriptor, Int32(SHUT_WR)) }

  private static var mayGoOn: Bool { errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR }

  #if canImport(Glibc)
    static let stream = Int32(SOCK_STREAM.rawValue)
    private static let descriptors = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
  #else
    static let stream = SOCK_STREAM
    private static let descriptors = RLIMIT_NOFILE
  #endif

  private static let tcp = Int32(IPPROTO_TCP)

  #if canImport(Darwin)
    private static let noSignal: Int32 = 0
    private static let idleTime = TCP_KEEPALIVE
  #else
    private static let noSignal = Int32(MSG_NOSIGNAL)
    private static let idleTime = TCP_KEEPIDLE
  #endif
}
