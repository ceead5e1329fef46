import Simulator
import Vocabulary

/// Servers that a test calls directly.
extension Lab {
  /// Starts a standalone server, without a simulated cluster.
  public func start(
    _ id: ServerID, in configuration: Configuration, settings: Settings = Settings(), from disk: DiskImage = DiskImage()
  ) throws -> (server: Server, effects: [Effect]) {
    InputRecorder.record("every event of \(id)")
    return try Server.boot(id, in: configuration, settings: settings, from: disk)
  }

  /// Starts a standalone server that is the only voter, and fires its election timer unless it leads immediately.
  public func startSoleVoter(
    in configuration: Configuration = Configuration(voters: [1]), settings: Settings = Settings(),
    from disk: DiskImage = DiskImage()
  ) throws -> Server {
    var server = try start(1, in: configuration, settings: settings, from: disk).server
    if !server.status.isLeader { _ = server.timerFired(.election) }
    return server
  }
}
