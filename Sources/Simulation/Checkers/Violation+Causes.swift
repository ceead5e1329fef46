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
  /// Returns the index of the earlier record that the offending event contradicts, if the rule is about two events.
  package func contradicted(in records: ArraySlice<Trace.Record>) -> Int? {
    conflict.flatMap { conflict in records.firstIndex { conflict.isEstablished(by: $0.activity) } }
  }
}

extension ServerView {
  package func leads(in term: Term) -> Bool { isLeader && self.term == term }
}
