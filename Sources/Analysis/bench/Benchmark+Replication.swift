import Availability
import LogReplication
import Membership
import Persistence
import Vocabulary

extension Benchmark {
  /// Measures the commit throughput of three servers with `inFlight` concurrent proposals, after `length` entries.
  static func replication(inFlight: Int, after length: Int = 0) -> Benchmark {
    commitThroughput(by: ReplicatingServer.self, named: "replicating server", inFlight: inFlight, after: length)
  }

  /// Like `replication`, but servers persist entries to an in-memory disk before acknowledging them.
  static func durableReplication(inFlight: Int, after length: Int = 0) -> Benchmark {
    commitThroughput(by: Durable<ReplicatingServer>.self, named: "durable server", inFlight: inFlight, after: length)
  }

  /// Like `durableReplication`, with log compaction, membership changes, and commands of `payload` bytes.
  /// With group commit, consecutive proposals share a sync.
  static func durableMembership(inFlight: Int, payload: Int = 16, groupCommit: Bool = false) -> Benchmark {
    commitThroughput(
      by: Durable<ReconfigurableServer>.self, named: groupCommit ? "group commit" : "durable, lessons 1 to 5",
      inFlight: inFlight, payload: payload, groupCommit: groupCommit)
  }

  /// Like `durableMembership`, with CheckQuorum and flow control.
  static func durableAvailability(inFlight: Int) -> Benchmark {
    commitThroughput(by: Durable<AvailableServer>.self, named: "durable, with lesson 7", inFlight: inFlight)
  }

  /// Returns the memory usage after each million entries that three servers commit, with in-memory disks and log
  /// compaction. The first sample follows a warm-up of one million entries, which `millions` does not include.
  static func memoryOfLongRun(millions: Int) -> [Int] {
    var cluster = InMemoryCluster(Durable<ReconfigurableServer>.self)
    return (0...millions).map { _ in
      cluster.commit(1_000_000, inFlight: 100, command: [UInt8](repeating: 7, count: 16))
      return heapBytes()
    }
  }

  private static func commitThroughput<Server: ReplicatedLog>(
    by type: Server.Type, named name: String, inFlight: Int, after length: Int = 0, payload: Int = 16,
    groupCommit: Bool = false
  ) -> Benchmark {
    let command = [UInt8](repeating: 7, count: payload)
    let name =
      "\(name), \(inFlight) in flight" + (length == 0 ? "" : ", after \(length.abbreviated)")
      + (payload == 16 ? "" : ", \(payload >> 10) KiB")
    // After a long log, commit few enough entries that no array is reallocated. With large commands, commit fewer, so
    // that the run takes no longer than with small ones.
    let count = length == 0 ? min(200_000, (1 << 28) / payload) : 40_000
    return Benchmark(name: name, unit: "entries") {
      var cluster = InMemoryCluster(type)
      if length > 0 { cluster.commit(length, inFlight: 1000, command: command) }
      return cluster
    } work: { cluster in
      let before = cluster.applied
      cluster.commit(count, inFlight: inFlight, command: command, groupCommit: groupCommit)
      return cluster.applied - before
    }
  }
}

extension Int {
  /// The number with a metric suffix, such as "10 k" or "1 M".
  fileprivate var abbreviated: String {
    self % 1_000_000 == 0 ? "\(self / 1_000_000) M" : "\(self / 1000) k"
  }
}

/// Returns the memory usage per log entry with a 16-byte command, in bytes.
func memoryPerEntry() -> Int {
  let count = 1_000_000
  let before = heapBytes()
  var log = Log()
  for number in 0..<count {
    log.append(Entry(term: 1, .command(Array(repeating: UInt8(truncatingIfNeeded: number), count: 16))))
  }
  let bytes = heapBytes() - before
  return log.last.index.number == count ? bytes / count : 0
}
