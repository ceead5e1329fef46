import FileDisk
import Foundation

/// A non-blocking TCP socket. It is closed when it is deallocated.
package final class Socket: Sendable {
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

  /// Returns a socket that listens on the first of a host's addresses that this machine has.
  ///
  /// - Throws: `ClusterFailure` if the address cannot be bound, usually because it is in use.
  package static func listening(at address: Address) throws(ClusterFailure) -> Socket {
    var error = SystemError(EADDRNOTAVAIL)
    for candidate in try address.allResolved() where [EADDRNOTAVAIL, EAFNOSUPPORT].contains(error.code) {
      let socket = make(candidate.family)
      socket?.set(SOL_SOCKET, SO_REUSEADDR)
      if let socket, candidate.withPointer({ bind(socket.descriptor, $0, $1) }) == 0,
        listen(socket.descriptor, 1024) == 0
      {
        return socket
      }
      error = withExtendedLifetime(socket) { lastError }
    }
    let remedy = error.code == EADDRINUSE ? ". Stop the process that is using this port, or choose another port" : ""
    throw ClusterFailure("cannot listen on \(address): \(error)\(remedy)")
  }

  /// The error of this thread's latest system call.
  static var lastError: SystemError { SystemError(errno) }

  /// Starts connecting to an address. Throws an immediate error, such as no free descriptor or no route.
  static func startConnecting(to socketAddress: SocketAddress) throws(SystemError) -> Socket {
    guard let socket = make(socketAddress.family) else { throw lastError }
    defer { withExtendedLifetime(socket) {} }
    guard socketAddress.withPointer({ connect(socket.descriptor, $0, $1) }) == 0 || errno == EINPROGRESS else {
      throw lastError
    }
    return socket
  }

  /// Like `startConnecting`, but returns nil on an error.
  package static func connecting(to socketAddress: SocketAddress) -> Socket? { try? startConnecting(to: socketAddress) }

  /// Blocks until a connection attempt has succeeded, or throws its error.
  func awaitConnection(atMost limit: Duration) throws(SystemError) {
    var sockets = WatchedSockets()
    sockets.add(self, toRead: false, toWrite: true)
    sockets.wait(atMost: limit)
    if let error = sockets.isWritable(self) ? connectionError : SystemError(ETIMEDOUT) { throw error }
  }

  /// Returns two local sockets that are connected to each other, or nil if there are no free descriptors.
  package static func pair() -> (Socket, Socket)? {
    var numbers: [Int32] = [0, 0]
    guard socketpair(AF_UNIX, stream, 0, &numbers) == 0 else { return nil }
    let one = Socket(numbers[0])
    let other = Socket(numbers[1])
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

  /// The address to which the socket is bound.
  var localAddress: SocketAddress {
    var storage = sockaddr_storage()
    var length = socklen_t(MemoryLayout<sockaddr_storage>.size)
    withUnsafeMutablePointer(to: &storage) { pointer in
      pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { _ = getsockname(descriptor, $0, &length) }
    }
    return SocketAddress(
      family: Int32(storage.ss_family), bytes: withUnsafeBytes(of: storage) { Array($0.prefix(Int(length))) })
  }

  /// The local port of the socket.
  package var port: UInt16 { localAddress.port }

  /// Why the connection attempt failed, or nil if it succeeded. Valid once the socket is writable, and only once.
  var connectionError: SystemError? {
    var code: Int32 = 0
    var length = socklen_t(MemoryLayout<Int32>.size)
    guard getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &code, &length) == 0 else { return Self.lastError }
    return code == 0 ? nil : SystemError(code)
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
    if count == 0 { return .end }
    return Self.isErrorTransient ? .bytes(0) : .failure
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
