import Cluster
import Foundation
import KeyValue
import Vocabulary

@testable import RaftCluster

/// The Raft server inside a `RaftNode`, whose events the test delivers one by one. A simulated S2 grants or
/// acknowledges each of S1's requests.
struct SteppedServer<Machine: ReplicatedStateMachine> {
  var server: TypedServer<Machine>
  /// Whether the server has armed its work timer, with which it divides slow work into steps.
  private(set) var hasWork = false
  private(set) var answers: [(answer: Response.Answer, to: ClientID)] = []
  private(set) var snapshotRequests: [Index] = []
  /// S2's replies that S1 has yet to receive.
  private var replies: [Message] = []

  /// Starts S1 as a follower, with these commands in its log.
  init(log: [[UInt8]] = [], snapshot: Snapshot? = nil, snapshotInterval: Int? = 1 << 26) throws {
    var settings = NodeConfiguration.settings
    settings.snapshots.interval = snapshotInterval
    let state = PersistentState(term: 1, snapshot: snapshot, entries: log.map { Entry(term: 1, .command($0)) })
    (server, _) = try TypedServer<Machine>.boot(
      1, in: Configuration(voters: [1, 2, 3]), settings: settings, from: DiskImage(savedState: state))
  }

  var state: Machine { server.executor.machine.machine }

  /// Wins an election, which commits the log.
  mutating func becomeLeader() { perform(server.timerFired(.election)) }

  /// Learns from a leader that the log is committed through an index.
  mutating func commit(through index: Index) {
    let heartbeat = AppendEntries(term: 1, previous: server.status.last, commitIndex: index)
    perform(server.receive(.appendEntries(heartbeat), from: 2))
  }

  /// Delivers a client's request in session 1.
  mutating func send(_ batch: [UInt8], number: UInt64 = 1, from client: ClientID = 1) {
    perform(server.receive(Request(number: number, .command(batch, in: 1)), from: client))
  }

  /// Runs one step of the pending work.
  mutating func step() {
    hasWork = false
    perform(server.timerFired(.work))
  }

  mutating func finishWork() { while hasWork, server.stateMachineFailure == nil { step() } }

  private mutating func perform(_ effects: [Effect]) {
    let term = server.status.term
    for effect in effects {
      switch effect {
      case .arm(.work, _): hasWork = true
      case .respond(let response, let client): answers.append((response.answer, to: client))
      case .takeSnapshot(let index): snapshotRequests.append(index)
      case .send(.preVote(let request), 2): replies.append(.preVoteReply(request.reply(granted: true, in: term)))
      case .send(.requestVote, 2): replies.append(.requestVoteReply(RequestVote.Reply(term: term, granted: true)))
      case .send(.confirmLeadership(let request), 2): replies.append(.confirmLeadershipReply(request.reply(in: term)))
      case .send(.appendEntries(let request), 2):
        let last = request.previous.index.advanced(by: request.entries.count)
        replies.append(.appendEntriesReply(request.reply(.matched(through: last), in: term)))
      default: break
      }
    }
    if !replies.isEmpty { perform(server.receive(replies.removeFirst(), from: 2)) }
  }
}

/// Encodes commands or queries as one batch.
func batch(_ kind: CallBatch.Kind, _ calls: some Sequence<some Encodable>) throws -> [UInt8] {
  CallBatch(kind, try calls.map { try CanonicalJSON.encode($0) }).bytes
}

/// The log of a client that opens session 1, and then sends these batches.
func logOfOneSession(_ batches: [[UInt8]]) -> [[UInt8]] {
  let calls: [Request.Call] = [.open] + batches.map { .command($0, in: 1) }
  return zip(1..., calls).map { LogCommand(Request(number: $0, $1), at: .zero, limits: SessionLimits()).bytes }
}

extension Response.Answer {
  /// The results in a response to a batch.
  func results<Value: Decodable>() throws -> [Value] {
    guard case .done(let bytes) = self else { return [] }
    return try Batch(decoding: bytes).items.map { try CanonicalJSON.decode($0) }
  }
}
