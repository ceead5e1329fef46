import KeyValue
import Vocabulary

/// Lesson 8's server: it answers commands that only read without an entry in the log (thesis §6.4). How it does so is
/// yours to design.
///
/// The service of lesson 6 is inside, on a server of lesson 7. It handles all other commands.
public struct ReadingServer<Machine: ReadableMachine, Server: LeadershipTransferring>: Service {
  /// The service inside.
  public private(set) var service: ServiceServer<Machine, Server>

  /// Starts a server.
  ///
  /// One that has been in a cluster before is sticky for the minimum election timeout, by the timer
  /// `Timer("stickiness")`: it may have received a heartbeat right before it crashed, and that leader's lease may rest
  /// on it. A sticky server ignores RequestVote and PreVote.
  ///
  /// - Throws: `BootFailure`, if the disk or the state machine's snapshot cannot be read.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (ReadingServer, [Effect]) {
    let (service, effects) = try ServiceServer<Machine, Server>.boot(
      id, in: configuration, settings: settings, from: disk)
    return (ReadingServer(service: service), effects)
  }

  /// What the server shows of its cluster's membership, and whether it is sticky.
  public var membership: MembershipStatus? { service.membership }

  /// Handles a message: those of lesson 7, ConfirmLeadership and ReadIndex, and the replies to both.
  ///
  /// A leader may have been deposed without knowing it. Before it answers a read, it asks the other voters by
  /// ConfirmLeadership whether they know a newer leader. It asks for all waiting reads at once, for one round at a
  /// time, and repeats lost questions with the next heartbeat. A round says nothing about reads that arrived after it
  /// began, and nothing before an entry of the leader's own term is committed.
  ///
  /// Any other server asks its leader by ReadIndex up to which index it has to apply the log, and answers from its own
  /// state then. It asks again after each heartbeat interval, until the leader has replied.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle { service in ((), service.receive(message, from: sender)) }.1
  }

  /// Handles the timeout of a timer.
  ///
  /// If `settings.reads` says so, a leader answers at once while it has a lease: a quorum has replied to heartbeats,
  /// and since these left, the minimum election timeout less the percentage by which clocks may differ has not passed.
  /// A refusal is no such reply: it answers a request of an earlier term. A leader that is no voter any more has no
  /// lease.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    handle { service in ((), service.timerFired(timer)) }.1
  }

  /// Handles a client's request. Of a command that only reads, `request.consistency` says what the client wants: any
  /// server answers it, and a stale read at once. Without a consistency a leader answers in the way that
  /// `settings.reads` names, and any other server redirects the client.
  ///
  /// While as many reads wait as `settings.service` allows for requests, the answer to a further one is `.busy`. A
  /// server that knows no leader redirects the client, and a leader that is deposed redirects those whose reads wait.
  /// Reads that wait at any other server wait for the next leader.
  ///
  /// - If the way is `.log`, a read with the consistency `.linearizable` still takes no entry: a round confirms it.
  /// - A read that takes no entry is not validated: it has the result of `machine.read`, even with a validation error.
  /// - A server whose service has failed returns no result: when it would answer a read, even a stale one, it redirects
  ///   the client to the leader that it follows, if there is one.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] { [] }

  /// Lets the service inside handle an event, whatever it is.
  mutating func handle<Answer>(
    _ event: (inout ServiceServer<Machine, Server>) -> (Answer, [Effect])
  ) -> (Answer, [Effect]) {
    event(&service)
  }
}

extension ReadingServer: LeadershipTransferring {
  /// Handles an administrator's request to transfer the leadership. From then on there is no lease in this term, even
  /// if the transfer is given up.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    handle { service in service.handle { server in server.transferLeadership(to: target) } }
  }
}
