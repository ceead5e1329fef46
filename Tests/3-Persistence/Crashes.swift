import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Testing
import Vocabulary

/// Crashes between any two effects, systematically.
@Suite("Crashes")
struct Crashes {
  /// A short run: an election, commands, a partitioned leader, and its successor.
  private func play(_ cluster: inout Cluster) throws {
    try cluster.startAll()
    try cluster.run(for: .milliseconds(350))
    for number in 1...3 {
      if let leader = cluster.leader { try cluster.propose(command(number), to: leader) }
      try cluster.run(for: .milliseconds(15))
    }
    if let leader = cluster.leader, cluster.servers.count > 1 {
      cluster.isolate(leader)
      try cluster.propose(command("lost"), to: leader)
      try cluster.run(for: .milliseconds(400))
      if let successor = cluster.leader { try cluster.propose(command("kept"), to: successor) }
      try cluster.run(for: .milliseconds(60))
      cluster.world { $0.mend(from: $0.servers, to: $0.servers) }
    }
    try cluster.run(for: .milliseconds(150))
  }

  @Test(
    "A crash of any server after any number of effects loses no vote and no acknowledged entry", .graded("Figure 2"),
    arguments: [1, 2, 3])
  func anywhere(servers: Int) {
    lab.examine(servers: servers, absent: ServerSet(first: servers), covering: .crash, .restart) { cluster in
      for victim in cluster.servers {
        for effects in 0..<(servers == 1 ? 25 : 70) {
          var copy = cluster
          // The effects of the start count too.
          try copy.start(victim)
          copy.world { $0.crash(victim, afterEffects: effects) }
          try play(&copy)
          try copy.recover()
          cluster.simulation.world.coverage = copy.coverage
        }
      }
    }
  }

  @Test("A crash may leave any part of the writes that were not synced", .graded("Figure 2"), arguments: [1, 3])
  func disks(servers: Int) {
    lab.examine(servers: servers, seeds: 30, covering: .crash, .restart) { cluster in
      for id in cluster.servers {
        let (tears, forgets) = (id.number % 2 == 0, cluster.simulation.world.random.chance(0.5))
        cluster.setDisk(of: id) { faults in
          faults.tearsWrites = tears || forgets
          faults.forgetsAnyWrite = forgets
          faults.syncTime = .zero ... .milliseconds(5)
        }
      }
      for number in 1...12 {
        let victim = ServerID(1 + number % servers)
        cluster.world { $0.crash(victim, afterEffects: number % 5) }
        if let leader = cluster.leader { try cluster.propose(command(number), to: leader) }
        try cluster.run(for: .milliseconds(200))
        try cluster.startAll()
      }
      try cluster.recover()
    }
  }

  @Test(
    "A server starts from whatever a crash left of a write, and goes on", .graded("Figure 2"),
    arguments: [[1], [1, 2, 3]] as [ServerSet], [false, true])
  func everyPart(voters: ServerSet, endsInZeros: Bool) {
    lab.examine(servers: voters.count, absent: voters) { _ in
      var files: [String: [UInt8]] = [:]
      for term: Term in [1, 2] {
        let life = try live(from: files, in: term, voters)
        for left in try remains(of: life.effects, on: files, endsInZeros) {
          let next = try live(from: left, in: 5, voters)
          for left in try remains(of: next.effects, on: left, endsInZeros) { _ = try start(from: left, voters) }
          let found = try start(from: next.files, voters).server.status.term
          try require(
            found >= 5, .recovery,
            """
            S1 crashed during a write, started, saved term 5, and crashed again. Expected: it starts in term 5. It \
            starts in term \(found).
            """)
        }
        files = life.files
      }
      let operations = try start(from: files, [1, 2, 3]).effects.filter { $0 == .sync }.count
      try require(operations == 0, .cost, "S1 starts, and has nothing to save. Expected: no sync. There is one.")
    }
  }

