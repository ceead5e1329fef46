/// A client's request to a service (§8, thesis §6.2 and §6.3).
///
/// The network and the client itself can duplicate requests. All copies of a request are equal: the session and the
/// number identify the call, so that the service can execute it once.
public struct Request: Hashable, Sendable {
  /// What the client calls for.
  public enum Call: Hashable, Sendable {
    /// A new session, in which calls are numbered.
    case open
    /// A command for the state machine, in this session.
    case command([UInt8], in: Session)
  }

  /// A session is identified by the index of the entry that opened it (thesis §6.3).
  public typealias Session = Index

  /// Which call of the client it is: 1 and up. A retry has the same number.
  public let number: UInt64
  /// What the client calls for.
  public let call: Call
  /// What the client wants of a command that only reads. Nil: the leader answers, as its settings say (from lesson 8
  /// on).
  public let consistency: ReadConsistency?

  /// A client's call.
  public init(number: UInt64, _ call: Call, consistency: ReadConsistency? = nil) {
    self.number = number
    self.call = call
    self.consistency = consistency
  }
}

/// A server's response to a client.
public struct Response: Hashable, Sendable {
  /// The outcome of a call, as far as this server knows.
  public enum Answer: Hashable, Sendable {
    /// The session is open.
    case opened(Request.Session)
    /// The state machine has executed the command, once, and this is its result.
    case done([UInt8])
    /// The state machine has executed the command, once. The request is a duplicate, and the result was too large for
    /// the session to keep (`SessionLimits.resultSize`).
    case resultNotKept
    /// The server does not lead, or not any more; the associated value is the leader that it knows. The command may
    /// have been executed, may be executed later, or never.
    case redirected(to: ServerID?)
    /// The command is not executed, and will not be for this request. Why, in words.
    case refused(String)
    /// The server has too many pending requests. The command is not executed; try again later.
    case busy
    /// The session does not exist, or not any more. The command may have been executed in it.
    case expired
  }

  /// The number of the call.
  public let number: UInt64
  /// The outcome of the call.
  public let answer: Answer
  /// The voters of the cluster, as far as this server knows.
  public let members: ServerSet
  /// The index of that configuration: of two responses the one with the higher index is newer.
  public let membersIndex: Index

  /// A response to the call `number`, with the voters as of a configuration's index.
  public init(to number: UInt64, _ answer: Answer, members: ServerSet, asOf index: Index) {
    self.number = number
    self.answer = answer
    self.members = members
    membersIndex = index
  }
}

extension Request: CustomStringConvertible {
  /// The request in a few words.
  public var description: String {
    switch call {
    case .open: "#\(number) open a session"
    case .command(let command, let session): "#\(number) of session \(session), \(command.contentInWords)"
    }
  }
}

extension Response: CustomStringConvertible {
  /// The answer in a few words.
  public var description: String {
    switch answer {
    case .opened(let session): "#\(number) session \(session) is open"
    case .done(let result): "#\(number) done, \(result.contentInWords)"
    case .resultNotKept: "#\(number) done, the result was not kept"
    case .redirected(nil): "#\(number) redirect, leader unknown"
    case .redirected(let leader?): "#\(number) redirect to \(leader)"
    case .refused(let reason): "#\(number) refused, \(reason)"
    case .busy: "#\(number) busy"
    case .expired: "#\(number) session expired"
    }
  }
}
