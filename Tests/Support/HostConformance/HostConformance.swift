import Vocabulary

/// A rule of the host contract (`Notes/reference/host.md`), which can be checked on any host.
///
/// A host delivers events to servers and performs their effects. Each rule runs a `Probe`, a scripted server that
/// records its events.
package struct HostConformance: Sendable, CustomStringConvertible {
  /// The rule, as a sentence.
  package let description: String
  /// Checks the rule on a new host.
  package let check: @Sendable () throws -> Void

  /// The error that `check` throws if the host breaks the rule.
  package struct Failure: Error, CustomStringConvertible {
    package let description: String
  }

  static func expect(_ condition: Bool, _ message: @autoclosure () -> String) throws {
    if !condition { throw Failure(description: message()) }
  }

  /// All rules, for a kind of host.
  package static func rules<Host: HostUnderTest>(for host: Host) -> [HostConformance] {
    startRules(host) + timerRules(host) + messageRules(host) + diskRules(host) + snapshotRules(host)
  }
}

// MARK: Start and restart

private enum CannotStart: ProbeScript {
  static func failure(of id: ServerID, on disk: DiskImage) -> BootFailure? {
    BootFailure("the test injected a boot failure")
  }
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] { [] }
}

private enum SendsOnBoot: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event, id == 1 else { return [] }
    return (1...3).map { .send(.requestVote(RequestVote(term: Term($0), last: .origin)), to: 2) }
  }
}

extension HostConformance {
  private static func startRules<Host: HostUnderTest>(_ factory: Host) -> [HostConformance] {
    [
      HostConformance(description: "a server does not start if boot throws") {
        var host = try factory.make(servers: 1, of: Probe<CannotStart>.self)
        let didThrow = (try? host.start(1)) == nil
        try expect(didThrow, "Expected start to throw the boot error, but it succeeded.")
        try host.run(for: .milliseconds(50))
        try expect(host.server(1) == nil, "Expected S1 to be down, but it is running.")
      },
      HostConformance(description: "the host persists the state of a server that does not write to disk") {
        var host = try factory.make(servers: 2, of: Probe<SendsOnBoot>.self)
        try host.start(2)
        try host.start(1)
        try host.run(for: .seconds(1))
        // A probe's term is the number of events that it has handled.
        let stateBeforeCrash = host.server(2)?.persistent
        try expect(
          stateBeforeCrash?.term == 4,
          "Expected S2 to handle boot and three messages, but it handled \(stateBeforeCrash?.term.number ?? 0) events.")
        try host.crash(2)
        try expect(host.server(2) == nil, "Expected S2 to be down after the crash, but it is running.")
        try host.start(2)
        let firstEvent = host.server(2)?.events.first
        guard case .boot(let image)? = firstEvent else {
          throw Failure(description: "Expected boot to be the first event.")
        }
        try expect(
          image.savedState == stateBeforeCrash,
          "Expected S2 to restart with \(stateBeforeCrash ?? PersistentState()), but it has \(image.savedState).")
      },
    ]
  }
}

// MARK: Timers

private let firstTimer = Timer("first")
private let secondTimer = Timer("second")

private enum ArmsTwice: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event else { return [] }
    return [
      .arm(firstTimer, .milliseconds(20) ... .milliseconds(20)),
      .arm(firstTimer, .milliseconds(120) ... .milliseconds(140)),
      .arm(secondTimer, .milliseconds(20) ... .milliseconds(30)),
    ]
  }
}

private enum Disarms: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event else { return [.disarm(secondTimer)] }
    return [.arm(firstTimer, .milliseconds(20) ... .milliseconds(30)), .disarm(firstTimer), .disarm(secondTimer)]
  }
}

private enum ArmsOnFirstBoot: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot(let disk) = event, disk.savedState.term == .zero else { return [] }
    return [.arm(firstTimer, .milliseconds(60) ... .milliseconds(60))]
  }
}

private enum Rearms: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    [.arm(firstTimer, .milliseconds(10) ... .milliseconds(200))]
  }
}

extension HostConformance {
  private static func timerRules<Host: HostUnderTest>(_ factory: Host) -> [HostConformance] {
    [
      HostConformance(description: "a restarted timer expires once, at its new deadline, independently of others") {
        var host = try factory.make(servers: 1, of: Probe<ArmsTwice>.self)
        try host.start(1)
        try host.run(for: .milliseconds(80))
        try expect(
          host.server(1)?.count(of: firstTimer) == 0,
          "Expected the restarted timer to expire at its new deadline, but it expired early.")
        try expect(
          host.server(1)?.count(of: secondTimer) == 1, "Expected the second timer to expire once within 80 ms.")
        try host.run(for: .seconds(1))
        try expect(host.server(1)?.count(of: firstTimer) == 1, "Expected the restarted timer to expire exactly once.")
        try expect(
          host.server(1)?.count(of: secondTimer) == 1,
          "Expected the second timer to expire once, but it expired again.")
      },
      HostConformance(description: "a canceled timer does not expire, and canceling an unarmed timer is harmless") {
        var host = try factory.make(servers: 1, of: Probe<Disarms>.self)
        try host.start(1)
        try host.run(for: .seconds(1))
        try expect(host.server(1)?.events.count == 1, "Expected no events after boot, but a canceled timer expired.")
      },
      HostConformance(description: "a timer gets a new random duration each time it is armed") {
        var host = try factory.make(servers: 1, of: Probe<Rearms>.self)
        try host.start(1)
        // Each timer's duration, in steps of 5 ms. The last timer is still running.
        var steps = [0]
        while steps.count <= 10, steps.reduce(0, +) < 1000 {
          try host.run(for: .milliseconds(5))
          steps[steps.count - 1] += 1
          if host.server(1)?.count(of: firstTimer) == steps.count { steps.append(0) }
        }
        try expect(
          Set(steps.dropLast()).count > 3,
          "Expected varying timer durations, but got \(steps.dropLast()) in units of 5 ms.")
      },
      HostConformance(description: "a timer does not survive a crash") {
        var host = try factory.make(servers: 1, of: Probe<ArmsOnFirstBoot>.self)
        try host.start(1)
        try host.run(for: .milliseconds(20))
        try host.crash(1)
        try host.start(1)
        try host.run(for: .seconds(1))
        try expect(
          host.server(1)?.count(of: firstTimer) == 0,
          "Expected the crash to cancel the timer, but it expired after the restart.")
      },
    ]
  }
}

