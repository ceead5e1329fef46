import Vocabulary

/// Determines which kinds of service each peer may run.
///
/// A peer names its kind in its greeting. One of an earlier release does not, so its entries and snapshots are examined
/// before the server receives them.
struct ServiceFilter {
  private let service: ServiceKind
  /// The folder numbers of the admitted peers that did not name their kind.
  private var unnamed: [ServerID: UInt64] = [:]
  /// The kinds of the peers that have sent foreign data, by folder number. They remain rejected, because the heartbeats
  /// of such a leader would prevent an election.
  private var foreign: [UInt64: Set<ServiceKind>] = [:]
  /// The snapshot that is arriving in each group. Its sessions come first, so the first chunk may not show its kind.
  private var incoming: [GroupID: (metadata: SnapshotMetadata, data: [UInt8])] = [:]

  init(for service: ServiceKind) { self.service = service }

  /// The kinds that the sender of a greeting may run, or nil if they include this server's.
  func mismatch(in greeting: Greeting) -> Set<ServiceKind>? {
    if let kind = greeting.service { return kind == service ? nil : [kind] }
    return greeting.identity.folders[greeting.sender].flatMap { foreign[$0] }
  }

  /// Records whether an admitted peer's messages must be examined.
  mutating func admit(_ greeting: Greeting) {
    unnamed[greeting.sender] = greeting.service == nil ? greeting.identity.folders[greeting.sender] : nil
  }

  /// The kinds that the sender of a message may run, or nil if they include this server's.
  mutating func mismatch(in message: Message, of group: GroupID, from peer: ServerID) -> Set<ServiceKind>? {
    guard let folder = unnamed[peer] else { return nil }
    var evidence = ServiceEvidence()
    if case .appendEntries(let request) = message { evidence.add(request.entries) }
    if case .installSnapshot(let chunk) = message, let snapshot = assemble(chunk, of: group) { evidence.add(snapshot) }
    if !evidence.canBeRead(by: service) { foreign[folder] = evidence.kinds.subtracting([service]) }
    return foreign[folder]
  }

  private mutating func assemble(_ chunk: InstallSnapshot, of group: GroupID) -> Snapshot? {
    if incoming[group]?.metadata != chunk.snapshot { incoming[group] = (chunk.snapshot, []) }
    guard chunk.offset == incoming[group]?.data.count else { return nil }
    incoming[group]?.data += chunk.data
    return chunk.isLast ? incoming.removeValue(forKey: group).map { Snapshot($0.metadata, data: $0.data) } : nil
  }
}
