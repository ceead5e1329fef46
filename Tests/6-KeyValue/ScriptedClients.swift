import Checkers
import KeyValue
import LabSuite
import Simulator
import StoreHistory
import Vocabulary

// Helpers that let a test act as a client: it sends specific requests and inspects the responses.

extension CheckedCluster where Server: Service {
  /// Returns the answers to a client's request with this number, oldest first.
  func answers(to number: UInt64, of client: ClientID = 1) -> [Response.Answer] {
    responses(to: client).map { $0.response }.filter { $0.number == number }.map { $0.answer }
  }

  /// Delivers a client's request to a server.
  mutating func send(_ call: Request.Call, number: UInt64, to server: ServerID, by client: ClientID = 1) throws {
    try send(Request(number: number, call), from: client, to: server)
  }

  /// Delivers a client's command to a server.
  mutating func send(
    _ command: StoreCommand, number: UInt64, in session: Request.Session, to server: ServerID, by client: ClientID = 1
  ) throws {
    try send(.command(command.bytes, in: session), number: number, to: server, by: client)
  }

  /// Opens a session for a client.
  mutating func openSession(
    at leader: ServerID, number: UInt64 = 1, by client: ClientID = 1
  ) throws -> Request.Session {
    try send(.open, number: number, to: leader, by: client)
    let isAnswered = try run(until: { !$0.answers(to: number, of: client).isEmpty }, within: .seconds(2))
    guard isAnswered, case .opened(let session) = answers(to: number, of: client)[0] else {
      throw Violation(
        .progress(.sessions),
        """
        Expected \(leader) to open a session within two seconds, but it answered \
        \(describe(answers(to: number, of: client))).
        """,
        advice: openingAdvice)
    }
    return session
  }

  /// Sends a client's command to a server and waits for the answer.
  mutating func answer(
    to command: StoreCommand, number: UInt64, in session: Request.Session, of leader: ServerID,
    by client: ClientID = 1, within limit: Duration = .seconds(2)
  ) throws -> Response.Answer {
    let earlierCount = answers(to: number, of: client).count
    try send(command, number: number, in: session, to: leader, by: client)
    let isAnswered = try run(until: { $0.answers(to: number, of: client).count > earlierCount }, within: limit)
    try require(
      isAnswered, .progress(.callsComplete),
      """
      Expected the leader \(leader) to answer \(client)'s \(describe(command)) within \(limit), but it sent no response.
      """)
    return answers(to: number, of: client)[earlierCount]
  }

  /// Sends a command and checks the answer.
  ///
  /// - Parameter result: the command's true result, if `expected` omits it because it was too large to cache.
  mutating func expect(
    _ expected: Response.Answer, to command: StoreCommand, number: UInt64, in session: Request.Session,
    of leader: ServerID, withholding result: StoreResult? = nil, _ property: Property
  ) throws {
    let answer = try answer(to: command, number: number, in: session, of: leader)
    try require(
      answer == expected, .answer(answer, insteadOf: expected, withholding: result, property),
      """
      Expected \(leader) to answer request \(number) in session \(session), \(describe(command)), with \
      \(describe(expected)), but it answered \(describe(answer)).
      """, advice: [answer, expected].contains(Response.Answer.resultNotKept) ? cachingAdvice : nil)
  }
}

/// Advice for a server that does not open a session.
let openingAdvice =
  "Trace the request: check that it is proposed, that its entry is applied, and that a response is sent."

/// Advice for a result that is cached when it should not be, or the reverse.
let cachingAdvice =
  "The first response always has the result. A session caches it only if it has at most `resultSize` bytes."

extension Response.Answer {
  /// Returns the answer that delivers the result of an executed command.
  static func result(_ result: StoreResult) -> Response.Answer { .done(result.bytes) }
}

/// Describes an answer for a failure message.
func describe(_ answer: Response.Answer?) -> String {
  switch answer {
  case nil: "nothing"
  case .opened(let session): "session \(session)"
  case .done(let bytes): (try? StoreResult(bytes)) == nil ? "\(bytes)" : StoreText.result(bytes)
  case .resultNotKept: "\"result not kept\""
  case .redirected(nil): "\"not leader\""
  case .redirected(let leader?): "\"not leader, try \(leader)\""
  case .refused(let reason): "\"refused: \(reason)\""
  case .busy: "\"busy\""
  case .expired: "\"expired\""
  }
}

/// Describes a list of answers for a failure message.
func describe(_ answers: [Response.Answer]) -> String {
  answers.isEmpty ? "nothing" : answers.map { describe($0) }.joined(separator: ", ")
}

/// Describes a store command as traces do.
func describe(_ command: StoreCommand) -> String { StoreText.command(command.bytes) ?? "\(command.bytes)" }

/// Describes the answer of a `Register`, whose results would be misread as the store's.
func describe(registerAnswer answer: Response.Answer?) -> String {
  if case .done(let bytes)? = answer { return "\(bytes)" }
  return describe(answer)
}

extension Request {
  /// Describes the request for a failure message. A command that is not the store's appears as its bytes.
  var summary: String {
    guard case .command(let bytes, let session) = call, StoreText.command(bytes) == nil else {
      return Wording().forStore.request(self)
    }
    return "#\(number) of session \(session), command \(bytes)"
  }
}
