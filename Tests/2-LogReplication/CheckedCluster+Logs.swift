import Checkers
import LabSuite
import Vocabulary

extension CheckedCluster {
  /// Starts a server whose disk contains a log with entries from the given terms.
  mutating func start(_ id: ServerID, holding terms: [Term], term: Term? = nil) throws {
    let kept = PersistentState(term: term ?? terms.last ?? .zero, entries: entries(terms))
    world { $0.setDisk(DiskImage(savedState: kept), of: id) }
    try start(id)
    let last = terms.last.map { LogPosition(term: $0, index: Index.zero.advanced(by: terms.count)) } ?? .origin
    let found = status(id)?.last ?? .origin
    try require(
      found == last, .safety(.durability),
      "Expected \(id) to recover its log from disk, ending at \(last), but its log ends at \(found).")
  }
}
