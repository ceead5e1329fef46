import TestTraits
import Testing
import Vocabulary

@testable import Simulator

/// Handles every message with five effects: a write, a sync, a restart of the election timer, and two messages. Its
/// heartbeat timer cancels its election timer.
private enum Writer: StubBehavior {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] {
    [.arm(.election, for: .milliseconds(100)), .arm(.heartbeat, for: .milliseconds(30))]
  }

  static func receive(_ message: Message, from sender: ServerID, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = status.term.next
    let byte = UInt8(truncatingIfNeeded: status.term.number)
    return [
      .write(.bytes([byte], of: "log", at: Int(status.term.number) - 1)), .sync,
      .arm(.election, for: .milliseconds(100)), .send(.emptyHeartbeat(term: status.term), to: 2),
      .send(.emptyHeartbeat(term: status.term), to: 2),
    ]
  }

  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    timer == .heartbeat ? [.disarm(.election)] : []
  }
}

/// Arms two custom timers, and cancels one that was never armed. The second timer restarts the first.
private enum CustomTimers: StubBehavior {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] {
    [
      .arm(Timer("first"), for: .milliseconds(10)), .arm(Timer("second"), for: .milliseconds(20)),
      .disarm(Timer("unarmed")),
    ]
  }

  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    timer == Timer("second") ? [.arm(Timer("first"), for: .milliseconds(10))] : []
  }
}

/// Tests the simulated computer on which a server runs: its timers, clock and disk. A step is the record of one event.
@Suite("Simulated machines", .deadline)
struct MachineTests {
  private typealias Cluster = Simulation<StubServer<Writer>>

  private func cluster() throws -> Cluster {
    var cluster = Cluster(servers: 2, seed: 1)
    _ = try cluster.boot(1)
    return cluster
  }

  /// Advances simulated time, and returns the steps that the servers took.
  private func run(_ cluster: inout Cluster, for duration: Duration) -> [Step] {
    var steps: [Step] = []
    let end = cluster.world.now + duration
    while let step = cluster.step(until: end) { steps.append(step) }
    return steps
  }

  @Test("a canceled timer does not expire")
  func disarm() throws {
    var cluster = try cluster()
    #expect(cluster.world.deadline(of: .election, at: 1) == .start + .milliseconds(100))
    let steps = run(&cluster, for: .seconds(1))
    #expect(steps.map(\.event) == [.timer(.heartbeat)])
    #expect(cluster.world.deadline(of: .election, at: 1) == nil)
  }

  @Test("a restarted timer expires once, at the new deadline")
  func restart() throws {
    var cluster = try cluster()
    _ = cluster.fire(.heartbeat, of: 1)
    _ = run(&cluster, for: .milliseconds(60))
    _ = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    _ = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    let expirations = run(&cluster, for: .seconds(1)).filter { $0.event == .timer(.election) }
    #expect(expirations.map(\.time) == [.start + .milliseconds(160)])
  }

  @Test("timers can have any name and are independent of each other")
  func names() throws {
    var cluster = Simulation<StubServer<CustomTimers>>(servers: 1, seed: 1)
    _ = try cluster.boot(1)
    var expirations: [Step.Event] = []
    while let step = cluster.step(until: .start + .seconds(1)) { expirations.append(step.event) }
    #expect(expirations == [.timer(Timer("first")), .timer(Timer("second")), .timer(Timer("first"))])
    #expect(cluster.world.deadline(of: Timer("first"), at: 1) == nil)
    #expect(cluster.world.deadline(of: Timer("unarmed"), at: 1) == nil)
  }

  @Test("a timer armed before a crash does not expire after the restart")
  func crashedTimers() throws {
    var cluster = try cluster()
    _ = cluster.crash(1)
    _ = try cluster.boot(1)
    cluster.world.pause(1, for: .milliseconds(20))
    let steps = run(&cluster, for: .seconds(1))
    #expect(steps.map(\.event) == [.timer(.heartbeat)])
  }

  @Test("timers take longer on a slow clock")
  func clock() throws {
    var cluster = Cluster(servers: 2, seed: 1)
    // The rate multiplies the duration of every timer.
    cluster.world.setClockRate(1.5, of: 1)
    _ = try cluster.boot(1)
    let steps = run(&cluster, for: .seconds(1))
    #expect(steps.first?.time == .start + .milliseconds(45))
  }

