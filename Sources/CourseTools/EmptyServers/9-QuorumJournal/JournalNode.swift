import JournalProtocol
import Vocabulary

// A safe, working solution needs the following. Each item names its tests and their points. Optional refinements are at
// the end of this file.
//
// - Answer every request at once, with exactly the reply and the resulting copy that `SegmentOperation` specifies.
//   [Acceptors/everyCopy: 4 points]
// - Refuse an old epoch with `fenced` and the current promise.
//   [Promises/granted, Promises/fenced: 4 points]
// - Never grant an epoch that equals the promise, even to the client that already has it.
//   [Promises/raised, Epochs/race: 6 points]
// - Treat an empty copy as missing in `newEpoch`, `prepare` and `finalize`.
//   [Promises/lastSegment, Acceptors/prepared, Segments/wrongCopy: 6 points]
// - Let `start` replace an accepted copy with an empty one, which `read` reports.
//   [Acceptors/startedAgain: 2 points]
// - Refuse to append to a copy that is accepted, finalized or from another epoch, and to start a finalized one.
//   [Acceptors/closed, Segments/finalized, Segments/otherEpoch: 6 points]
// - Sync all writes before any reply, write nothing after it, and restart with exactly the same nonempty copies.
//   [Interruptions/everyEffect: 3 points]
// - A writer asks for the epoch just above the highest promise that a majority reports.
//   [Epochs/highest, Writing/inOrder: 4 points]
// - A client refuses an empty batch without sending anything. It also refuses to write or roll before a takeover, and
//   after a failed write until the next takeover.
//   [Writing/inOrder, Writing/noMajority, Epochs/oldWriter: 8 points]
// - A writer sends each request to all nodes, but waits only for a majority, and ignores the refusals of a minority.
//   [Writing/inOrder, Writing/slowNode, Epochs/minorityRefuses: 5 points]
// - A recovery keeps all edits of the best copy. A majority's replies do not show which of them were acknowledged.
//   [Recoveries/lengths: 4 points]

/// A journal node, which stores copies of segments and answers the requests of clients. The design is up to you.
///
/// The comments of `JournalRequest` and `SegmentOperation` specify each reply.
public struct JournalNode: RaftServer {
  /// The client that writes to and reads from these nodes.
  public typealias Client = JournalClient

  /// Recovers the promise and the segments from the disk, and repairs a torn write.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (JournalNode, [Effect]) {
    (JournalNode(), [])
  }

  /// Executes a request, makes its changes durable, and only then replies. Unwrap the request with
  /// `JournalRequest(request)`, and wrap the reply with `Response(to:journal:)`.
  ///
  /// The checker learns the node's segments by sending `read` to a copy of the node, so implement that request first.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] { [] }

  /// Does nothing, because nodes send each other no messages.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Does nothing, because a node arms no timers.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// A node saves its own state.
  public static var writesToDisk: Bool { true }

  /// The promise and the edits, as a term and a log.
  public var persistent: PersistentState { PersistentState(promise: .zero, segments: []) }

  /// A summary of the node's state.
  public var status: Status { Status(promise: .zero, segments: []) }
}

// Optional refinements. The comments above describe a solution that has them all, but it is safe and works without
// them. Omitting one fails only the tests that it names.
//
// - A writer sends no more batches of a segment to a node that is out of sync.
//   [Writing/rejoin: 2 points]
// - A read that reaches no majority ends with `.unknown`, and does not stop the writer.
//   [Reading/harmless: 1 point]
