/// The interface between a Raft server and its host: (state, event) → (state, effects).
///
/// A server is a value type with no clock, randomness, threads, files or sockets. The host delivers events by calling
/// the methods below, and performs the returned effects in order. The same state and event always produce the same
/// effects, so any run can be replayed, paused and copied. `Notes/reference/host.md` specifies the host's duties.
public protocol RaftServer: ServerTraits {
  /// Starts a server, for the first time or after a crash.
  ///
  /// - Parameters:
  ///   - id: the server's own identifier.
  ///   - configuration: the initial configuration, used unless the disk contains a newer one.
  ///   - settings: timeouts and limits.
  ///   - disk: the data that survived the last crash. The host must have synced it.
  /// - Returns: the server, and the effects to perform before delivering the first event.
  /// - Throws: `BootFailure` if the contents of the disk are unreadable.
  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect])

  /// Handles a message from another server. The message may be arbitrarily old.
  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect]

  /// Handles the expiration of a timer. The timer does not fire again unless the server rearms it.
  mutating func timerFired(_ timer: Timer) -> [Effect]

  /// The state that must survive a crash: Figure 2's "persistent state on all servers".
  var persistent: PersistentState { get }

  /// A summary of the server's state for the host, the checkers and status displays.
  var status: Status { get }
}
