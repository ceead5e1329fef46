import Simulator
import Vocabulary

/// A server whose type is chosen at run time.
///
/// Embedded Swift compiles the simulator once for each server type, so sharing this one keeps the download small.
package struct AnyServer: ReplicatedLog {
  typealias Boot = (ServerID, Configuration, Settings, DiskImage) throws(BootFailure) -> (AnyServer, [Effect])

  package let persistent: PersistentState
  package let status: Status
  package let membership: MembershipStatus?
  let marks: [Presentation.Mark]
  /// Returns the server after an event, with its answer if the event is a proposal.
  private let next: @Sendable (Step.Event) -> (server: AnyServer, answer: Proposal, effects: [Effect])

  init(_ server: some ServerWrapper) {
    persistent = server.persistent
    status = server.status
    membership = server.membership
    marks = server.marks
    next = { event in
      var server = server
      var answer = Proposal.refused(leader: nil)
      var effects: [Effect] = []
      switch event {
      case .message(let message, let sender): effects = server.receive(message, from: sender)
      case .request(let request, let client): effects = server.receive(request, from: client)
      case .timer(let timer): effects = server.timerFired(timer)
      case .proposal(let command): (answer, effects) = server.propose(command)
      default: break
      }
      return (AnyServer(server), answer, effects)
    }
  }

  /// Returns a disk that tells `boot`, which has no other context, which server to start.
  static func disk(selecting flaw: Flaw, isFaulty: Bool) -> DiskImage {
    DiskImage(files: ["flaw": Array(flaw.name.utf8), "enabled": [isFaulty ? 1 : 0]])
  }

  package static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (AnyServer, [Effect]) {
    guard let flaw = Flaw.named(String(decoding: disk.files["flaw"] ?? [], as: UTF8.self)) else {
      throw BootFailure("a challenge's server cannot start with a given log")
    }
    let boot = disk.files["enabled"] == [1] ? flaw.faulty : flaw.lesson.correct
    return try boot(id, configuration, settings, disk)
  }

  package mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle(.message(message, from: sender)).effects
  }

  package mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    handle(.request(request, from: client)).effects
  }

  package mutating func timerFired(_ timer: Timer) -> [Effect] { handle(.timer(timer)).effects }

  package mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { handle(.proposal(command)) }

  private mutating func handle(_ event: Step.Event) -> (answer: Proposal, effects: [Effect]) {
    let result = next(event)
    self = result.server
    return (result.answer, result.effects)
  }

  /// Compares only the observable state, so this type does not suit a search that skips equal states.
  package static func == (lhs: Self, rhs: Self) -> Bool { lhs.status == rhs.status && lhs.persistent == rhs.persistent }

  package func hash(into hasher: inout Hasher) { hasher.combine(status) }
}
