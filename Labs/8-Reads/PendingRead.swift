import Vocabulary

/// A read that has not been answered yet.
public struct PendingRead: Hashable, Sendable {
  /// The client and request number that identify the read.
  public let id: ReadID
  /// The server that received the read from the client and will answer it.
  public let server: ServerID
  /// The read-only command. It is empty at a leader that only confirms the read for another server.
  public let command: [UInt8]

  /// Creates a read that `server` will answer.
  public init(_ id: ReadID, at server: ServerID, _ command: [UInt8] = []) {
    self.id = id
    self.server = server
    self.command = command
  }
}
