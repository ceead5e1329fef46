// Former names of this module's helpers, which students' own tests may still call.

import Checkers
import Simulator
import Vocabulary

/// The former name of `tracked(_:file:line:)`.
@available(swift, deprecated: 7, renamed: "tracked(_:file:line:)")
public func noted<Cases: Sequence>(_ cases: Cases, file: String = #filePath, line: Int = #line) -> Noted<Cases> {
  tracked(cases, file: file, line: line)
}

/// The former name of `TrackedCases`.
@available(swift, deprecated: 7, renamed: "TrackedCases")
public typealias Noted<Cases: Sequence> = TrackedCases<Cases>

/// The former name of `Link.fifo`.
@available(swift, deprecated: 7, renamed: "Link.fifo")
public let inOrder = Link.fifo

extension Step {
  /// The former name of `voteOutcome`.
  @available(swift, deprecated: 7, renamed: "voteOutcome")
  public var verdict: String { voteOutcome }

  /// The former name of `appendEntriesReply`.
  @available(swift, deprecated: 7, renamed: "appendEntriesReply")
  public var answer: AppendEntries.Reply? { appendEntriesReply }
}

extension Lab {
  @available(swift, deprecated: 7, renamed: "allowingSingleVoterStall")
  package var excusingSoleVoter: Lab { allowingSingleVoterStall }

  @available(swift, deprecated: 7, renamed: "overridingAdvice(_:)")
  package func advising(_ advice: [Property: String]) -> Lab { overridingAdvice(advice) }

  /// The former name of `expectDiscardsPartialSnapshot(_:_:)`.
  @available(swift, deprecated: 7, renamed: "expectDiscardsPartialSnapshot(_:_:)")
  public func expectDropsHalfSnapshot(_ server: Server, _ id: ServerID) throws {
    try expectDiscardsPartialSnapshot(server, id)
  }
}

extension CheckedCluster {
  /// The former name of `exchangeAppendEntries(between:and:)`.
  @available(swift, deprecated: 7, renamed: "exchangeAppendEntries(between:and:)")
  public mutating func converse(_ leader: ServerID, with follower: ServerID) throws -> Int {
    try exchangeAppendEntries(between: leader, and: follower)
  }

  /// The former name of `replicateEntry(_:from:to:)`.
  @available(swift, deprecated: 7, renamed: "replicateEntry(_:from:to:)")
  public mutating func store(_ index: Index, from leader: ServerID, at follower: ServerID) throws {
    try replicateEntry(index, from: leader, to: follower)
  }

  /// The former name of `beginSnapshotTransfer(from:to:)`.
  @available(swift, deprecated: 7, renamed: "beginSnapshotTransfer(from:to:)")
  public mutating func beginTransfer(from leader: ServerID, to follower: ServerID) throws {
    try beginSnapshotTransfer(from: leader, to: follower)
  }

  /// The former name of `voteRequest(term:last:)`.
  @available(swift, deprecated: 7, renamed: "voteRequest(term:last:)")
  public func request(of term: Term, last: LogPosition) -> Message { voteRequest(term: term, last: last) }

  /// The former name of `appendRequest(_:after:term:committed:number:)`.
  @available(swift, deprecated: 7, renamed: "appendRequest(_:after:term:committed:number:)")
  public func append(
    _ entries: [Entry], after previous: LogPosition, of term: Term, committed commitIndex: Index = .zero,
    number: RequestNumber = .zero
  ) -> Message {
    appendRequest(entries, after: previous, term: term, committed: commitIndex, number: number)
  }

  @available(swift, deprecated: 7, renamed: "appendRequest(extending:term:number:)")
  package func append(after log: [Entry], of term: Term, number: RequestNumber = .zero) -> Message {
    appendRequest(extending: log, term: term, number: number)
  }

  /// The former name of `appendReply(_:term:number:)`.
  @available(swift, deprecated: 7, renamed: "appendReply(_:term:number:)")
  public func reply(_ outcome: AppendEntries.Reply.Outcome, of term: Term, number: RequestNumber = .zero) -> Message {
    appendReply(outcome, term: term, number: number)
  }

  @available(swift, deprecated: 7, renamed: "runOnCopy(_:)")
  package mutating func branch(_ continuation: (inout CheckedCluster) throws -> Void) throws {
    try runOnCopy(continuation)
  }

  @available(swift, deprecated: 7, renamed: "runWhileDropping(_:)")
  package mutating func loseEvery(_ kind: Message.Kind) throws { try runWhileDropping(kind) }

  @available(swift, deprecated: 7, renamed: "randomNumber(in:)")
  package mutating func number(in range: ClosedRange<Int>) -> Int { randomNumber(in: range) }

  @available(swift, deprecated: 7, renamed: "randomServer()")
  package mutating func anyServer() -> ServerID { randomServer() }

  @available(swift, deprecated: 7, renamed: "randomServers(probability:)")
  package mutating func someServers(_ probability: Double) -> ServerSet { randomServers(probability: probability) }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// The former name of `healAndExpectConvergence()`.
  @available(swift, deprecated: 7, renamed: "healAndExpectConvergence()")
  public mutating func recover() throws { try healAndExpectConvergence() }
}

extension CheckedCluster where Server: Reconfigurable {
  @available(swift, deprecated: 7, renamed: "healAndAwaitStability()")
  package mutating func settle() throws { try healAndAwaitStability() }
}
