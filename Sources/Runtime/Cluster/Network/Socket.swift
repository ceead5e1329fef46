#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// A non-blocking TCP socket. It is closed when it is deallocated.
package final class Socket {
  let descriptor: Int32

  private init(_ descriptor: Int32) {
    self.descriptor = descriptor
  }

  deinit {
    // A newly forked child may still have a copy of the descriptor, which would keep the port or connection open.
    shutdown(descriptor, Int32(SHUT_RDWR))
    close(descriptor)
  }

  // MARK: Creating sockets

  /// Returns a socket that listens on an address.
  ///
  /// - Throws: `ClusterFailure` if the address cannot be bound, usually because it is in use.
  package static func listening(at address: Address) throws(ClusterFailure) -> Socket {
    let socketAddress = try address.resolved()
    guard let socket = make(socketAddress.family) else { throw failure("create a socket for", address) }
    socket.set(SOL_SOCKET, SO_REUSEADDR)
    guard socketAddress.withPointer({ bind(socket.descriptor, $0, $1) }) == 0 else {
      throw failure("listen on", address)
    }
    guard listen(socket.descriptor, 1024) == 0 else { throw failure("listen on", address) }
    return socket
  }

  private static func failure(_ action: String, _ address: Address) -> ClusterFailure {
    let code = errno
    let remedy = code == EADDRINUSE ? ". Stop the process that is using this port, or choose another port" : ""
    return ClusterFailure("cannot \(action) \(address): \(String(cString: strerror(code)))\(remedy)")
  }

  /// Starts connecting to an address. Returns nil on an immediate error, such as no free descriptor or no route.
  package static func connecting(to socketAddress: SocketAddress) -> Socket? {
    guard let socket = make(socketAddress.family) else { return nil }
    let result = socketAddress.withPointer { connect(socket.descriptor, $0, $1) }
    return result == 0 || errno == EINPROGRESS ? socket : nil
  }

  /// Returns two local sockets that are connected to each other, or nil if there are no free descriptors.
  package static func pair() -> (Socket, Socket)? {
    var numbers: [Int32] = [0, 0]
    guard socketpair(AF_UNIX, stream, 0, &numbers) == 0 else { return nil }
    let (one, other) = (Socket(numbers[0]), Socket(numbers[1]))
    return one.configured() == nil || other.configured() == nil ? nil : (one, other)
  }

  /// Accepts a pending connection, or returns nil if there is none.
  package func accepted() -> Socket? {
    let number = accept(descriptor, nil, nil)
    return number >= 0 ? Socket(number).configured() : nil
  }

  private static func make(_ family: Int32) -> Socket? {
    let number = socket(family, stream, 0)
    return number >= 0 ? Socket(number).configured() : nil
  }

  private func configured() -> Socket? {
    guard fcntl(descriptor, F_SETFL, O_NONBLOCK) == 0, fcntl(descriptor, F_SETFD, FD_CLOEXEC) == 0 else { return nil }
    // Disable Nagle's algorithm, which delays small messages.
    set(Self.tcp, TCP_NODELAY)
    // Without keepalives, a connection to a machine that has disappeared would stay open forever.
    set(SOL_SOCKET, SO_KEEPALIVE)
    set(Self.tcp, Self.keepAliveIdleOption, to: 30)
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

  /// Makes the connection fail when sent data remains unacknowledged for `duration`.
  func setUserTimeout(to duration: Duration) {
    #if canImport(Darwin)
      set(Self.tcp, TCP_RXT_CONNDROPTIME, to: Int32(max(1, duration / .seconds(1))))
    #else
      set(Self.tcp, TCP_USER_TIMEOUT, to: Int32(duration / .milliseconds(1)))
    #endif
  }

  /// The process's file descriptor limit, which `DescriptorBudget` divides.
  static let limit: Int = {
    var limit = rlimit()
    guard getrlimit(descriptorResource, &limit) == 0 else { return 256 }
    // macOS allows no more than 10,240, regardless of the hard limit that it reports.
    limit.rlim_cur = max(limit.rlim_cur, min(limit.rlim_max, 10_240))
    _ = setrlimit(descriptorResource, &limit)
    return Int(clamping: limit.rlim_cur)
  }()

  // MARK: Reading and writing

  /// The local port of the socket.
  package var port: UInt16 {
    var storage = sockaddr_storage()
    var length = socklen_t(MemoryLayout<sockaddr_storage>.size)
    let result = withUnsafeMutablePointer(to: &storage) { pointer in
      pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { getsockname(descriptor, $0, &length) }
    }
    guard result == 0 else { return 0 }
    // IPv4 and IPv6 addresses both store the port in the third and fourth bytes.
    return withUnsafeBytes(of: storage) { UInt16($0[2]) << 8 | UInt16($0[3]) }
  }

  /// Whether the connection attempt succeeded. Valid once the socket is writable.
  var isConnected: Bool {
    var code: Int32 = 0
    var length = socklen_t(MemoryLayout<Int32>.size)
    return getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &code, &length) == 0 && code == 0
  }

  /// The result of a read.
  enum ReadResult {
    /// The number of bytes read, or zero if no data is available.
    case bytes(Int)
    /// The peer has closed its sending side, but may still be reading.
    case end
    /// The connection is broken.
    case failure
  }

  /// Reads available data into `buffer`.
  func read(into buffer: UnsafeMutableRawBufferPointer) -> ReadResult {
    let count = recv(descriptor, buffer.baseAddress, buffer.count, 0)
    if count > 0 { return .bytes(count) }
    return count == 0 ? .end : Self.isErrorTransient ? .bytes(0) : .failure
  }

  /// Writes without blocking. Returns the number of bytes written, or nil if the connection is broken.
  func write(_ bytes: ArraySlice<UInt8>) -> Int? {
    let count = bytes.withUnsafeBytes { send(descriptor, $0.baseAddress, $0.count, Self.noSignal) }
    if count >= 0 { return count }
    return Self.isErrorTransient ? 0 : nil
  }

  /// Shuts down the sending side.
  func finishSending() { shutdown(descriptor, Int32(SHUT_WR)) }

  private static var isErrorTransient: Bool { errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR }

  #if canImport(Glibc)
    static let stream = Int32(SOCK_STREAM.rawValue)
    private static let descriptorResource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
  #else
    static let stream = SOCK_STREAM
    private static let descriptorResource = RLIMIT_NOFILE
  #endif

  private static let tcp = Int32(IPPROTO_TCP)

  #if canImport(Darwin)
    private static let noSignal: Int32 = 0
    private static let keepAliveIdleOption = TCP_KEEPALIVE
  #else
    private static let noSignal = Int32(MSG_NOSIGNAL)
    private static let keepAliveIdleOption = TCP_KEEPIDLE
  #endif
}
