import Availability
import Vocabulary

/// A correct lab 7 server whose request numbers are not comparable across followers: those for S3 are far ahead.
struct PerFollowerNumbers: LeadershipTransferring {
  private var server: AvailableServer
  private static let offset: UInt64 = 1000

  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    let (server, effects) = AvailableServer.boot(id, in: configuration, settings: settings, from: disk)
    return (Self(server: server), effects)
  }

  var persistent: PersistentState { server.persistent }
  var status: Status { server.status }
  var base: LogPosition { server.base }
  var membership: MembershipStatus? { server.membership }
  var configuration: Configuration { server.configuration }
  var configurationIndex: Index { server.configurationIndex }

  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    var message = message
    if case .appendEntriesReply(let reply) = message, sender == 3 {
      let number = RequestNumber(reply.number.number - Self.offset)
      message = .appendEntriesReply(AppendEntries.Reply(term: reply.term, number: number, outcome: reply.outcome))
    }
    let effects = server.receive(message, from: sender)
    return effects.map(renumber)
  }

  mutating func timerFired(_ timer: Timer) -> [Effect] {
    let effects = server.timerFired(timer)
    return effects.map(renumber)
  }

  mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { handle { $0.propose(command) } }
  mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { handle { $0.change(change) } }
  mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { handle { $0.resetPeers(to: voters) } }

  mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    handle { $0.compact(through: index, data) }
  }

  mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    handle { $0.transferLeadership(to: target) }
  }

  /// Forwards an event to the wrapped server, and renumbers the requests that it sends.
  private mutating func handle<Answer>(_ event: (inout AvailableServer) -> (Answer, [Effect])) -> (Answer, [Effect]) {
    let (answer, effects) = event(&server)
    return (answer, effects.map(renumber))
  }

  /// Adds the offset to the number of an AppendEntries to S3.
  private func renumber(_ effect: Effect) -> Effect {
    guard case .send(.appendEntries(let request), 3) = effect else { return effect }
    let renumbered = AppendEntries(
      term: request.term, number: RequestNumber(request.number.number + Self.offset), previous: request.previous,
      entries: request.entries, commitIndex: request.commitIndex)
    return .send(.appendEntries(renumbered), to: 3)
  }
}