  /// Starts S1 from these files, and has it save a term. Returns what it asked of its disk, and the files after that.
  private func live(
    from files: [String: [UInt8]], in term: Term, _ voters: ServerSet
  ) throws -> (effects: [Effect], files: [String: [UInt8]]) {
    var (server, effects) = try start(from: files, voters)
    effects += server.receive(.requestVote(RequestVote(term: term, last: at(9, 9))), from: 2)
    var disk = MemoryDisk(DiskImage(files: files))
    for case .write(let write) in effects { try disk.perform(write) }
    return (effects, disk.files())
  }

  private func start(
    from files: [String: [UInt8]], _ voters: ServerSet
  ) throws -> (server: Submitted<Durable<ReplicatingServer>>, effects: [Effect]) {
    do {
      return try lab.start(1, in: Configuration(voters: voters), from: DiskImage(files: files))
    } catch {
      let left = files.sorted { $0.key < $1.key }.map { "\($0.value.count) bytes of \($0.key)" }
      throw Violation(
        .recovery,
        """
        S1 starts from \(left.isEmpty ? "nothing" : left.joined(separator: ", ")), which a crash may leave. \
        Expected: it starts again. It does not: \(error)
        """)
    }
  }

  /// What a crash may leave of some writes: each of them in part, with or without those that were not synced before it.
  /// Some file systems fill the rest with zeros.
  private func remains(
    of effects: [Effect], on files: [String: [UInt8]], _ endsInZeros: Bool
  ) throws -> [[String: [UInt8]]] {
    var disk = MemoryDisk(DiskImage(files: files))
    var (synced, found) = (disk, [files])
    for effect in effects {
      if effect == .sync { synced = disk }
      guard case .write(let write) = effect else { continue }
      if case .bytes(let bytes, let file, let offset) = write {
        for length in [1, bytes.count / 2, bytes.count - 1, bytes.count] {
          let zeros = [UInt8](repeating: 0, count: endsInZeros ? bytes.count - length : 0)
          for var left in [disk, synced] {
            try left.perform(.bytes(bytes.prefix(length) + zeros, of: file, at: offset))
            found.append(left.files())
          }
        }
      }
      try disk.perform(write)
    }
    return found
  }

  @Test("A server whose disk fails stops, and sends nothing more", .graded("Figure 2"), arguments: [1, 3])
  func failures(servers: Int) {
    lab.examine(servers: servers, absent: ServerSet(first: servers), covering: .crash) { cluster in
      for operations in 0..<16 {
        var copy = cluster
        copy.setDisk(of: 1) { $0.operationsBeforeFailure = operations }
        try play(&copy)
        let disk = copy.simulation.world.disk(of: 1)
        try require(
          !copy.running.contains(1) || disk.writes + disk.syncs <= operations, .durability,
          "S1's disk failed at operation \(operations + 1), and S1 still runs.")
        try copy.recover()
        cluster.simulation.world.coverage = copy.coverage
      }
    }
  }

  @Test("A server with a corrupt journal does not start", .graded("braft: recovery"))
  func damage() {
    lab.examine(servers: 3, covering: .crash) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      try cluster.crash(2)
      let files = cluster.simulation.world.disk(of: 2).files()
      try require(!files.isEmpty, .durability, "Three entries are committed, and S2 has written no file.")
      for (file, bytes) in files.sorted(by: { $0.key < $1.key }) {
        for place in stride(from: 0, to: bytes.count, by: 3) {
          var copy = cluster
          copy.world { $0.changeDisk(of: 2) { $0.damage(file) { $0[place] ^= 0x10 } } }
          guard (try? copy.simulation.boot(2)) == nil else {
            throw Violation(.recovery, "Byte \(place) of S2's file \"\(file)\" is damaged, and S2 starts.")
          }
        }
      }
      try cluster.commit(command("without"), by: [1, 3])
    }
  }
}
