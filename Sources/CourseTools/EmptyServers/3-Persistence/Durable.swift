import Vocabulary

/// A server that survives a crash. It wraps a server of any lesson, which knows nothing of disks, and writes what that
/// one must not lose (Figure 2, "updated on stable storage before responding to RPCs"). How it does so, and in which
/// format, is yours to design.
///
/// What a server finds when it starts are the files that it wrote itself: `disk.files`. It writes them by the effects
/// `.write` and `.sync`. Until a sync, a crash may undo any write after the sync before it, in whole or in part: of the
/// last one, only a beginning may be left, with or without zeros up to its end. An event that changes
/// `server.persistent` takes one write, of what has changed, and one sync, before every message that it sends and every
/// entry that it applies; any other event takes neither. From lesson 4 on a snapshot takes the place of what came
/// before it: then a new file, synced and renamed, may replace the old one.
///
/// `Durable+Forwarding.swift`, in the lab's folder, forwards what later lessons ask of a server. It is complete.
public struct Durable<Server: ReplicatedLog>: ReplicatedLog {
  /// The inner server.
  public private(set) var server: Server

  /// Starts a server from its files: the inner server gets back, in `DiskImage.kept`, what it must not lose.
  ///
  /// A write that a crash left incomplete was promised to no other server, and is undone. Any other damage is found,
  /// also a single wrong bit: the server does not start then.
  ///
  /// `Durable(server:)` copies the server, so make all changes to `server` before this call.
  ///
  /// - Throws: `BootFailure`, if the files cannot be read. It says where the damage is, and what to do.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (Durable, [Effect]) {
    let (server, effects) = try Server.boot(id, in: configuration, settings: settings, from: DiskImage())
    return (Durable(server: server), effects)
  }

  /// Handles a message.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { server in ((), server.receive(message, from: sender)) }.1
  }

  /// Handles a timeout.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    handle { server in ((), server.timerFired(timer)) }.1
  }

  /// Appends a command to the log, if the server leads.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    handle { server in server.propose(command) }
  }

  /// Handles a client's request.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    handle { server in ((), server.receive(request, from: client)) }.1
  }

  /// Lets the inner server handle an event, whatever it is, and saves what that has changed.
  public mutating func handle<Answer>(_ event: (inout Server) -> (Answer, [Effect])) -> (Answer, [Effect]) {
    event(&server)
  }
}
