import Cluster
import Console
import Foundation

/// A local cluster in a temporary folder, for benchmarks and soak tests.
final class BenchCluster {
  let servers: [LocalServer]
  let folder: URL

  init(of count: Int, spareDelay: Int = LocalServer.defaultSpareDelay) throws {
    let name = "raft-bench-\(ProcessInfo.processInfo.processIdentifier)"
    folder = FileManager.default.temporaryDirectory.appending(path: name)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    servers = try LocalServer.cluster(of: count, in: folder)
    for server in servers {
      server.log = folder.appending(path: "S\(server.number).txt")
      server.spareDelay = spareDelay
      try server.start()
    }
  }

  /// Stops the servers and removes their files.
  func stop() {
    for server in servers { server.stop() }
    try? FileManager.default.removeItem(at: folder)
  }

  /// Waits for a leader and returns its Redis address.
  func leader() throws -> Address {
    for _ in 1...300 {
      for server in servers {
        let status = try? Administrator(at: server.redisAddress).status()
        if status?.contains("role:leader") == true { return server.redisAddress }
      }
      Thread.sleep(forTimeInterval: 0.1)
    }
    throw CommandError.failed("timed out waiting for a leader")
  }
}
