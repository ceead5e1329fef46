import Simulator
import TestTraits
import Testing
import Vocabulary

/// Every 10 ms, 100 times in all, S1 sends one heartbeat to S2 and one to the nonexistent S9. It counts them in its
/// term.
private enum PeriodicSender: StubBehavior {
  static func boot(_ id: ServerID, _ status: inout Status) -> [Effect] {
    id == 1 ? [.arm(.heartbeat, for: .milliseconds(10))] : []
  }

  static func timerFired(_ timer: Timer, _ id: ServerID, _ status: inout Status) -> [Effect] {
    status.term = status.term.next
    let rearm: [Effect] = status.term < 100 ? [.arm(.heartbeat, for: .milliseconds(10))] : []
    return rearm + [.send(.emptyHeartbeat(), to: 2), .send(.emptyHeartbeat(), to: 9)]
  }
}

@Suite("The simulated network", .deadline)
struct NetworkTests {
  /// Runs the simulation, and returns the times at which messages arrive and the counts of network events.
  private func arrivals(
    link: Link = Link(), seed: UInt64 = 1, _ prepare: (inout World) -> Void = { _ in }
  ) throws -> (times: [Instant], coverage: Coverage) {
    var simulation = Simulation<StubServer<PeriodicSender>>(servers: 2, link: link, seed: seed)
    prepare(&simulation.world)
    for id in simulation.world.servers { _ = try simulation.boot(id) }
    var times: [Instant] = []
    while let step = simulation.step(until: .start + .seconds(3)) {
      if case .message = step.event { times.append(step.time) }
    }
    return (times, simulation.world.coverage)
  }

  @Test("a message arrives within the link's latency range")
  func latency() throws {
    let times = try arrivals(link: Link(latency: .milliseconds(3) ... .milliseconds(4))).times
    #expect(times.count == 100)
    for (number, time) in times.enumerated() {
      let latency = time.duration(since: .start + .milliseconds(10 * (number + 1)))
      #expect(latency >= .milliseconds(3) && latency <= .milliseconds(4))
    }
  }

  @Test("a lossy link drops some messages, and a cut link drops all of them")
  func loss() throws {
    let deliveredCount = try arrivals { $0.network[1, 2].loss = 0.5 }.times.count
    #expect(30...70 ~= deliveredCount)
    #expect(try arrivals { $0.network[1, 2].loss = 1 }.times.isEmpty)
    #expect(try arrivals { $0.cut(from: [1], to: [2]) }.times.isEmpty)
  }

  @Test("a link can be cut in one direction and healed")
  func oneWay() throws {
    #expect(try arrivals { $0.cut(from: [2], to: [1]) }.times.count == 100)
    let reconnected = try arrivals {
      $0.partition([1], from: [2])
      $0.reconnect(from: [1], to: [2])
    }
    #expect(reconnected.times.count == 100)
    let healed = try arrivals {
      $0.isolate(2)
      $0.heal()
    }
    #expect(healed.times.count == 100)
    #expect(healed.coverage[.partition] == 1)
  }

  @Test("a flapping link works half of the time")
  func flapping() throws {
    let times = try arrivals { $0.network[1, 2].flapping = .milliseconds(100) }.times
    #expect(40...60 ~= times.count)
    for time in times {
      // Messages are sent at multiples of 10 ms, and the link works in every other period of 100 ms.
      let sendTime = (time.nanoseconds - 1_000_000) / 10_000_000 * 10_000_000
      #expect(sendTime / 100_000_000 % 2 == 0)
    }
  }

  @Test("duplicated and reordered messages are delivered and counted")
  func duplicates() throws {
    let duplicated = try arrivals { $0.network[1, 2].duplication = 1 }
    #expect(duplicated.times.count == 200)
    #expect(duplicated.coverage[.duplicateMessage] == 100)
    let delayed = try arrivals { $0.network[1, 2].delay = 0.5 }
    #expect(delayed.times.count == 100)
    #expect(delayed.coverage[.reorderedMessage] > 10)
    #expect(try arrivals(link: Link(latency: .zero ... .zero)).coverage[.reorderedMessage] == 0)
  }

  @Test("a message to a crashed or nonexistent server is lost")
  func unknownReceiver() throws {
    var simulation = Simulation<StubServer<PeriodicSender>>(servers: 2, seed: 1)
    _ = try simulation.boot(1)
    while simulation.step(until: .start + .milliseconds(105)) != nil {}
    #expect(simulation.world.coverage[.message] == 20)
    #expect(simulation.world.coverage[.lostMessage] == 20)
    let heartbeatSize = 49
    #expect(simulation.world.coverage.bytes == 20 * heartbeatSize)
  }
}
