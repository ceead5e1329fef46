import TestTraits
import Testing
import Vocabulary

@testable import Simulator

/// Answers every message with five effects: writes and syncs that stand ahead of a promise.
private enum Writer: StubBehaviour {
  static func starts(_ id: ServerID, _ status: inout Status) -> [Effect] {
    [.arm(.election, for: .milliseconds(100)), .arm(.heartbeat, for: .milliseconds(30))]
  }

  static func receives(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = status.term.next
    let byte = UInt8(truncatingIfNeeded: status.term.number)
    return [
      .write(.bytes([byte], of: "log", at: Int(status.term.number) - 1)), .sync,
      .arm(.election, for: .milliseconds(100)), .send(.emptyHeartbeat(status.term), to: 2),
      .send(.emptyHeartbeat(status.term), to: 2),
    ]
  }

  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    timer == .heartbeat ? [.disarm(.election)] : []
  }
}

/// Has two timers of its own. The first starts again after the second.
private enum Namer: StubBehaviour {
  static func starts(_ id: ServerID, _ status: inout Status) -> [Effect] {
    [.arm(Timer("tea"), for: .milliseconds(10)), .arm(Timer("cake"), for: .milliseconds(20)), .disarm(Timer("milk"))]
  }

  static func fired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    timer == Timer("cake") ? [.arm(Timer("tea"), for: .milliseconds(10))] : []
  }
}

@Suite("Simulated machines", .deadline)
struct MachineTests {
  private typealias Cluster = Simulation<StubServer<Writer>>

  private func cluster() throws -> Cluster {
    var cluster = Cluster(servers: 2, seed: 1)
    _ = try cluster.boot(1)
    return cluster
  }

  private func events(_ cluster: inout Cluster, for duration: Duration) -> [Step] {
    var steps: [Step] = []
    let end = cluster.world.now + duration
    while let step = cluster.step(until: end) { steps.append(step) }
    return steps
  }

  @Test("a canceled timer does not expire")
  func disarm() throws {
    var cluster = try cluster()
    #expect(cluster.world.deadline(of: .election, at: 1) == .start + .milliseconds(100))
    let steps = events(&cluster, for: .seconds(1))
    #expect(steps.map(\.event) == [.timer(.heartbeat)])
    #expect(cluster.world.deadline(of: .election, at: 1) == nil)
  }

  @Test("a restarted timer expires once, at the new deadline")
  func restart() throws {
    var cluster = try cluster()
    _ = cluster.fire(.heartbeat, of: 1)
    _ = events(&cluster, for: .milliseconds(60))
    _ = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    _ = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    let fired = events(&cluster, for: .seconds(1)).filter { $0.event == .timer(.election) }
    #expect(fired.map(\.time) == [.start + .milliseconds(160)])
  }

  @Test("timers can have any name and are independent of each other")
  func names() throws {
    var cluster = Simulation<StubServer<Namer>>(servers: 1, seed: 1)
    _ = try cluster.boot(1)
    var fired: [Step.Event] = []
    while let step = cluster.step(until: .start + .seconds(1)) { fired.append(step.event) }
    #expect(fired == [.timer(Timer("tea")), .timer(Timer("cake")), .timer(Timer("tea"))])
    #expect(cluster.world.deadline(of: Timer("tea"), at: 1) == nil)
    #expect(cluster.world.deadline(of: Timer("milk"), at: 1) == nil)
  }

  @Test("a timer armed before a crash does not expire after the restart")
  func crashedTimers() throws {
    var cluster = try cluster()
    _ = cluster.crash(1)
    _ = try cluster.boot(1)
    cluster.world.pause(1, for: .milliseconds(20))
    let steps = events(&cluster, for: .seconds(1))
    #expect(steps.map(\.event) == [.timer(.heartbeat)])
  }

  @Test("timers take longer on a slow clock")
  func clock() throws {
    var cluster = Cluster(servers: 2, seed: 1)
    cluster.world.setClockRate(1.5, of: 1)
    _ = try cluster.boot(1)
    let steps = events(&cluster, for: .seconds(1))
    #expect(steps.first?.time == .start + .milliseconds(45))
  }

