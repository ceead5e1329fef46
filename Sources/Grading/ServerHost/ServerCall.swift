import Bytes
import Vocabulary
import Wire

/// A call to a process that hosts values, each of which is identified by a number.
package protocol HostCall: WireValue, Sendable, CustomStringConvertible {
  /// Returns the same call, but storing the resulting value under a different number.
  func storingResult(as number: Int) -> Self

  /// Summarizes the response to such a call.
  static func summary(of response: [UInt8]) -> String
}

/// A call to a process that hosts servers.
///
/// Servers are values, and the process stores each under a number. An event can store the updated server under a new
/// number and leave the original unchanged, which is how a server is copied.
///
/// Everything in a call is visible to the submission, so calls do not carry the seed, the test's name or the simulated
/// time.
package enum ServerCall: Hashable, Sendable {
  /// Starts a server. The response is a `BootResult`.
  case boot(ServerID, in: Configuration, settings: Settings, from: DiskImage, as: Int)
  /// Delivers an event to a server. The response is an `Outcome`.
  case handle(Event, by: Int, as: Int)
  /// Compares two servers. The response is a `Bool`.
  case compare(Int, with: Int)
  /// Takes a snapshot of a server's built-in state machine. The response is a `StateMachineSnapshot`, or nil.
  case snapshot(of: Int)

  /// An input to a server.
  package enum Event: Hashable, Sendable {
    case message(Message, from: ServerID)
    case timer(Timer)
    case request(Request, from: ClientID)
    case proposal([UInt8])
    case snapshot(through: Index, [UInt8])
    case change(MembershipChange)
    case reset(to: ServerSet)
    case transfer(to: ServerID?)
  }

  /// The maximum number of values that a process can host.
  static let maxHostedValues = 1 << 20
}

// MARK: Responses

/// The result of starting a server.
package enum BootResult: Hashable, Sendable {
  case started(Outcome)
  /// The server cannot read its disk.
  case failed(BootFailure)
}

/// A server's response to an event: its effects, and its observable state afterwards. The submission controls every
/// field, so the judge checks `hasNumbersInRange` before using one.
package struct Outcome: Hashable, Sendable {
  /// The value returned to a caller that is not another server.
  package enum Reply: Hashable, Sendable {
    case none
    case proposal(Proposal)
    case compaction(Compaction)
    case change(ChangeAnswer)
    case transfer(TransferAnswer)
  }

  package var reply = Reply.none
  package var effects: [Effect] = []
  package let status: Status
  package let base: LogPosition
  package let membership: MembershipStatus?
  /// How the persistent state has changed.
  package let change: StateChange
}

/// The difference between two successive persistent states of a server.
package struct StateChange: Hashable, Sendable {
  /// The term and the vote.
  package var term: Term
  package var vote: ServerID?
  /// The new snapshot, which may be absent. The outer nil means that the snapshot is unchanged.
  package var snapshot: Snapshot??
  /// The number of leading entries that are unchanged.
  package var kept: Int
  /// The entries that follow them.
  package var added: [Entry]

  /// The difference between two states.
  package init(from old: PersistentState, to new: PersistentState) {
    (term, vote) = (new.term, new.vote)
    snapshot = old.snapshot == new.snapshot ? nil : .some(new.snapshot)
    // Comparing arrays that share their storage takes constant time.
    kept =
      old.entries == new.entries ? new.entries.count : zip(old.entries, new.entries).prefix { $0 == $1 }.count
    added = Array(new.entries[kept...])
  }
}

extension PersistentState {
  /// Applies an untrusted change. It checks only that the change can be applied, not that Raft permits it.
  ///
  /// - Throws: `Undecodable` if the change keeps more entries than the log has.
  package mutating func apply(_ change: StateChange) throws(Undecodable) {
    guard change.kept <= entries.count else { throw Undecodable("it keeps more entries than the log has") }
    (term, vote) = (change.term, change.vote)
    if let snapshot = change.snapshot { self.snapshot = snapshot }
    if change.kept < entries.count { entries.removeSubrange(change.kept...) }
    entries += change.added
  }
}

/// The state of a state machine after it has applied the entry at `last`.
package struct StateMachineSnapshot: Hashable, Sendable {
  package let last: Index
  package let data: [UInt8]
}

/// The holes that a process has reached since the previous query. The query is an empty frame.
package struct HoleList: Hashable, Sendable {
  package let names: [String]
}

extension ServerCall: HostCall {
  package func storingResult(as number: Int) -> ServerCall {
    switch self {
    case .boot(let id, let configuration, let settings, let disk, _):
      .boot(id, in: configuration, settings: settings, from: disk, as: number)
    case .handle(let event, let server, _): .handle(event, by: server, as: number)
    case .compare, .snapshot: self
    }
  }

  package static func summary(of response: [UInt8]) -> String {
    let start = try? BootResult(decoding: response)
    if case .failed(let failure)? = start { return "failed to start: \(failure)" }
    guard case .started(let outcome) = start ?? (try? Outcome(decoding: response)).map(BootResult.started) else {
      return "?"
    }
    let (status, effects) = (outcome.status, outcome.effects.count)
    return "\(status.role) in term \(status.term) with \(effects) effect\(effects == 1 ? "" : "s")"
  }

  /// The call as a gerund phrase, for failure messages.
  package var description: String {
    switch self {
    case .boot(let id, _, _, _, _): "starting \(id)"
    case .handle(let event, _, _): "handling \(event)"
    case .compare: "comparing two servers"
    case .snapshot: "taking a snapshot of the state machine"
    }
  }
}

extension ServerCall.Event: CustomStringConvertible {
  /// The event as a noun phrase.
  package var description: String {
    switch self {
    case .message(let message, let sender): "\(message.kind.withArticle) from \(sender) in term \(message.term)"
    case .timer(let timer): "the \(timer) timeout"
    case .request(let request, let client): "\(client)'s request \(request)"
    case .proposal: "a command"
    case .snapshot(let index, _): "a snapshot through \(index)"
    case .change(let change): "a request to \(change)"
    case .reset(let voters): "a request to reset the voters to \(voters)"
    case .transfer: "a leadership transfer request"
    }
  }
}
