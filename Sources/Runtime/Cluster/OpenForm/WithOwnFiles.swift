import Vocabulary

/// A server whose files the host must treat as opaque.
protocol HasOwnFiles {}

/// Adapts a server with a student's own storage format, by adding a prefix to the names of its files.
///
/// The server may then use any name, including those of the host's files, and sees no files but its own. It rewrites
/// its journal on the event loop, because the host cannot prepare one in the background.
package struct WithOwnFiles<Inner: LeadershipTransferring>: ServerExtension, ProcessServer, HasOwnFiles {
  package var inner: Inner

  package init(_ inner: Inner, in configuration: Configuration) { self.inner = inner }

  package static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect]) {
    let image = DiskImage(files: DiskWrite.files(withPrefix: OwnFormat.prefix, among: disk.files))
    let (inner, effects) = prefixing(try Inner.boot(id, in: configuration, settings: settings, from: image))
    return (Self(inner, in: configuration), effects)
  }

  package static var compactsLog: Bool { Inner.compactsLog }
  package var configuration: Configuration { inner.configuration }
  package var configurationIndex: Index { inner.configurationIndex }

  package mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    prefixing(inner.receive(message, from: sender))
  }

  package mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    prefixing(inner.receive(request, from: client))
  }

  package mutating func timerFired(_ timer: Timer) -> [Effect] { prefixing(inner.timerFired(timer)) }

  package mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { prefixing(inner.propose(command)) }

  package mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    prefixing(inner.compact(through: index, data))
  }

  package mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    prefixing(inner.change(change))
  }

  package mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    prefixing(inner.resetPeers(to: voters))
  }

  package mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    prefixing(inner.transferLeadership(to: target))
  }
}

extension WithOwnFiles: TakesBatches where Inner: TakesBatches {}
extension WithOwnFiles: HasKeySpace where Inner: HasKeySpace {}

private func prefixing(_ effects: [Effect]) -> [Effect] {
  effects.map { if case .write(let write) = $0 { .write(write.prefixed(with: OwnFormat.prefix)) } else { $0 } }
}

private func prefixing<Answer>(_ result: (Answer, [Effect])) -> (Answer, [Effect]) { (result.0, prefixing(result.1)) }
