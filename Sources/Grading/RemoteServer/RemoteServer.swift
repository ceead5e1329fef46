// The RemoteServer module lets the grader's tests simulate a cluster without loading submitted code into their own
// process, the judge. This module is trusted, and everything that it receives from the submission is untrusted input.
//
// The simulator uses `RemoteServer` like any other `RaftServer`. The proxy encodes each event as a `ServerCall` and
// sends it to a `ServerProcess`, whose child process runs the submitted server and returns its effects. If the child
// crashes, hangs or sends a malformed response, `ServerProcess` records a `SubmissionFailure`. `DeterminismProbe`
// repeats some calls to detect servers that depend on global state.
//
// Start with `RemoteServer` below, then read ServerProcess.swift.

import Bytes
import ServerHost
import Vocabulary
import Wire

/// Marks a server type whose code runs in another process.
package protocol RemoteServerMarker {}

/// A proxy for a server whose code runs in another process.
///
/// The proxy is a value, like any other server. Copies are made on write: the remote process copies its server only
/// when one of the proxies handles an event. Each response includes the server's observable state. Only the name and
/// the capabilities of the `Server` type are used, never its code.
///
/// The proxy checks that a response is well formed, not that it is truthful or follows Raft: the state is whatever the
/// submission reports, and the tests judge it. Once the process has failed, events have no effects and requests are
/// refused, until `Submission.endRun` reports the failure.
package struct RemoteServer<Server: RaftServer>: RaftServer, RemoteServerMarker {
  package typealias Client = RemoteClient<Server.Client>

  private var remote: RemoteHandle
  package private(set) var status: Status
  package private(set) var base: LogPosition
  package private(set) var membership: MembershipStatus?
  package private(set) var persistent = PersistentState()

  // MARK: Start

  package static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) throws(BootFailure) -> (RemoteServer, [Effect]) {
    let process = Submission.process(hosting: "\(Server.self)")
    var server = RemoteServer(RemoteHandle(in: process))
    let call = ServerCall.boot(id, in: configuration, settings: settings, from: disk, as: server.remote.number)
    guard let bytes = process.call(call), let result: BootResult = process.decode(bytes) else { return (server, []) }
    process.scheduleReplay(DeterminismProbe(call: call, response: bytes))
    switch result {
    case .failed(let failure): throw failure
    case .started(let outcome):
      let effects = server.adopt(outcome)
      return (server, effects)
    }
  }

  /// Creates an inert placeholder, which remains in use if the process fails before the server starts.
  private init(_ remote: RemoteHandle) {
    self.remote = remote
    status = Status(term: .zero, vote: nil, role: .follower(of: nil), last: .origin, commitIndex: .zero)
    base = .origin
  }

  // MARK: Events

  package mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    handle(.message(message, from: sender)).effects
  }

  package mutating func timerFired(_ timer: Timer) -> [Effect] { handle(.timer(timer)).effects }

  package mutating func receive(_ request: Request, from client: ClientID) -> [Effect] {
    handle(.request(request, from: client)).effects
  }

  package mutating func compact(through index: Index, _ data: [UInt8]) -> (Compaction, [Effect]) {
    let (reply, effects) = handle(.snapshot(through: index, data))
    guard case .compaction(let answer) = reply else { return (.outdated(by: base), effects) }
    return (answer, effects)
  }

  private mutating func handle(_ event: ServerCall.Event) -> (reply: Outcome.Reply, effects: [Effect]) {
    // The process may mutate its server in place unless another copy still needs the current state.
    let isShared = !isKnownUniquelyReferenced(&remote)
    let process = remote.process
    let origin = remote
    let shouldReplay = process.isDueForReplay
    if isShared || shouldReplay { remote = RemoteHandle(in: process) }
    let call = ServerCall.handle(event, by: origin.number, as: remote.number)
    guard let bytes = process.call(call), let outcome: Outcome = process.decode(bytes) else { return (.none, []) }
    if shouldReplay { process.scheduleReplay(DeterminismProbe(call: call, response: bytes, origin: origin)) }
    return (outcome.reply, adopt(outcome))
  }

  /// Validates an untrusted outcome, records the server's observable state, and returns the effects. An invalid outcome
  /// fails the process instead.
  private mutating func adopt(_ outcome: Outcome) -> [Effect] {
    do throws(Undecodable) {
      guard outcome.hasNumbersInRange else { throw Undecodable("it contains a number that is too large") }
      try persistent.apply(outcome.change)
    } catch {
      remote.process.fail(.malformedResponse(error))
      return []
    }
    status = outcome.status
    base = outcome.base
    membership = outcome.membership
    return outcome.effects
  }
}

// MARK: Capabilities of later lessons

extension RemoteServer {
  package static var writesToDisk: Bool { Server.writesToDisk }
  package static var compactsLog: Bool { Server.compactsLog }
  package static var holdsStateMachine: Bool { Server.holdsStateMachine }

  package var stateMachineSnapshot: (last: Index, data: [UInt8])? {
    let answer: StateMachineSnapshot?? = remote.process.query(ServerCall.snapshot(of: remote.number))
    return answer.flatMap(\.self).map { ($0.last, $0.data) }
  }
}

extension RemoteServer: ReplicatedLog where Server: ReplicatedLog {
  package mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    let (reply, effects) = handle(.proposal(command))
    guard case .proposal(let answer) = reply else { return (.refused(leader: nil), effects) }
    return (answer, effects)
  }
}

extension RemoteServer: CompactedLog where Server: CompactedLog {}

extension RemoteServer: Reconfigurable where Server: Reconfigurable {
  package var configuration: Configuration { membership?.configuration ?? .none }
  package var configurationIndex: Index { membership?.index ?? .zero }

  package mutating func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { request(.change(change)) }

  package mutating func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { request(.reset(to: voters)) }

  private mutating func request(_ event: ServerCall.Event) -> (ChangeAnswer, [Effect]) {
    let (reply, effects) = handle(event)
    guard case .change(let answer) = reply else { return (.refused(.notLeader(nil)), effects) }
    return (answer, effects)
  }
}

extension RemoteServer: LeadershipTransferring where Server: LeadershipTransferring {
  package mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    let (reply, effects) = handle(.transfer(to: target))
    guard case .transfer(let answer) = reply else { return (.refused(.notLeader(nil)), effects) }
    return (answer, effects)
  }
}

extension RemoteServer: Service where Server: Service {}

// MARK: Comparing

extension RemoteServer {
  /// Asks the remote process whether the two servers are equal. Both must be hosted by the same process, and its answer
  /// is not verified.
  package static func == (one: RemoteServer, other: RemoteServer) -> Bool {
    one.remote === other.remote
      || one.remote.process.query(ServerCall.compare(one.remote.number, with: other.remote.number)) ?? false
  }

  /// Hashes only the observable state, which equal servers have in common.
  package func hash(into hasher: inout Hasher) {
    hasher.combine(status)
    hasher.combine(persistent)
  }
}
