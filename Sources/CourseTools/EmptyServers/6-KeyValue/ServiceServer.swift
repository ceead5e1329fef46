import Vocabulary

/// Lesson 6's server: a replicated state machine that clients use (§8). How it does so is yours to design.
///
/// The server inside elects a leader and replicates the log. It knows neither clients nor state machines: its effects
/// say which entries are committed (`.apply`), and which snapshot replaces the state (`.restore`). All its effects are
/// passed on to the host. A response comes after the entry that it is about.
///
/// A client calls in a session, and numbers its calls in ascending order. A retry is the same request. So a request can
/// be in the log more than once, and its command is executed once: what a server applies decides, not what arrives.
/// - An entry can hold bytes that no service has written. It does nothing.
/// - The entry that opens a session identifies it, by its index.
/// - The last number of a session again is a duplicate: its answer is the result that the session keeps, or
///   `.resultNotKept` for a result of more bytes than the limit. An earlier number has no answer.
/// - The answer to a command of a session that does not exist is `.expired`.
/// - A session ends when it was idle for longer than its lifetime, by the time in the log. Leaders write that time,
///   which they count in heartbeats. It does not go back. If there are too many sessions, the one that was idle for
///   longest ends; of several such sessions the one that was opened first.
/// - A session is idle since it was opened, or since its last command was executed: a duplicate or an earlier number
///   does not count as use.
/// - A leader writes the limits of its settings into each entry that opens a session. From there on they hold for all
///   sessions, on all servers.
public struct ServiceServer<Machine: StateMachine, Server: Reconfigurable>: Service {
  /// The server inside.
  public private(set) var server: Server
  /// The state machine, as it is on this server. It observes the events that `ServerEvent` lists: of one event of the
  /// server first what is committed or restored, with its configuration, then what has ended, and then what begins.
  public private(set) var machine = Machine()

  /// Starts a server. Its state machine begins with the snapshot on the disk, if there is one.
  ///
  /// - Throws: `BootFailure`, if the disk or the snapshot cannot be read. It names the position of the snapshot.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ServiceServer, [Effect]) {
    let (server, effects) = try Server.boot(id, in: configuration, settings: settings, from: disk)
    return (ServiceServer(server: server), effects)
  }

  /// Handles another server's message.
  ///
  /// It may bring a snapshot that the state machine cannot read. Then the server has failed: it applies no further
  /// entry, starts no election, and redirects its clients.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { server in ((), server.receive(message, from: sender)) }.1
  }

  /// Handles the timeout of a timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    handle { server in ((), server.timerFired(timer)) }.1
  }

  /// Handles a client's request. A leader puts it into the log, and responds when the entry is applied.
  ///
  /// - A copy of a request that this client still waits for has no answer of its own.
  /// - A server that does not lead redirects the client to the leader that it follows, if there is one.
  /// - A command with a validation error is refused, with the error.
  /// - While as many requests are pending as `settings.service` allows, the answer to a further one is `.busy`; also if
  ///   the server inside postpones the command.
  /// - When the server loses the leadership, it redirects the clients of all pending requests, in the order of their
  ///   entries. Another leader may have overwritten these.
  ///
  /// Each response carries the voters of the configuration that is in force, and its index.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] { [] }

  /// Discards the log up to an entry, of which the state machine has taken a snapshot.
  public mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    handle { server in server.compact(through: index, data) }
  }

  /// Lets the server inside handle an event, whatever it is. Any event can commit entries.
  public mutating func handle<Answer>(_ event: (inout Server) -> (Answer, [Effect])) -> (Answer, [Effect]) {
    event(&server)
  }

  /// A snapshot: all that a server needs to go on like those that have applied every entry; and the index of the last
  /// entry in it. After the same entries it has the same bytes on every server.
  public var stateMachineSnapshot: (last: Index, data: [UInt8])? { nil }
}
