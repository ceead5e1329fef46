import Vocabulary

#if canImport(Darwin)
  import Darwin
#elseif canImport(Musl)
  import Musl
#else
  import Glibc
#endif

/// Where a server listens: a host, by its name or number, and a port.
public struct Address: Hashable, Sendable {
  /// The host's name or number.
  public let host: String
  /// The port. Zero stands for any port that is free.
  public let port: UInt16

  /// A port of a host.
  public init(host: String, port: UInt16) {
    self.host = host
    self.port = port
  }

  /// Reads `host:port`, or `[host]:port` for a host's number with colons in it.
  ///
  /// - Throws: `ClusterFailure` if the text is something else.
  public init(_ text: String) throws(ClusterFailure) {
    guard let colon = text.lastIndex(of: ":"), let port = UInt16(text[text.index(after: colon)...]) else {
      throw ClusterFailure("\"\(text)\" is no address: write a host and a port, as in 127.0.0.1:7101")
    }
    var host = text[..<colon]
    if host.hasPrefix("["), host.hasSuffix("]") { host = host.dropFirst().dropLast() }
    guard !host.isEmpty else { throw ClusterFailure("\"\(text)\" names no host: write one, as in 127.0.0.1:\(port)") }
    self.init(host: String(host), port: port)
  }

  /// Reads the addresses of servers, as in `1=host:7101,2=host:7102`.
  ///
  /// - Throws: `ClusterFailure` if the text is something else.
  public static func list(_ text: String) throws(ClusterFailure) -> [ServerID: Address] {
    var addresses: [ServerID: Address] = [:]
    for item in text.split(separator: ",") {
      let parts = item.split(separator: "=", maxSplits: 1)
      guard parts.count == 2, let id = Int(parts[0]).flatMap({ ServerID(exactly: $0) }), addresses[id] == nil else {
        throw ClusterFailure("\"\(item)\" names no server: write a number and an address, as in 1=host:7101")
      }
      addresses[id] = try Address(String(parts[1]))
    }
    return addresses
  }

  /// Reads addresses of which any will do, as in `host:6401,host:6402`.
  ///
  /// - Throws: `ClusterFailure` if the text is something else.
  package static func alternatives(_ text: String) throws(ClusterFailure) -> [Address] {
    var addresses: [Address] = []
    for item in text.split(separator: ",", omittingEmptySubsequences: false) {
      addresses.append(try Address(String(item)))
    }
    return addresses
  }

  /// Looks the host up.
  ///
  /// - Throws: `ClusterFailure` if the system does not know it.
  package func resolved() throws(ClusterFailure) -> SocketAddress { try resolved(by: 0) }

  /// The address as the system takes it, if it has the host's number, and not its name. That takes no time.
  var numbered: SocketAddress? { try? resolved(by: AI_NUMERICHOST) }

  private func resolved(by flags: Int32) throws(ClusterFailure) -> SocketAddress {
    var hints = addrinfo()
    hints.ai_flags = flags
    hints.ai_socktype = Socket.stream
    var list: UnsafeMutablePointer<addrinfo>?
    let code = getaddrinfo(host, String(port), &hints, &list)
    defer { if let list { freeaddrinfo(list) } }
    guard code == 0, let first = list?.pointee, let address = first.ai_addr else {
      throw ClusterFailure("cannot find the host \(host): \(String(cString: gai_strerror(code)))")
    }
    let bytes = UnsafeRawBufferPointer(start: address, count: Int(first.ai_addrlen))
    return SocketAddress(family: first.ai_family, bytes: Array(bytes))
  }
}

extension Address: CustomStringConvertible {
  /// The host and the port, as in `127.0.0.1:7101`.
  public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}

extension Address {
  /// Ports of this machine on which no process listens now, the first from `first` on.
  ///
  /// - Throws: `ClusterFailure` if there are not so many.
  public static func freePorts(_ count: Int, from first: UInt16) throws(ClusterFailure) -> [UInt16] {
    var ports: [UInt16] = []
    for port in first...UInt16.max {
      if (try? Socket.listening(at: Address(host: "127.0.0.1", port: port))) != nil { ports.append(port) }
      if ports.count == count { return ports }
    }
    throw ClusterFailure("from port \(first) on there are no \(count) free ones: end a process that uses some")
  }
}

/// An address as the system takes it.
package struct SocketAddress: Hashable, Sendable {
  let family: Int32
  let bytes: [UInt8]

  /// Whether only this machine can reach the address.
  var isLoopback: Bool {
    if family == AF_INET { return bytes[4] == 127 }
    let host = bytes.dropFirst(8).prefix(16)
    let isMappedLoopback = host.starts(with: [UInt8](repeating: 0, count: 10) + [0xFF, 0xFF, 127])
    return isMappedLoopback || host.elementsEqual([UInt8](repeating: 0, count: 15) + [1])
  }

  func withPointer<Result>(_ body: (UnsafePointer<sockaddr>, socklen_t) -> Result) -> Result {
    var storage = sockaddr_storage()
    withUnsafeMutableBytes(of: &storage) { $0.copyBytes(from: bytes.prefix($0.count)) }
    return withUnsafePointer(to: &storage) { pointer in
      pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { body($0, socklen_t(bytes.count)) }
    }
  }
}

/// Why a server cannot start or go on, in words for a person.
public struct ClusterFailure: Error, Hashable, CustomStringConvertible {
  /// What is wrong, and what to do.
  public let description: String

  /// A failure, in words for a person.
  public init(_ description: String) {
    self.description = description
  }
}
