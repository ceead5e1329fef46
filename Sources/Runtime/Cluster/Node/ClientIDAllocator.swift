import Vocabulary

/// Generates IDs for the clients that connect to a process.
///
/// An ID is never reused, even after a restart, and identifies the client's server so that responses can be routed
/// back. It consists of the server number (6 bits), the process's start time in units of about 1/64 s (32 bits), and a
/// counter (25 bits).
struct ClientIDAllocator: Hashable, Sendable {
  private var next: Int

  private static let serverShift = 57
  private static let countBits = 25

  /// Creates the generator for a process with the given start time.
  init(at server: ServerID, startedAt nanoseconds: Int) {
    let start = (nanoseconds >> 24) & 0xFFFF_FFFF
    next = (server.number - 1) << Self.serverShift | start << Self.countBits | 1
  }

  /// Returns the next ID.
  mutating func allocate() -> ClientID {
    defer { next += 1 }
    return ClientID(next)
  }

  /// The server to which a client is connected.
  static func server(of client: ClientID) -> ServerID { ServerID(client.number >> serverShift + 1) }
}
