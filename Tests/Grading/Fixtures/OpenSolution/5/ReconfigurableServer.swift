import Vocabulary

/// Lab 5's server, which forwards to `Raft`.
public struct ReconfigurableServer: Reconfigurable {
  var raft: Raft
  /// Starts or restarts a server.
  public static func boot(_ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage)
    -> (Self, [Effect])
  {
    var raft = Raft(level: alt("grown") ? 7 : 5, id, configuration, settings, disk.savedState)
    let effects = raft.finish()
    return (Self(raft: raft), effects)
  }
  /// The state that must survive a crash.
  public var persistent: PersistentState { raft.persistent }
  /// The server's state, as defined in Figure 2.
  public var status: Status { raft.status }
  /// Handles a message from another server.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    raft.receive(message, from: sender); return raft.finish()
  }
  /// Handles an expired timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { raft.fired(timer); return raft.finish() }
  /// Appends a command to the log.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) { (raft.propose(command), raft.finish()) }
  /// The position of the snapshot's last entry.
  public var base: LogPosition { raft.base }
  /// Replaces a prefix of the log with a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    (raft.compact(index, data), raft.finish())
  }
  /// The current configuration.
  public var configuration: Configuration { raft.configuration }
  /// The index of the current configuration.
  public var configurationIndex: Index { raft.configurationIndex }
  /// The configuration, and whether the server is sticky.
  public var membership: MembershipStatus? {
    .init(configuration: configuration, index: configurationIndex, isSticky: raft.isSticky)
  }
  /// Starts a membership change.
  public mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) {
    (raft.change(change), raft.finish())
  }
  /// Forces a new set of voters.
  public mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) {
    (raft.reset(voters), raft.finish())
  }
}
