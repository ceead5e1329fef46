// The QuorumJournal module implements the replicated edit log of HDFS. It is Raft without elections: the writer is
// chosen from outside, and the nodes only make sure that a new writer locks out the old one and loses none of its
// acknowledged edits.
//
// A `JournalNode` stores copies of segments and answers requests. Its rules are in `NodeState`, and `NodeStorage` saves
// its changes in lesson 3's journal file. A `JournalClient` executes its user's commands as a series of `QuorumCall`s.
// `Writer` decides which request comes next, and `Choice.swift` selects among the copies that a majority reports.
//
// Start with `JournalNode` below, then read `NodeState.swift`, `Writer.swift` and `Choice.swift`.
//
// On a first reading, skip the encoding in `NodeStorage.swift`, and the counting of replies in `QuorumCall.swift`.
//
// Known limits:
// - No request is resent. A node that misses a write is left out until the next segment, and the writer stops if a
//   request fails to reach a majority.
// - A read can include unacknowledged edits of the last segment, which a later recovery may discard.
// - The set of nodes is fixed, and their files are never compacted.

import JournalProtocol
import Vocabulary

/// A journal node. It has no timers and never contacts another node; it only answers the requests of clients.
///
/// The host knows only Raft's types, so `status` and `persistent` present the node as a follower whose term is its
/// promise.
public struct JournalNode: RaftServer {
  /// The client that writes to and reads from these nodes.
  public typealias Client = JournalClient

  private var state: NodeState
  private var storage: NodeStorage

  /// Recovers the promise and the segments from the disk. A node does not need to know the other nodes.
  ///
  /// - Throws: `BootFailure` if the journal file is corrupt.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (JournalNode, [Effect]) {
    let (storage, state, repair) = try NodeStorage.recover(from: disk)
    return (JournalNode(state: state, storage: storage), repair)
  }

  /// Executes a request, makes its changes durable, and only then replies.
  public mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    guard let operation = JournalRequest(request) else {
      let refusal = Response.Answer.refused("this is not a request for a journal node")
      return [.respond(Response(to: request.number, refusal, members: [], asOf: .zero), to: client)]
    }
    let response = Response(to: request.number, journal: reply(to: operation))
    return storage.save(state.takeChanges()) + [.respond(response, to: client)]
  }

  private mutating func reply(to request: JournalRequest) -> JournalReply {
    switch request {
    case .lastPromise: return .promise(state.promise)
    case .read: return .segments(state.segments)
    case .newEpoch(let epoch): return state.grant(epoch)
    case .segment(let first, let operation, let epoch):
      guard state.admit(epoch) else { return .fenced(by: state.promise) }
      return switch operation {
      case .start: state.start(first, in: epoch)
      case .append(let edits, let index): state.append(edits, at: index, to: first, in: epoch)
      case .finalize(let end): state.finalize(first, before: end, in: epoch)
      case .prepare: state.prepare(first)
      case .accept(let edits): state.accept(edits, as: first, in: epoch)
      }
    }
  }

  /// Does nothing, because nodes send each other no messages.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] { [] }

  /// Does nothing, because a node arms no timers.
  public mutating func timerFired(_ timer: Timer) -> [Effect] { [] }

  /// A node saves its own state.
  public static var writesToDisk: Bool { true }

  /// The promise and the edits, as a term and a log.
  public var persistent: PersistentState { PersistentState(promise: state.promise, segments: state.segments) }

  /// A summary of the node's state.
  public var status: Status { Status(promise: state.promise, segments: state.segments) }
}