  @Test("a paused server handles its pending events when it resumes")
  func pause() throws {
    var cluster = try cluster()
    _ = try cluster.boot(2)
    cluster.world.pause(1, for: .milliseconds(500))
    let steps = run(&cluster, for: .seconds(1)).filter { $0.server == 1 }
    #expect(steps.map(\.event) == [.timer(.heartbeat)])
    #expect(steps.first?.time == .start + .milliseconds(500))
  }

  @Test("pending events keep their order when a pause is extended")
  func longerPause() throws {
    var cluster = Simulation<StubServer<CustomTimers>>(servers: 1, seed: 1)
    _ = try cluster.boot(1)
    // The timers expire during the pause, at 10 ms and 20 ms.
    cluster.world.pause(1, for: .milliseconds(25))
    #expect(cluster.step(until: .start + .milliseconds(15)) == nil)
    cluster.world.pause(1, for: .milliseconds(30))
    var steps: [Step] = []
    while let step = cluster.step(until: .start + .milliseconds(50)) { steps.append(step) }
    #expect(steps.map(\.event) == [.timer(Timer("first")), .timer(Timer("second"))])
    let end = Instant.start + .milliseconds(45)
    #expect(steps.map(\.time) == [end, end])
  }

  @Test("a server that crashes after n effects performs exactly n effects", arguments: 0...5)
  func crashAfter(effects: Int) throws {
    var cluster = try cluster()
    cluster.world.crash(1, afterEffects: effects)
    let injectedStep = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    let step = try #require(injectedStep)
    #expect(step.effects.count == effects)
    #expect(cluster.world.isUp(1) == (effects == 5))
    #expect((step.after == nil) == (effects < 5))
    #expect(cluster.world.coverage[.message] == max(0, effects - 3))
    if effects < 5 { #expect(cluster.world.deadline(of: .election, at: 1) == nil) }
  }

  @Test("synced data and the state that the host saves survive a crash", arguments: [1, 2])
  func synced(effects: Int) throws {
    var didWriteSurvive: Set<Bool> = []
    for seed in 1...20 as ClosedRange<UInt64> {
      var cluster = Cluster(servers: 2, seed: seed)
      _ = try cluster.boot(1)
      cluster.world.crash(1, afterEffects: effects)
      _ = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
      _ = try cluster.boot(1)
      let disk = try #require(cluster.server(1)?.disk)
      #expect(disk.savedState.term == 1)
      didWriteSurvive.insert(disk.files["log"] == [1])
    }
    #expect(
      didWriteSurvive == (effects == 2 ? [true] : [true, false]),
      "Expected a synced write to survive always, and an unsynced write only sometimes.")
  }

  @Test("a slow sync delays the effects that follow it, and a crash discards them")
  func slowSync() throws {
    var cluster = try cluster()
    var faults = MemoryDisk.Faults()
    faults.syncTime = .milliseconds(10) ... .milliseconds(10)
    cluster.world.setDiskFaults(faults, of: 1)
    let injectedStep = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    let step = try #require(injectedStep)
    #expect(step.effects.count == 2 && step.sent.isEmpty && cluster.world.isWaiting(1))

    var crashed = cluster
    _ = crashed.crash(1)
    let afterCrash = run(&crashed, for: .milliseconds(20))
    #expect(afterCrash.isEmpty)

    let delayedSteps = run(&cluster, for: .milliseconds(20))
    // In a resumption, the host performs the effects that waited for the disk.
    #expect(delayedSteps.map(\.event) == [.resumption])
    #expect(delayedSteps.first?.sent.count == 2 && !cluster.world.isWaiting(1))
  }

  @Test("a server whose disk fails stops without sending any message", arguments: [0, 1])
  func failingDisk(operations: Int) throws {
    var cluster = try cluster()
    var faults = MemoryDisk.Faults()
    faults.operationsBeforeFailure = operations
    cluster.world.setDiskFaults(faults, of: 1)
    let injectedStep = cluster.inject(.emptyHeartbeat(), from: 2, to: 1)
    let step = try #require(injectedStep)
    #expect(step.effects.count == operations && step.sent.isEmpty)
    #expect(!cluster.world.isUp(1))
  }

  @Test("a copy of a simulation is independent of the original")
  func copies() throws {
    var original = try cluster()
    var copy = original
    _ = copy.crash(1)
    _ = run(&copy, for: .seconds(1))
    #expect(original.world.isUp(1) && original.world.now == .start)
    let steps = run(&original, for: .seconds(1))
    #expect(steps.count == 1)
  }
}
