import Vocabulary

/// Names for the clients that connect to a process.
///
/// A client's name is never used again, also after a restart, and says at which server the client is: responses find
/// their way by it. It is the server's number (6 bits), the moment at which the process started, in 64ths of a second
/// (32 bits), and a count (25 bits).
struct ClientNames: Hashable, Sendable {
  private var next: Int

  private static let serverShift = 57, countBits = 25

  /// The names of a process that starts now, at this many nanoseconds since some moment in the past.
  init(at server: ServerID, startedAt nanoseconds: Int) {
    let start = (nanoseconds >> 24) & 0xFFFF_FFFF
    next = (server.number - 1) << Self.serverShift | start << Self.countBits | 1
  }

  /// The name of the next client.
  mutating func take() -> ClientID {
    defer { next += 1 }
    return ClientID(next)
  }

  /// The server at which a client is.
  static func server(of client: ClientID) -> ServerID { ServerID(client.number >> serverShift + 1) }
}
