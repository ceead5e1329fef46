import Simulator
import Vocabulary

/// An earlier event that a later one contradicts.
enum ConflictingEvent: Hashable {
  /// A server voted in a term.
  case vote(by: ServerID, in: Term)
  /// A leader was elected in a term.
  case election(Term)
  /// The entry at an index was committed.
  case commit(Index)

  fileprivate func isEstablished(by activity: Trace.Activity) -> Bool {
    switch (self, activity) {
    case (.vote(let voter, let term), .became(let view, let id)): id == voter && view.term == term && view.vote != nil
    case (.election(let term), .became(let view, _)): view.leads(in: term)
    case (.commit(let index), .applied(_, let applied, _)): applied == index
    default: false
    }
  }
}

/// Throws a violation unless `condition` is true. The violation contradicts `conflict`.
func require(
  _ condition: Bool, _ check: @autoclosure () -> Check, after conflict: @autoclosure () -> ConflictingEvent,
  _ explanation: @autoclosure () -> String, file: StaticString = #filePath, line: Int = #line
) throws(Violation) {
  guard !condition else { return }
  var violation = Violation(check(), explanation(), file: file, line: line)
  violation.conflict = conflict()
  throw violation
}

extension Violation {
  /// Returns the indices of the trace records that led to the violation, given the index of the offending event.
  ///
  /// They are the earlier event that it contradicts, and the event that sent the message it handles. If the offending
  /// event is a restart, they include the crash and the server's last event before the crash.
  package func causes(in trace: Trace, of offending: Int) -> [Int] {
    let earlier = trace.records[..<offending].map { $0.activity }
    var causes = [conflict.flatMap { conflict in earlier.firstIndex { conflict.isEstablished(by: $0) } }]
    switch trace.records[offending].activity {
    case .met(.message(let message, let sender), let id):
      causes.append(
        earlier.lastIndex {
          guard case .sent(let envelope) = $0 else { return false }
          return envelope.message == message && envelope.sender == sender && envelope.receiver == id
        })
    case .met(.boot, let id):
      causes.append(earlier.lastIndex(of: .crashed(id)))
      causes.append(earlier.lastIndex { if case .met(_, id) = $0 { true } else { false } })
    default: break
    }
    return causes.compactMap { $0 }
  }
}

extension ServerView {
  package func leads(in term: Term) -> Bool { isLeader && self.term == term }
}