  @Test("a paused server handles its pending events when it resumes")
  func pause() throws {
    var cluster = try cluster()
    _ = try cluster.boot(2)
    cluster.world.pause(1, for: .milliseconds(500))
    let steps = events(&cluster, for: .seconds(1)).filter { $0.server == 1 }
    #expect(steps.map(\.event) == [.timer(.heartbeat)])
    #expect(steps.first?.time == .start + .milliseconds(500))
  }

  @Test("pending events keep their order when a pause is extended")
  func longerPause() throws {
    var cluster = Simulation<StubServer<Namer>>(servers: 1, seed: 1)
    _ = try cluster.boot(1)
    // The first timer waits from 10 ms on, the second one from 20 ms on.
    cluster.world.pause(1, for: .milliseconds(25))
    #expect(cluster.step(until: .start + .milliseconds(15)) == nil)
    cluster.world.pause(1, for: .milliseconds(30))
    var steps: [Step] = []
    while let step = cluster.step(until: .start + .milliseconds(50)) { steps.append(step) }
    #expect(steps.map(\.event) == [.timer(Timer("tea")), .timer(Timer("cake"))])
    let end = Instant.start + .milliseconds(45)
    #expect(steps.map(\.time) == [end, end])
  }

  @Test("a server that crashes after n effects performs exactly n effects", arguments: 0...5)
  func crashAfter(effects: Int) throws {
    var cluster = try cluster()
    cluster.world.crash(1, afterEffects: effects)
    let handed = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    let step = try #require(handed)
    #expect(step.effects.count == effects)
    #expect(cluster.world.isUp(1) == (effects == 5))
    #expect((step.after == nil) == (effects < 5))
    #expect(cluster.world.coverage[.message] == max(0, effects - 3))
    if effects < 5 { #expect(cluster.world.deadline(of: .election, at: 1) == nil) }
  }

  @Test("synced data and host-managed state survive a crash", arguments: [1, 2])
  func synced(effects: Int) throws {
    var found: Set<Bool> = []
    for seed in 1...20 as ClosedRange<UInt64> {
      var cluster = Cluster(servers: 2, seed: seed)
      _ = try cluster.boot(1)
      cluster.world.crash(1, afterEffects: effects)
      _ = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
      _ = try cluster.boot(1)
      let disk = try #require(cluster.server(1)?.disk)
      #expect(disk.savedState.term == 1)
      found.insert(disk.files["log"] == [1])
    }
    #expect(
      found == (effects == 2 ? [true] : [true, false]),
      "Expected a synced write to survive always, and an unsynced write only sometimes.")
  }

  @Test("a slow sync delays the effects that follow it, and a crash discards them")
  func slowSync() throws {
    var cluster = try cluster()
    var faults = MemoryDisk.Faults()
    faults.syncTime = .milliseconds(10) ... .milliseconds(10)
    cluster.world.setDiskFaults(faults, of: 1)
    let handed = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    let step = try #require(handed)
    #expect(step.effects.count == 2 && step.sent.isEmpty && cluster.world.isWaiting(1))
    var crashed = cluster
    _ = crashed.crash(1)
    let afterCrash = events(&crashed, for: .milliseconds(20))
    #expect(afterCrash.isEmpty)
    let rest = events(&cluster, for: .milliseconds(20))
    #expect(rest.map(\.event) == [.resumption])
    #expect(rest.first?.sent.count == 2 && !cluster.world.isWaiting(1))
  }

  @Test("a server whose disk fails stops without sending any message", arguments: [0, 1])
  func failingDisk(operations: Int) throws {
    var cluster = try cluster()
    var faults = MemoryDisk.Faults()
    faults.operationsBeforeFailure = operations
    cluster.world.setDiskFaults(faults, of: 1)
    let handed = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    let step = try #require(handed)
    #expect(step.effects.count == operations && step.sent.isEmpty)
    #expect(!cluster.world.isUp(1))
  }

  @Test("a copy of a simulation is independent of the original")
  func copies() throws {
    var original = try cluster()
    var copy = original
    _ = copy.crash(1)
    _ = events(&copy, for: .seconds(1))
    #expect(original.world.isUp(1) && original.world.now == .start)
    let steps = events(&original, for: .seconds(1))
    #expect(steps.count == 1)
  }
}
