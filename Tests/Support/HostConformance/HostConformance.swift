import Vocabulary

/// What every host must do (`Notes/reference/host.md`), as rules that can be checked on any host.
package struct HostConformance: Sendable, CustomStringConvertible {
  /// The rule, as a sentence.
  package let description: String
  /// Checks it on new hosts of this kind.
  package let check: @Sendable () throws -> Void

  /// A host breaks a rule.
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
  private static func startRules<Host: HostUnderTest>(_ host: Host) -> [HostConformance] {
    [
      HostConformance(description: "a server does not start if boot throws") {
        var running = try host.make(servers: 1, of: Probe<CannotStart>.self)
        let thrown = (try? running.start(1)) == nil
        try expect(thrown, "Expected start to throw the boot error, but it succeeded.")
        try running.run(for: .milliseconds(50))
        try expect(running.server(1) == nil, "Expected S1 to be down, but it is running.")
      },
      HostConformance(description: "the host persists the state of a server that does not write to disk") {
        var running = try host.make(servers: 2, of: Probe<SendsOnBoot>.self)
        try running.start(2)
        try running.start(1)
        try running.run(for: .seconds(1))
        let before = running.server(2)?.persistent
        try expect(
          before?.term == 4,
          "Expected S2 to handle boot and three messages, but it handled \(before?.term.number ?? 0) events.")
        try running.crash(2)
        try expect(running.server(2) == nil, "Expected S2 to be down after the crash, but it is running.")
        try running.start(2)
        let disk = running.server(2).flatMap { probe in probe.events.first }
        guard case .boot(let image)? = disk else { throw Failure(description: "Expected boot to be the first event.") }
        try expect(
          image.savedState == before,
          "Expected S2 to restart with \(before ?? PersistentState()), but it has \(image.savedState).")
      },
    ]
  }
}

// MARK: Timers

private let first = Timer("first"), second = Timer("second")

private enum ArmsTwice: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event else { return [] }
    return [
      .arm(first, .milliseconds(20) ... .milliseconds(20)), .arm(first, .milliseconds(120) ... .milliseconds(140)),
      .arm(second, .milliseconds(20) ... .milliseconds(30)),
    ]
  }
}

private enum Disarms: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event else { return [.disarm(second)] }
    return [.arm(first, .milliseconds(20) ... .milliseconds(30)), .disarm(first), .disarm(second)]
  }
}

private enum ArmsOnFirstBoot: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot(let disk) = event, disk.savedState.term == .zero else { return [] }
    return [.arm(first, .milliseconds(60) ... .milliseconds(60))]
  }
}

private enum Rearms: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    [.arm(first, .milliseconds(10) ... .milliseconds(200))]
  }
}

extension HostConformance {
  private static func timerRules<Host: HostUnderTest>(_ host: Host) -> [HostConformance] {
    [
      HostConformance(description: "a restarted timer expires once, at its new deadline, independently of others") {
        var running = try host.make(servers: 1, of: Probe<ArmsTwice>.self)
        try running.start(1)
        try running.run(for: .milliseconds(80))
        try expect(
          running.server(1)?.count(of: first) == 0,
          "Expected the restarted timer to expire at its new deadline, but it expired early.")
        try expect(running.server(1)?.count(of: second) == 1, "Expected the second timer to expire once within 80 ms.")
        try running.run(for: .seconds(1))
        try expect(running.server(1)?.count(of: first) == 1, "Expected the restarted timer to expire exactly once.")
        try expect(
          running.server(1)?.count(of: second) == 1, "Expected the second timer to expire once, but it expired again.")
      },
      HostConformance(description: "a canceled timer does not expire, and canceling an unarmed timer is harmless") {
        var running = try host.make(servers: 1, of: Probe<Disarms>.self)
        try running.start(1)
        try running.run(for: .seconds(1))
        try expect(running.server(1)?.events.count == 1, "Expected no events after boot, but a canceled timer expired.")
      },
      HostConformance(description: "a timer gets a new random duration each time it is armed") {
        var running = try host.make(servers: 1, of: Probe<Rearms>.self)
        try running.start(1)
        // How many steps of time each timer took.
        var steps = [0]
        while steps.count <= 10, steps.reduce(0, +) < 1000 {
          try running.run(for: .milliseconds(5))
          steps[steps.count - 1] += 1
          if running.server(1)?.count(of: first) == steps.count { steps.append(0) }
        }
        try expect(
          Set(steps.dropLast()).count > 3,
          "Expected varying timer durations, but got \(steps.dropLast()) in units of 5 ms.")
      },
      HostConformance(description: "a timer does not survive a crash") {
        var running = try host.make(servers: 1, of: Probe<ArmsOnFirstBoot>.self)
        try running.start(1)
        try running.run(for: .milliseconds(20))
        try running.crash(1)
        try running.start(1)
        try running.run(for: .seconds(1))
        try expect(
          running.server(1)?.count(of: first) == 0,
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
  private static func messageRules<Host: HostUnderTest>(_ host: Host) -> [HostConformance] {
    [
      HostConformance(description: "a message arrives intact with its sender, or is lost if the receiver is down") {
        var running = try host.make(servers: 3, of: Probe<SendsToAll>.self)
        try running.start(2)
        try running.start(1)
        try running.run(for: .seconds(1))
        let message = Message.requestVoteReply(RequestVote.Reply(term: 9, granted: true))
        let received = running.server(2)?.events.dropFirst().map { $0 } ?? []
        try expect(
          received == [.message(message, from: 1)],
          "Expected S2 to receive one message from S1, but it received \(received).")
        try running.start(3)
        try running.run(for: .milliseconds(100))
        try expect(
          running.server(3)?.events.count == 1,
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
      .write(.bytes(Array("abc".utf8), of: "new", at: 0)), .write(.cut("new", to: 1)),
      .write(.bytes(Array("z".utf8), of: "new", at: 1)), .write(.rename("new", to: "old")),
      .write(.bytes([1], of: "other", at: 2)), .write(.remove("other")), .sync,
    ]
  }
}

extension HostConformance {
  private static func diskRules<Host: HostUnderTest>(_ host: Host) -> [HostConformance] {
    [
      HostConformance(description: "writes are performed in order, and synced writes survive a crash") {
        var running = try host.make(servers: 1, of: Probe<Writes>.self)
        try running.start(1)
        try running.run(for: .milliseconds(100))
        try running.crash(1)
        try running.start(1)
        guard case .boot(let disk)? = running.server(1)?.events.first else {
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
  private static func snapshotRules<Host: HostUnderTest>(_ host: Host) -> [HostConformance] {
    [
      HostConformance(description: "a snapshot covers all applied entries and is returned to the server") {
        var running = try host.make(servers: 1, of: Probe<RequestsSnapshot>.self)
        try running.start(1)
        try running.run(for: .seconds(1))
        guard case .snapshot(let index, _)? = running.server(1)?.events.last else {
          throw Failure(description: "Expected the host to return the snapshot to the server, but it did not.")
        }
        try expect(index == 3, "Expected a snapshot through index 3, but it ends at index \(index).")
      },
      HostConformance(description: "a server that contains its state machine provides its own snapshot") {
        var running = try host.make(servers: 1, of: Probe<HoldsAStateMachine>.self)
        try running.start(1)
        try running.run(for: .seconds(1))
        let last = running.server(1)?.events.last
        try expect(
          last == .snapshot(through: 7, [1, 2, 3]),
          "Expected the server's own snapshot, but the last event was \(last.map { "\($0)" } ?? "none").")
      },
    ]
  }
}
