import Vocabulary

/// Lab 1's server, which forwards to `Raft`.
public struct ElectingServer: RaftServer {
  var raft: Raft
  /// Starts or restarts a server.
  public static func boot(_ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage)
    -> (Self, [Effect])
  {
    var raft = Raft(level: alt("grown") ? 7 : 1, id, configuration, settings, disk.savedState)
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
}
