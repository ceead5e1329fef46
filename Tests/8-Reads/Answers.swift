import KeyValue
import Simulator
import StoreHistory
import Vocabulary

extension Response.Answer {
  /// Whether the answer is a command's result. No other answer can be stale.
  var isResult: Bool { if case .done = self { true } else { false } }
}

extension Step {
  /// The numbers of the client requests for which the server returned a result while it handled this event.
  var served: [UInt64] { responses.filter(\.response.answer.isResult).map(\.response.number) }
}

/// Describes an answer for a failure message.
func describe(_ answer: Response.Answer?) -> String {
  switch answer {
  case nil: "no answer"
  case .done(let bytes): StoreText.result(bytes)
  case let other?:
    // A response's description begins with its request number.
    "\"\(Response(to: 0, other, members: [], asOf: 0).description.dropFirst("#0 ".count))\""
  }
}

/// Describes a list of answers for a failure message.
func describe(_ answers: [Response.Answer]) -> String {
  answers.isEmpty ? "no answer" : answers.map { describe($0) }.joined(separator: ", ")
}
