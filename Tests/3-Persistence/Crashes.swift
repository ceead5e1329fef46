import Checkers
import LabSuite
import LogReplication
import Persistence
import Simulator
import Testing
import Vocabulary

/// Systematically crashes servers between every pair of consecutive effects, and in the middle of writes.
///
/// PersistenceLab.swift explains the test harness and the categories of failures.
@Suite("Crashes")
struct Crashes {
  /// The contents of a disk, by file name.
  private typealias Files = [String: [UInt8]]

  /// Runs a short scenario: an election, three commands, a partition that isolates the leader, and a second election.
  private func runScenario(_ cluster: inout Cluster) throws {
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
      cluster.world { $0.reconnect(from: $0.servers, to: $0.servers) }
    }
    try cluster.run(for: .milliseconds(150))
  }

  @Test(
    "A crash after any effect loses no vote and no acknowledged entry", .graded("Figure 2"),
    arguments: [1, 2, 3])
  func anywhere(servers: Int) {
    lab.examine(servers: servers, absent: ServerSet(first: servers), covering: .crash, .restart) { cluster in
      for victim in cluster.servers {
        for effectCount in 0..<(servers == 1 ? 25 : 70) {
          var copy = cluster
          // The crash point is counted from the first effect of startup.
          try copy.start(victim)
          copy.world { $0.crash(victim, afterEffects: effectCount) }
          try runScenario(&copy)
          try copy.healAndExpectConvergence()
          // The harness checks `covering` on the original cluster, so pass it the copy's event counts.
          cluster.simulation.world.coverage = copy.coverage
        }
      }
    }
  }

  @Test("Servers recover when a crash loses or tears unsynced writes", .graded("Figure 2"), arguments: [1, 3])
  func disks(servers: Int) {
    // Seed 16 runs whatever the seed base is.
    lab.alwaysRunning(seeds: 16).examine(servers: servers, seeds: 30, covering: .crash, .restart) { cluster in
      for id in cluster.servers {
        let tearsWrites = id.number % 2 == 0
        let losesAnyWrite = cluster.simulation.world.random.chance(0.5)
        cluster.setDisk(of: id) { faults in
          faults.tearsWrites = tearsWrites || losesAnyWrite
          // With this fault, a crash can lose any subset of the unsynced writes, and not only the latest ones.
          faults.forgetsAnyWrite = losesAnyWrite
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
      try cluster.healAndExpectConvergence()
    }
  }

  @Test(
    "A server restarts from a partial write and can save new state", .graded("Figure 2"),
    arguments: [[1], [1, 2, 3]] as [ServerSet], [false, true])
  func everyPart(voters: ServerSet, endsInZeros: Bool) {
    lab.examineAlone {
      var files: Files = [:]
      for term: Term in [1, 2] {
        let firstSave = try startAndSave(term: term, from: files, voters: voters)
        // S1 crashes at each point of saving `term`, restarts, and crashes again at each point of saving term 5.
        for crashState in try crashStates(of: firstSave.effects, on: files, endsInZeros: endsInZeros) {
          let secondSave = try startAndSave(term: 5, from: crashState, voters: voters)
          for secondCrashState in try crashStates(of: secondSave.effects, on: crashState, endsInZeros: endsInZeros) {
            _ = try start(from: secondCrashState, voters: voters)
          }
          let recoveredTerm = try start(from: secondSave.files, voters: voters).server.status.term
          try require(
            recoveredTerm >= 5, .safety(.recovery),
            """
            S1 crashed during a write, restarted, saved term 5, and crashed again. Expected it to restart in term 5, \
            but it is in term \(recoveredTerm).
            """)
        }
        files = firstSave.files
      }

      let syncCount = try start(from: files, voters: [1, 2, 3]).effects.filter { $0 == .sync }.count
      try require(
        syncCount == 0, .convention(.cost), "Expected no sync when S1 starts with nothing to save, but it synced.")
    }
  }

  /// Starts S1 from `files` and makes it save `term`. Returns its effects and the resulting files.
  private func startAndSave(
    term: Term, from files: Files, voters: ServerSet
  ) throws -> (effects: [Effect], files: Files) {
    var (server, effects) = try start(from: files, voters: voters)
    // The candidate's log ends at term 9 and index 9, so it is more up-to-date than S1's.
    effects += server.receive(.requestVote(RequestVote(term: term, last: at(9, 9))), from: 2)
    var disk = MemoryDisk(DiskImage(files: files))
    for case .write(let write) in effects { try disk.perform(write) }
    return (effects, disk.files())
  }

  /// Starts S1 from `files` outside any cluster. A failure to start fails the test.
  private func start(
    from files: Files, voters: ServerSet
  ) throws -> (server: Submitted<Durable<ReplicatingServer>>, effects: [Effect]) {
    do {
      return try lab.start(1, in: Configuration(voters: voters), from: DiskImage(files: files))
    } catch {
      let fileSizes = files.sorted { $0.key < $1.key }.map { "\($0.value.count) bytes of \($0.key)" }
      throw Violation(
        .progress(.recovery),
        """
        A crash left \(fileSizes.isEmpty ? "no files" : fileSizes.joined(separator: ", ")) on S1's disk. Expected S1 \
        to restart, but it failed: \(error)
        """)
    }
  }

  /// Returns the disk contents that a crash during `effects` can leave: a prefix of each write, with or without the
  /// earlier unsynced writes. With `endsInZeros`, the rest of the write is zero-filled, as on some file systems.
  private func crashStates(
    of effects: [Effect], on files: Files, endsInZeros: Bool
  ) throws -> [Files] {
    var disk = MemoryDisk(DiskImage(files: files))
    var syncedDisk = disk
    var states = [files]
    for effect in effects {
      if effect == .sync { syncedDisk = disk }
      guard case .write(let write) = effect else { continue }
      if case .bytes(let bytes, let file, let offset) = write {
        for length in [1, bytes.count / 2, bytes.count - 1, bytes.count] {
          let zeros = [UInt8](repeating: 0, count: endsInZeros ? bytes.count - length : 0)
          for var crashedDisk in [disk, syncedDisk] {
            try crashedDisk.perform(.bytes(bytes.prefix(length) + zeros, of: file, at: offset))
            states.append(crashedDisk.files())
          }
        }
      }
      try disk.perform(write)
    }
    return states
  }

  @Test("A server recovers after its disk fails at any operation", .graded("Figure 2"), arguments: [1, 3])
  func failures(servers: Int) {
    lab.examine(servers: servers, absent: ServerSet(first: servers), covering: .crash) { cluster in
      for operationCount in 0..<16 {
        var copy = cluster
        copy.setDisk(of: 1) { $0.operationsBeforeFailure = operationCount }
        try runScenario(&copy)
        cluster.simulation.world.coverage = copy.coverage
        // Whether or not the failure has stopped it, S1 restarts from what is on its disk, which works again.
        try copy.crash(1)
        try copy.healAndExpectConvergence()
        // Whatever the failure left in the journal must not hide what S1 has saved since.
        try copy.restart(1)
      }
    }
  }

  @Test("A server with a corrupt journal does not start", .graded("braft: recovery"))
  func damage() {
    lab.examine(servers: 3, covering: .crash) { cluster in
      for number in 1...3 { try cluster.commit(command(number)) }
      let savedState = cluster.state(2)
      try cluster.crash(2)
      let files = cluster.simulation.world.disk(of: 2).files()
      try require(
        !files.isEmpty, .safety(.durability),
        "Expected S2 to have saved the three committed entries, but it wrote no file.")

      // This is thrown last, so that it cannot hide a broken rule in a later case.
      var conventionViolation: Violation?
      for (file, bytes) in files.sorted(by: { $0.key < $1.key }) {
        for offset in stride(from: 0, to: bytes.count, by: 3) {
          var copy = cluster
          // Flip one bit.
          copy.world { world in
            world.changeDisk(of: 2) { disk in disk.damage(file) { $0[offset] ^= 0x10 } }
          }
          guard (try? copy.simulation.boot(2)) != nil else { continue }
          let context = "Expected S2 to refuse to start because byte \(offset) of its file \"\(file)\" is damaged"
          try require(
            copy.state(2) == savedState, .safety(.recovery), "\(context), but it started with a different state.")
          conventionViolation = conventionViolation ?? Violation(.convention(.recovery), "\(context), but it started.")
        }
      }

      // The other two servers still make progress.
      try cluster.commit(command("without"), by: [1, 3])
      if let conventionViolation { throw conventionViolation }
    }
  }
}
