import JournalProtocol
import Vocabulary

/// A client of the journal. Any client can read, and a client becomes the writer when its user tells it to take over.
/// The design is up to you.
///
/// The client executes one command at a time. The comments of `JournalCommand` and `JournalResult` specify the
/// commands. Each is a chain of requests:
///
///     takeOver   lastPromise → newEpoch → prepare → accept → finalize → start
///     write      append
///     roll       finalize → start, or only start if the segment is empty
///     read       read
///
/// A writer asks for the epoch just above the highest promise that a majority reports. It recovers the last segment
/// that any granting node names, or starts at index 1 if there is none. If no node that answers `prepare` has that
/// segment, the writer starts it again. Otherwise it has the nodes accept the *best* copy: a finalized one, or else the
/// one from the latest epoch, and the longest of those. A reader takes the best copy of each segment.
public struct JournalClient: ServiceClient {
  /// Creates a client for the journal that consists of these nodes.
  public init(of nodes: ServerSet, _ settings: ServiceSettings = ServiceSettings()) {}

  /// Submits an encoded `JournalCommand`. If another command is in progress, this one is queued.
  ///
  /// The client wraps each request with `Request(number:journal:)`, and moves on as soon as a majority has executed it.
  /// A minority's refusals do not end a command. The client refuses an empty batch. Once a node has replied `outOfSync`
  /// to a request of the current segment, the client sends that node no more batches until it starts a segment.
  public mutating func call(_ command: [UInt8]) -> [ClientEffect] { [] }

  /// Handles a node's reply, which may be late or a duplicate.
  public mutating func receive(_ response: Response, from node: ServerID) -> [ClientEffect] { [] }

  /// Gives up on the command, with the outcome `.unknown`. The timer is armed with `settings.maxRetryTimeout` whenever
  /// a request is sent. You may resend the request a few times first, but the tests wait for every command to end.
  public mutating func retryTimerFired() -> [ClientEffect] { [] }
}
