import Vocabulary

/// A wrapper that forwards every event to a server, and processes the resulting effects.
package protocol EffectFilter: ServerExtension, LeadershipTransferring where Inner: LeadershipTransferring {
  /// Returns the effects that replace those of one event.
  mutating func process(_ effects: [Effect]) -> [Effect]
}

extension EffectFilter {
  package static var compactsLog: Bool { Inner.compactsLog }
  package var configuration: Configuration { inner.configuration }
  package var configurationIndex: Index { inner.configurationIndex }

  package mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    process(inner.receive(message, from: sender))
  }

  package mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    process(inner.receive(request, from: client))
  }

  package mutating func timerFired(_ timer: Timer) -> [Effect] { process(inner.timerFired(timer)) }

  package mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { process(inner.propose(command)) }

  package mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    process(inner.compact(through: index, data))
  }

  package mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { process(inner.change(change)) }

  package mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    process(inner.resetPeers(to: voters))
  }

  package mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    process(inner.transferLeadership(to: target))
  }

  private mutating func process<Answer>(_ result: (Answer, [Effect])) -> (Answer, [Effect]) {
    (result.0, process(result.1))
  }
}
