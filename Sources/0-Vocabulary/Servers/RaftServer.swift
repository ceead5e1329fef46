/// A server as its host sees it: state × event → state × effects.
///
/// A server is a value. It has no clock, no randomness, no thread, and no file or socket of its own: events come in
/// through the methods below, and what the server asks of its host goes out as effects, which the host performs in
/// order. The same state and the same event always give the same effects, so any run can be repeated, stopped, and
/// copied. `Notes/reference/host.md` lists what a host must do.
public protocol RaftServer: ServerTraits {
  /// Starts a server, for the first time or after a crash.
  ///
  /// - Parameters:
  ///   - id: the server's own identifier.
  ///   - configuration: the cluster's configuration, unless the disk holds a newer one.
  ///   - settings: durations and limits.
  ///   - disk: what is left after the last crash.
  /// - Returns: the server, and its effects before the first event.
  /// - Throws: `BootFailure`, if the disk cannot be read.
  static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Self, [Effect])

  /// Handles a message that another server sent, now or long ago.
  mutating func receive(_ message: Message, from sender: ServerID) -> [Effect]

  /// Handles the timeout of a timer that the server armed. The timer does not run any more.
  mutating func timerFired(_ timer: Timer) -> [Effect]

  /// What the server must not lose in a crash: Figure 2's "persistent state on all servers".
  var persistent: PersistentState { get }

  /// What Figure 2 says about the server, for its host, for the checkers, and for people.
  var status: Status { get }
}