// MARK: Messages

private enum SendsToAll: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event, id == 1 else { return [] }
    let message = Message.requestVoteReply(RequestVote.Reply(term: 9, granted: true))
    return [.send(message, to: 64), .send(message, to: 3), .send(message, to: 2)]
  }
}

extension HostConformance {
  private static func messageRules<Host: HostUnderTest>(_ factory: Host) -> [HostConformance] {
    [
      HostConformance(description: "a message arrives intact with its sender, or is lost if the receiver is down") {
        var host = try factory.make(servers: 3, of: Probe<SendsToAll>.self)
        try host.start(2)
        try host.start(1)
        try host.run(for: .seconds(1))
        let message = Message.requestVoteReply(RequestVote.Reply(term: 9, granted: true))
        let received = host.server(2)?.events.dropFirst().map { $0 } ?? []
        try expect(
          received == [.message(message, from: 1)],
          "Expected S2 to receive one message from S1, but it received \(received).")
        try host.start(3)
        try host.run(for: .milliseconds(100))
        try expect(
          host.server(3)?.events.count == 1,
          "Expected the message sent while S3 was down to be lost, but S3 received it.")
      }
    ]
  }
}

// MARK: Disks

private enum Writes: ProbeScript {
  static var writesToDisk: Bool { true }
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot(let disk) = event, disk.files.isEmpty else { return [] }
    return [
      // `.cut` truncates a file.
      .write(.bytes(Array("abc".utf8), of: "new", at: 0)), .write(.cut("new", to: 1)),
      .write(.bytes(Array("z".utf8), of: "new", at: 1)), .write(.rename("new", to: "old")),
      .write(.bytes([1], of: "other", at: 2)), .write(.remove("other")), .sync,
    ]
  }
}

extension HostConformance {
  private static func diskRules<Host: HostUnderTest>(_ factory: Host) -> [HostConformance] {
    [
      HostConformance(description: "writes are performed in order, and synced writes survive a crash") {
        var host = try factory.make(servers: 1, of: Probe<Writes>.self)
        try host.start(1)
        try host.run(for: .milliseconds(100))
        try host.crash(1)
        try host.start(1)
        guard case .boot(let disk)? = host.server(1)?.events.first else {
          throw Failure(description: "Expected boot to be the first event.")
        }
        try expect(
          disk.files == ["old": Array("az".utf8)],
          "Expected only the file \"old\", containing \"az\", but found \(disk.files).")
        try expect(
          disk.savedState == PersistentState(),
          "Expected the host to keep no state for a server that writes to disk itself.")
      }
    ]
  }
}

// MARK: Snapshots

private enum RequestsSnapshot: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event else { return [] }
    return (1...3).map { .apply(Entry(term: 1, .command([UInt8($0)])), at: Index($0)) } + [.takeSnapshot(through: 3)]
  }
}

private enum HoldsAStateMachine: ProbeScript {
  static var holdsStateMachine: Bool { true }
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] { RequestsSnapshot.effects(of: event, at: id) }
}

extension HostConformance {
  private static func snapshotRules<Host: HostUnderTest>(_ factory: Host) -> [HostConformance] {
    [
      HostConformance(description: "a snapshot covers all applied entries and is returned to the server") {
        var host = try factory.make(servers: 1, of: Probe<RequestsSnapshot>.self)
        try host.start(1)
        try host.run(for: .seconds(1))
        guard case .snapshot(let index, _)? = host.server(1)?.events.last else {
          throw Failure(description: "Expected the host to return the snapshot to the server, but it did not.")
        }
        try expect(index == 3, "Expected a snapshot through index 3, but it ends at index \(index).")
      },
      HostConformance(description: "a server that contains its state machine provides its own snapshot") {
        var host = try factory.make(servers: 1, of: Probe<HoldsAStateMachine>.self)
        try host.start(1)
        try host.run(for: .seconds(1))
        let last = host.server(1)?.events.last
        try expect(
          last == .snapshot(through: 7, [1, 2, 3]),
          "Expected the server's own snapshot, but the last event was \(last.map { "\($0)" } ?? "none").")
      },
    ]
  }
}
