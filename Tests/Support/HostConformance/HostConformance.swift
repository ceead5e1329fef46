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

  static func expect(_ condition: Bool, _ words: @autoclosure () -> String) throws {
    if !condition { throw Failure(description: words()) }
  }

  /// All rules, for a kind of host.
  package static func rules<Host: HostUnderTest>(for host: Host) -> [HostConformance] {
    startRules(host) + timerRules(host) + messageRules(host) + diskRules(host) + snapshotRules(host)
  }
}

// MARK: Start and restart

private enum CannotStart: ProbeScript {
  static func failure(of id: ServerID, on disk: DiskImage) -> BootFailure? { BootFailure("the test says so") }
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] { [] }
}

private enum SendsAtOnce: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event, id == 1 else { return [] }
    return (1...3).map { .send(.requestVote(RequestVote(term: Term($0), last: .origin)), to: 2) }
  }
}

extension HostConformance {
  private static func startRules<Host: HostUnderTest>(_ host: Host) -> [HostConformance] {
    [
      HostConformance(description: "a server whose boot throws is not started") {
        var running = try host.make(servers: 1, of: Probe<CannotStart>.self)
        let thrown = (try? running.start(1)) == nil
        try expect(thrown, "start does not throw what boot throws")
        try running.run(for: .milliseconds(50))
        try expect(running.server(1) == nil, "the server runs")
      },
      HostConformance(description: "the persistent state of a server that does not write to its disk is kept") {
        var running = try host.make(servers: 2, of: Probe<SendsAtOnce>.self)
        try running.start(2)
        try running.start(1)
        try running.run(for: .seconds(1))
        let before = running.server(2)?.persistent
        try expect(
          before?.term == 4, "S2 should have met boot and three messages, not \(before?.term.number ?? 0) events")
        try running.crash(2)
        try expect(running.server(2) == nil, "S2 runs after its crash")
        try running.start(2)
        let disk = running.server(2).flatMap { probe in probe.events.first }
        guard case .boot(let image)? = disk else { throw Failure(description: "boot is not the first event") }
        try expect(image.kept == before, "S2 starts with \(image.kept), and had \(before ?? PersistentState())")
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

private enum ArmsInItsFirstLife: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot(let disk) = event, disk.kept.term == .zero else { return [] }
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
      HostConformance(description: "a timer runs out once, at its latest deadline, and disturbs no other timer") {
        var running = try host.make(servers: 1, of: Probe<ArmsTwice>.self)
        try running.start(1)
        try running.run(for: .milliseconds(80))
        try expect(running.server(1)?.count(of: first) == 0, "a timer that was restarted runs out at its old deadline")
        try expect(running.server(1)?.count(of: second) == 1, "another timer of the same server does not run out")
        try running.run(for: .seconds(1))
        try expect(running.server(1)?.count(of: first) == 1, "a timer that was restarted should run out once")
        try expect(running.server(1)?.count(of: second) == 1, "a timer runs out twice")
      },
      HostConformance(description: "a timer that is stopped does not run out; one that does not run can be stopped") {
        var running = try host.make(servers: 1, of: Probe<Disarms>.self)
        try running.start(1)
        try running.run(for: .seconds(1))
        try expect(running.server(1)?.events.count == 1, "a timer that was stopped runs out")
      },
      HostConformance(description: "the duration of a timer is drawn anew each time") {
        var running = try host.make(servers: 1, of: Probe<Rearms>.self)
        try running.start(1)
        // How many steps of time each timer took.
        var steps = [0]
        while steps.count <= 10, steps.reduce(0, +) < 1000 {
          try running.run(for: .milliseconds(5))
          steps[steps.count - 1] += 1
          if running.server(1)?.count(of: first) == steps.count { steps.append(0) }
        }
        try expect(Set(steps.dropLast()).count > 3, "timers took \(steps.dropLast()) times 5 ms")
      },
      HostConformance(description: "a timer does not survive a crash") {
        var running = try host.make(servers: 1, of: Probe<ArmsInItsFirstLife>.self)
        try running.start(1)
        try running.run(for: .milliseconds(20))
        try running.crash(1)
        try running.start(1)
        try running.run(for: .seconds(1))
        try expect(running.server(1)?.count(of: first) == 0, "a timer of an earlier life runs out")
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
      HostConformance(description: "a message arrives unchanged, with its sender; one to a server that is down is lost")
      {
        var running = try host.make(servers: 3, of: Probe<SendsToAll>.self)
        try running.start(2)
        try running.start(1)
        try running.run(for: .seconds(1))
        let message = Message.requestVoteReply(RequestVote.Reply(term: 9, granted: true))
        let received = running.server(2)?.events.dropFirst().map { $0 } ?? []
        try expect(
          received == [.message(message, from: 1)], "S2 should have received one message of S1, not \(received)")
        try running.start(3)
        try running.run(for: .milliseconds(100))
        try expect(running.server(3)?.events.count == 1, "S3 receives a message that was sent while it was down")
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
      HostConformance(description: "writes are performed in order, and survive a crash after a sync") {
        var running = try host.make(servers: 1, of: Probe<Writes>.self)
        try running.start(1)
        try running.run(for: .milliseconds(100))
        try running.crash(1)
        try running.start(1)
        guard case .boot(let disk)? = running.server(1)?.events.first else {
          throw Failure(description: "boot is not the first event")
        }
        try expect(disk.files == ["old": Array("az".utf8)], "the disk should hold \"az\" as \"old\", not \(disk.files)")
        try expect(disk.kept == PersistentState(), "the host keeps state for a server that writes to its disk itself")
      }
    ]
  }
}

// MARK: Snapshots

private enum AppliesAndAsks: ProbeScript {
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] {
    guard case .boot = event else { return [] }
    return (1...3).map { .apply(Entry(term: 1, .command([UInt8($0)])), at: Index($0)) } + [.takeSnapshot(through: 3)]
  }
}

private enum HoldsAStateMachine: ProbeScript {
  static var holdsStateMachine: Bool { true }
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect] { AppliesAndAsks.effects(of: event, at: id) }
}

extension HostConformance {
  private static func snapshotRules<Host: HostUnderTest>(_ host: Host) -> [HostConformance] {
    [
      HostConformance(description: "a snapshot is taken after everything that was applied before it, and returned") {
        var running = try host.make(servers: 1, of: Probe<AppliesAndAsks>.self)
        try running.start(1)
        try running.run(for: .seconds(1))
        guard case .snapshot(let index, _)? = running.server(1)?.events.last else {
          throw Failure(description: "the snapshot is not returned to the server")
        }
        try expect(index == 3, "the snapshot should go through index 3, not \(index)")
      },
      HostConformance(description: "the snapshot of a state machine that is part of the server comes from the server") {
        var running = try host.make(servers: 1, of: Probe<HoldsAStateMachine>.self)
        try running.start(1)
        try running.run(for: .seconds(1))
        let last = running.server(1)?.events.last
        try expect(
          last == .snapshot(through: 7, [1, 2, 3]),
          "the host returns another snapshot: \(last.map { "\($0)" } ?? "none")")
      },
    ]
  }
}
