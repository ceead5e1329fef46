import Synchronization

@testable import Cluster

/// Allocates ports for test servers. Each port is given to only one test, because it must stay free while its server
/// restarts.
enum TestPorts {
  /// Ephemeral ports start at 32,768.
  private static let next = Mutex(UInt16.random(in: 20_000...28_000))

  static func take(_ count: Int) throws -> [UInt16] {
    try next.withLock { next in
      let ports = try Address.freePorts(count, from: next)
      next = (ports.last ?? next) + 1
      return ports
    }
  }
}
