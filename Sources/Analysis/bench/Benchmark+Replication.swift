import Availability
import LogReplication
import Membership
import Persistence
import Vocabulary

extension Benchmark {
  /// Entries that three servers commit, with this many proposals in flight, after a log of this many entries.
  static func replication(inFlight: Int, after length: Int = 0) -> Benchmark {
    commitThroughput(by: ReplicatingServer.self, named: "replicating server", inFlight: inFlight, after: length)
  }

  /// The same, written to a disk in memory before anything is promised.
  static func durableReplication(inFlight: Int, after length: Int = 0) -> Benchmark {
    commitThroughput(by: Durable<ReplicatingServer>.self, named: "durable server", inFlight: inFlight, after: length)
  }

  /// The same, by servers that compact their logs and can change their cluster, with commands of `payload` bytes.
  /// With group commit, proposals that are made one right after the other share a sync.
  static func durableMembership(inFlight: Int, payload: Int = 16, groupCommit: Bool = false) -> Benchmark {
    commitThroughput(
      by: Durable<ReconfigurableServer>.self, named: groupCommit ? "group commit" : "durable, lessons 1 to 5",
      inFlight: inFlight, payload: payload, groupCommit: groupCommit)
  }

  /// The same, by servers that also look whether a quorum replies, and limit what is not committed.
  static func durableAvailability(inFlight: Int) -> Benchmark {
    commitThroughput(by: Durable<AvailableServer>.self, named: "durable, with lesson 7", inFlight: inFlight)
  }

  /// How much memory this process holds after each million of entries that three servers have committed, which keep
  /// them on disks in memory and compact their logs. The first million is not counted: buffers find their size in it.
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
    // After a long log so few that no array has to be moved meanwhile, which happens each time it doubles. Of large
    // commands so few that they take no longer than small ones.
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
  /// The number in words such as "10 k" and "1 M".
  fileprivate var abbreviated: String {
    self % 1_000_000 == 0 ? "\(self / 1_000_000) M" : "\(self / 1000) k"
  }
}

/// How much memory a log takes for each entry with a command of 16 bytes, in bytes.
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
