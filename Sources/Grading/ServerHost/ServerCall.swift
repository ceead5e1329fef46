import Bytes
import Vocabulary
import Wire

/// A call to a process that holds values, each under a number.
package protocol HostCall: WireValue, Sendable, CustomStringConvertible {
  /// The same call, by which the process puts the changed value under another number.
  func answered(as number: Int) -> Self

  /// What was answered to such a call, in a few words.
  static func summary(of answer: [UInt8]) -> String
}

/// What is asked of a process that holds servers.
///
/// A server is a value, and the process keeps each under a number. An event can leave its server as it was, and put the
/// changed one under another number: so a copy of a server is a copy in that process.
package enum ServerCall: Hashable, Sendable {
  /// Start a server. The answer is a `Start`.
  case boot(ServerID, in: Configuration, settings: Settings, from: DiskImage, as: Int)
  /// Let a server handle an event. The answer is an `Outcome`.
  case handle(Event, by: Int, as: Int)
  /// Compare two servers. The answer is a `Bool`.
  case compare(Int, with: Int)
  /// Take a snapshot of the state machine that is part of a server. The answer is a `StateMachineSnapshot`, or nil.
  case snapshot(of: Int)

  /// What a server handles.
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

  /// How many values a process can hold.
  static let most = 1 << 20
}

// MARK: Answers

/// What becomes of a server that is to start.
package enum Start: Hashable, Sendable {
  case started(Outcome)
  /// It cannot read its disk.
  case failed(BootFailure)
}

/// What a server answers to an event: its effects, and what it shows of itself afterwards.
package struct Outcome: Hashable, Sendable {
  /// The answer to those who are not servers.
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

/// How a server's persistent state differs from the one before.
package struct StateChange: Hashable, Sendable {
  /// The term and the vote.
  package var term: Term
  package var vote: ServerID?
  /// The snapshot, or nil if it is the same as before. It may be that there is none any more.
  package var snapshot: Snapshot??
  /// How many entries stay, from the first on.
  package var kept: Int
  /// The entries after those.
  package var added: [Entry]

  /// The difference between two states.
  package init(from old: PersistentState, to new: PersistentState) {
    (term, vote) = (new.term, new.vote)
    snapshot = old.snapshot == new.snapshot ? nil : .some(new.snapshot)
    // Arrays that share their storage are equal at once.
    kept =
      old.entries == new.entries ? new.entries.count : zip(old.entries, new.entries).prefix { $0 == $1 }.count
    added = Array(new.entries[kept...])
  }
}

extension PersistentState {
  /// Makes a change.
  ///
  /// - Throws: if more entries are to be kept than there are.
  package mutating func make(_ change: StateChange) throws(Undecodable) {
    guard change.kept <= entries.count else { throw Undecodable("it keeps entries that it does not have") }
    (term, vote) = (change.term, change.vote)
    if let snapshot = change.snapshot { self.snapshot = snapshot }
    if change.kept < entries.count { entries.removeSubrange(change.kept...) }
    entries += change.added
  }
}

/// The state of a state machine after an entry.
package struct StateMachineSnapshot: Hashable, Sendable {
  package let last: Index
  package let data: [UInt8]
}

/// The names of the holes that a process has reached since it was last asked for them, by a call without a single byte.
package struct HoleList: Hashable, Sendable {
  package let names: [String]
}

extension ServerCall: HostCall {
  package func answered(as number: Int) -> ServerCall {
    switch self {
    case .boot(let id, let configuration, let settings, let disk, _):
      .boot(id, in: configuration, settings: settings, from: disk, as: number)
    case .handle(let event, let server, _): .handle(event, by: server, as: number)
    case .compare, .snapshot: self
    }
  }

  package static func summary(of answer: [UInt8]) -> String {
    let start = try? Start(decoding: answer)
    if case .failed(let failure)? = start { return "that it cannot start: \(failure)" }
    guard case .started(let outcome) = start ?? (try? Outcome(decoding: answer)).map(Start.started) else { return "?" }
    let (status, effects) = (outcome.status, outcome.effects.count)
    return "as \(status.role) in term \(status.term), with \(effects) effect\(effects == 1 ? "" : "s")"
  }

  /// What the server does for it, in a few words, to follow "the server …".
  package var description: String {
    switch self {
    case .boot(let id, _, _, _, _): "starts as \(id)"
    case .handle(let event, _, _): "handles \(event)"
    case .compare: "is compared with another one"
    case .snapshot: "takes a snapshot of its state machine"
    }
  }
}

extension ServerCall.Event: CustomStringConvertible {
  /// The event in a few words.
  package var description: String {
    switch self {
    case .message(let message, let sender): "\(message.kind.withArticle) of \(sender) in term \(message.term)"
    case .timer(let timer): "the timeout of its \(timer) timer"
    case .request(let request, let client): "\(client)'s request \(request)"
    case .proposal: "a command"
    case .snapshot(let index, _): "a snapshot through \(index)"
    case .change(let change): "the request to \(change)"
    case .reset(let voters): "the declaration that \(voters) are the cluster"
    case .transfer: "the request to transfer its leadership"
    }
  }
}
