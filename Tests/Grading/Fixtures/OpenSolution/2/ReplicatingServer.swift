import Vocabulary

/// Lab 2's server, which forwards to `Raft`.
public struct ReplicatingServer: ReplicatedLog {
  var raft: Raft
  /// Starts or restarts a server.
  public static func boot(_ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage)
    -> (Self, [Effect])
  {
    var raft = Raft(level: alt("grown") ? 7 : 2, id, configuration, settings, disk.savedState)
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
}
