import Checkers
import LabSuite
import Vocabulary

extension CheckedCluster {
  /// Starts a server whose disk contains a log with entries from the given terms.
  package mutating func start(_ id: ServerID, holding terms: [Term], term: Term? = nil) throws {
    let savedState = PersistentState(term: term ?? terms.last ?? .zero, entries: entries(terms))
    try start(id, with: savedState)
    let last = terms.last.map { LogPosition(term: $0, index: Index.zero.advanced(by: terms.count)) } ?? .origin
    let recoveredLast = status(id)?.last ?? .origin
    try require(
      recoveredLast == last, .safety(.durability),
      "Expected \(id) to recover its log from disk, ending at \(last), but its log ends at \(recoveredLast).")
  }

  /// Starts a server that has saved this term and log. A server that writes its own files cannot be given a
  /// prepared disk, so it receives them as messages and then restarts.
  mutating func start(_ id: ServerID, with state: PersistentState) throws {
    if Server.writesToDisk {
      try start(id)
      try send(state.entries, from: id == 1 ? 2 : 1, to: id)
      if term(id) < state.term { try raiseTerm(of: id, to: state.term) }
      drop(.appendEntriesReply, of: [id])
      try require(log(id) == state.entries, .progress(.replication), "Expected \(id) to store the entries it received.")
      try crash(id)
    } else {
      world { $0.setDisk(DiskImage(savedState: state), of: id) }
    }
    try start(id)
  }
}
