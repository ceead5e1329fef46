import Vocabulary

/// A read that has no answer yet.
public struct PendingRead: Hashable, Sendable {
  /// Which call of which client it is.
  public let id: ReadID
  /// The server that the client asked, and that will answer.
  public let server: ServerID
  /// The command. Only that server needs it.
  public let command: [UInt8]

  /// A read that `server` will answer.
  public init(_ id: ReadID, at server: ServerID, _ command: [UInt8] = []) {
    self.id = id
    self.server = server
    self.command = command
  }
}
