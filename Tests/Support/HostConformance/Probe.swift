import Vocabulary

/// An event that a `Probe`, the stub server with which hosts are tested, received.
package enum ProbeEvent: Hashable, Sendable {
  /// The probe started with this disk image.
  case boot(DiskImage)
  /// A message arrived.
  case message(Message, from: ServerID)
  /// A timer expired.
  case timer(Timer)
  /// A snapshot was taken.
  case snapshot(through: Index, [UInt8])
}

/// The behavior of a `Probe`.
package protocol ProbeScript: Hashable, Sendable {
  /// Whether the probe writes to its disk itself.
  static var writesToDisk: Bool { get }
  /// Whether a state machine is part of the probe.
  static var holdsStateMachine: Bool { get }
  /// Returns the error with which the probe fails to boot, or nil if it boots.
  static func failure(of id: ServerID, on disk: DiskImage) -> BootFailure?
  /// Returns the effects that the probe emits for an event.
  static func effects(of event: ProbeEvent, at id: ServerID) -> [Effect]
}

extension ProbeScript {
  package static var writesToDisk: Bool { false }
  package static var holdsStateMachine: Bool { false }
  package static func failure(of id: ServerID, on disk: DiskImage) -> BootFailure? { nil }
}

/// A server that follows a script and records every event. Its term counts events across restarts, which shows what
/// the host has persisted.
package struct Probe<Script: ProbeScript>: RaftServer {
  private let id: ServerID
  private let earlierEventCount: UInt64
  /// The events since the last boot, in order.
  package private(set) var events: [ProbeEvent]

  package static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Probe, [Effect]) {
    if let failure = Script.failure(of: id, on: disk) { throw failure }
    let probe = Probe(id: id, earlierEventCount: disk.savedState.term.number, events: [.boot(disk)])
    return (probe, Script.effects(of: .boot(disk), at: id))
  }

  private mutating func handle(_ event: ProbeEvent) -> [Effect] {
    events.append(event)
    return Script.effects(of: event, at: id)
  }

  package mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle(.message(message, from: sender))
  }

  package mutating func timerFired(_ timer: Timer) -> [Effect] { handle(.timer(timer)) }

  package mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (.outdated(by: .origin), handle(.snapshot(through: index, data)))
  }

  package var persistent: PersistentState { PersistentState(term: Term(earlierEventCount + UInt64(events.count))) }

  package var status: Status {
    Status(term: persistent.term, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
  }

  package static var writesToDisk: Bool { Script.writesToDisk }
  package static var holdsStateMachine: Bool { Script.holdsStateMachine }
  package static var compactsLog: Bool { true }
  package var stateMachineSnapshot: (last: Index, data: [UInt8])? {
    Script.holdsStateMachine ? (last: 7, data: [1, 2, 3]) : nil
  }

  /// How often a timer has expired since the last boot.
  package func count(of timer: Timer) -> Int { events.count { $0 == .timer(timer) } }
}
