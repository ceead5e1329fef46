import Foundation
import Vocabulary

/// A TCP address: a host name or IP address, and a port.
public struct Address: Hashable, Sendable {
  /// The host name or IP address.
  public let host: String
  /// The port. When listening, zero selects any free port.
  public let port: UInt16

  /// Creates an address from a host and a port.
  public init(host: String, port: UInt16) {
    self.host = host
    self.port = port
  }

  /// Parses `host:port`, or `[host]:port` for an IPv6 address.
  ///
  /// - Throws: `ClusterFailure` if the text is malformed.
  public init(_ text: String) throws(ClusterFailure) {
    guard let colon = text.lastIndex(of: ":"), let port = UInt16(text[text.index(after: colon)...]) else {
      throw ClusterFailure("\"\(text)\" is not a valid address: expected HOST:PORT, such as 127.0.0.1:7101")
    }
    var host = text[..<colon]
    if host.hasPrefix("["), host.hasSuffix("]") { host = host.dropFirst().dropLast() }
    guard !host.isEmpty else {
      throw ClusterFailure("\"\(text)\" has no host: expected HOST:PORT, such as 127.0.0.1:\(port)")
    }
    self.init(host: String(host), port: port)
  }

  /// Parses a list of server IDs and addresses, such as `1=host:7101,2=host:7102`.
  ///
  /// - Throws: `ClusterFailure` if the text is malformed or repeats an ID.
  public static func list(_ text: String) throws(ClusterFailure) -> [ServerID: Address] {
    var addresses: [ServerID: Address] = [:]
    for item in text.split(separator: ",") {
      let parts = item.split(separator: "=", maxSplits: 1)
      guard parts.count == 2, let id = Int(parts[0]).flatMap({ ServerID(exactly: $0) }), addresses[id] == nil else {
        throw ClusterFailure(
          "\"\(item)\" is not a valid server: expected a unique ID from 1 to 64 and an address, as in 1=host:7101")
      }
      addresses[id] = try Address(String(parts[1]))
    }
    return addresses
  }

  /// Parses a comma-separated list of addresses, such as `host:6401,host:6402`.
  ///
  /// - Throws: `ClusterFailure` if the text is malformed.
  package static func parseList(_ text: String) throws(ClusterFailure) -> [Address] {
    var addresses: [Address] = []
    for item in text.split(separator: ",", omittingEmptySubsequences: false) {
      addresses.append(try Address(String(item)))
    }
    return addresses
  }

  /// Resolves the host name to its first address. This can block.
  ///
  /// - Throws: `ClusterFailure` if the host cannot be resolved.
  package func resolved() throws(ClusterFailure) -> SocketAddress { try allResolved()[0] }

  /// The socket address if the host is a numeric IP address, or nil. This never blocks.
  var numeric: SocketAddress? { try? allResolved(flags: AI_NUMERICHOST)[0] }

  /// Returns all addresses of the host, of which there is at least one, in the system's order of preference.
  func allResolved(flags: Int32 = 0) throws(ClusterFailure) -> [SocketAddress] {
    var hints = addrinfo()
    hints.ai_flags = flags
    hints.ai_socktype = Socket.stream
    var list: UnsafeMutablePointer<addrinfo>?
    let code = getaddrinfo(host, String(port), &hints, &list)
    defer { if let list { freeaddrinfo(list) } }
    guard code == 0, let first = list?.pointee else {
      throw ClusterFailure("cannot resolve the host \(host): \(String(cString: gai_strerror(code)))")
    }
    return sequence(first: first) { $0.ai_next?.pointee }.map {
      SocketAddress(
        family: $0.ai_family, bytes: Array(UnsafeRawBufferPointer(start: $0.ai_addr, count: Int($0.ai_addrlen))))
    }
  }
}

extension Address: CustomStringConvertible {
  /// The host and the port, as in `127.0.0.1:7101`.
  public var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}

extension Address {
  /// Returns `count` loopback ports that are currently free, searching upward from `first`. The ports are not reserved.
  ///
  /// - Throws: `ClusterFailure` if too few ports are free.
  public static func freePorts(_ count: Int, from first: UInt16) throws(ClusterFailure) -> [UInt16] {
    var ports: [UInt16] = []
    for port in first...UInt16.max {
      if (try? Socket.listening(at: Address(host: "127.0.0.1", port: port))) != nil { ports.append(port) }
      if ports.count == count { return ports }
    }
    throw ClusterFailure("cannot find \(count) free ports starting at \(first): stop a process that is using them")
  }
}

/// A resolved address, as the bytes of a `sockaddr`.
package struct SocketAddress: Hashable, Sendable, CustomStringConvertible {
  let family: Int32
  let bytes: [UInt8]

  /// IPv4 and IPv6 addresses both store the port in the third and fourth bytes.
  var port: UInt16 { UInt16(bytes[2]) << 8 | UInt16(bytes[3]) }

  /// Whether only this machine can reach the address.
  var isLoopback: Bool {
    if family == AF_INET { return bytes[4] == 127 }
    let host = bytes.dropFirst(8).prefix(16)
    let isMappedLoopback = host.starts(with: [UInt8](repeating: 0, count: 10) + [0xFF, 0xFF, 127])
    return isMappedLoopback || host.elementsEqual([UInt8](repeating: 0, count: 15) + [1])
  }

  /// Whether the address stands for all interfaces, as `0.0.0.0` does. Connecting to it reaches the local machine.
  var isWildcard: Bool { bytes[family == AF_INET ? 4..<8 : 8..<24].allSatisfy { $0 == 0 } }

  /// The IP address and the port.
  package var description: String {
    var host = [CChar](repeating: 0, count: 128)
    _ = withPointer { getnameinfo($0, $1, &host, 128, nil, 0, NI_NUMERICHOST) }
    let text = String(decoding: host.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
    return Address(host: text, port: port).description
  }

  func withPointer<Result>(_ body: (UnsafePointer<sockaddr>, socklen_t) -> Result) -> Result {
    var storage = sockaddr_storage()
    withUnsafeMutableBytes(of: &storage) { $0.copyBytes(from: bytes.prefix($0.count)) }
    return withUnsafePointer(to: &storage) { pointer in
      pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { body($0, socklen_t(bytes.count)) }
    }
  }
}

/// An error that prevents a server or a client from starting or continuing.
public struct ClusterFailure: Error, Hashable, CustomStringConvertible {
  /// The cause of the error and, where possible, its remedy.
  public let description: String

  /// Creates an error with a human-readable message.
  public init(_ description: String) {
    self.description = description
  }
}
