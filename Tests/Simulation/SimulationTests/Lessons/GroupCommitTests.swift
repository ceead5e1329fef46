import HostConformance
import KeyValue
import Persistence
import Simulator
import TestTraits
import Testing
import Vocabulary

/// With group commit, the writes of several events share one sync.
@Suite("Group commit", .deadline)
struct GroupCommitTests {
  /// Thirty clients call a service continuously. A sync takes 10 ms.
  private func simulation(groupCommit: Bool, seed: UInt64) throws -> Simulation<KeyValueServer> {
    var simulation = Simulation<KeyValueServer>(servers: 3, seed: seed)
    simulation.world.groupCommit = groupCommit
    var faults = MemoryDisk.Faults()
    faults.syncTime = .milliseconds(10) ... .milliseconds(10)
    for id in simulation.world.servers {
      simulation.world.setDiskFaults(faults, of: id)
      _ = try simulation.boot(id)
    }
    simulation.add(Array(repeating: Client(of: simulation.world.servers), count: 30))
    simulation.setWorkload { client, number, _ in
      StoreCommand.put("k\(client)", [UInt8(truncatingIfNeeded: number)]).bytes
    }
    return simulation
  }

  @Test("requests that arrive during a sync share the next sync", arguments: [1, 2])
  func sharesSyncs(seed: UInt64) throws {
    let syncsPerCall = try [false, true].map { groupCommit in
      var simulation = try simulation(groupCommit: groupCommit, seed: seed)
      while simulation.step(until: .start + .seconds(1)) != nil {}
      let syncs = simulation.world.servers.map { simulation.world.disk(of: $0).syncs }.reduce(0, +)
      return Double(syncs) / Double(simulation.clients.ended)
    }
    #expect(syncsPerCall[1] * 3 < syncsPerCall[0], "Syncs per call, without and with group commit: \(syncsPerCall)")
  }

  @Test("a server acknowledges entries and grants votes only after they are durable", arguments: [1, 2])
  func acknowledges(seed: UInt64) throws {
    var simulation = try simulation(groupCommit: true, seed: seed)
    var acknowledgmentCount = 0
    while let step = simulation.step(until: .start + .milliseconds(500)) {
      guard !step.sent.isEmpty else { continue }
      // Recover the state that the server would have after a crash at this point.
      var crashed = simulation
      _ = crashed.crash(step.server)
      let recovered = try Recovery(of: crashed.world.disk(of: step.server).files()[Journal.file]).state
      for (message, _) in step.sent {
        #expect(recovered.term >= message.term)
        if case .requestVoteReply(let reply) = message, reply.granted { #expect(recovered.vote != nil) }
        guard case .appendEntriesReply(let reply) = message, case .matched(let index) = reply.outcome else { continue }
        #expect(recovered.base.index.advanced(by: recovered.entries.count) >= index)
        acknowledgmentCount += 1
      }
    }
    #expect(acknowledgmentCount > 20)
  }

  @Test("all servers reach the same state despite crashes", arguments: [1, 2])
  func converges(seed: UInt64) throws {
    var simulation = try simulation(groupCommit: true, seed: seed)
    for id in simulation.world.servers {
      let crashTime = simulation.world.now + .milliseconds(500)
      while simulation.step(until: crashTime) != nil {}
      _ = simulation.crash(id)
      _ = try simulation.boot(id)
    }
    simulation.setWorkload(nil)
    while simulation.step(until: .start + .seconds(5)) != nil {}
    let states = simulation.world.servers.map { simulation.server($0)?.stateMachineSnapshot?.data }
    #expect(states[0] != nil && Set(states).count == 1 && simulation.clients.ended > 0)
  }

  /// The behavior of a `Probe`, a stub server that counts its timer events. Four timers expire at the same instant. The
  /// first writes and syncs, cancels the second and restarts the third.
  private struct SimultaneousTimers: ProbeScript {
    static let timers = (1...4).map { Timer("\($0)") }
    static var writesToDisk: Bool { true }

    static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
      let oneSecond = Duration.seconds(1) ... .seconds(1)
      if case .boot = event { return timers.map { .arm($0, oneSecond) } }
      guard event == .timer(timers[0]) else { return [] }
      return [.write(.bytes([1], of: "f", at: 0)), .sync, .disarm(timers[1]), .arm(timers[2], oneSecond)]
    }
  }

  @Test("a timer does not fire while an effect that cancels or restarts it waits for a sync", arguments: [false, true])
  func pendingTimerEffects(groupCommit: Bool) throws {
    var simulation = Simulation<Probe<SimultaneousTimers>>(servers: 1, seed: 1)
    simulation.world.groupCommit = groupCommit
    _ = try simulation.boot(1)
    let counts = [1500, 2500].map { milliseconds in
      while simulation.step(until: .start + .milliseconds(milliseconds)) != nil {}
      return SimultaneousTimers.timers.map { simulation.server(1)?.count(of: $0) }
    }
    #expect(counts == [[1, 0, 0, 1], [1, 0, 1, 1]])
  }

  @Test("contiguous writes are merged, and all other effects wait for their sync")
  func mergesWrites() {
    var group = GroupCommit()
    let otherEffects = (1...3).map { Effect.arm(Timer("\($0)"), .zero ... .zero) }
    group.add([.write(.bytes([1, 2], of: "f", at: 5)), .sync, otherEffects[0]])
    group.add([otherEffects[1]])
    group.add([.write(.bytes([3], of: "f", at: 7)), .sync, otherEffects[2]])
    #expect(group.effects == [.write(.bytes([1, 2, 3], of: "f", at: 5)), .sync] + otherEffects)
  }

  @Test("a write is never reordered before an unrelated write")
  func keepsOrder() {
    let rewriting: [Effect] = [
      .write(.bytes([9], of: "g", at: 0)), .sync, .write(.rename("g", to: "f")), .sync, .disarm(.election),
    ]
    let events: [[Effect]] = [
      [.write(.bytes([1], of: "f", at: 0)), .sync], rewriting, [.write(.bytes([2], of: "f", at: 1)), .sync],
    ]
    var group = GroupCommit()
    for effects in events { group.add(effects) }
    #expect(group.effects == events.flatMap { $0 })
  }
}
