import Checkers
import JournalProtocol
import Vocabulary

/// A batch of edits, and where its writer put it.
struct Batch: Hashable, Sendable, CustomStringConvertible {
  let edits: [Edit]
  let index: Index
  let segment: Index
  let epoch: Epoch

  /// The index after the last edit.
  var end: Index { index.advanced(by: edits.count) }
  var description: String { "\(edits.inWords) at index \(index)" }

  /// Returns whether a copy contains the batch at its index.
  func isIn(_ copy: Segment) -> Bool {
    copy.first == segment && index >= segment && copy.edits.dropFirst(segment.distance(to: index)).starts(with: edits)
  }

  /// Returns whether a reader's journal has the batch at its index, in whichever segment.
  func isIn(journal: [Segment]) -> Bool {
    journal.contains { $0.first <= index && $0.edits.dropFirst($0.first.distance(to: index)).starts(with: edits) }
  }

  /// Returns whether a recovery could prefer this copy to those that contain the batch, and so lose it.
  func isThreatened(by copy: Segment) -> Bool {
    guard copy.first == segment else { return copy.first > segment && copy.first < end }
    return (copy.isFinalized || copy.epoch > epoch) && !isIn(copy)
  }
}

/// Checks that finalized copies are equal, and that acknowledged edits survive.
///
/// The second check is the invariant of Paxos. It does not wait for a recovery to lose an edit, but fails as soon as
/// some majority's copies would make a correct recovery lose it.
struct SegmentRules: Sendable {
  var conventions = Conventions.all
  private let nodes: ServerSet
  /// Each node's copies after its last completed event.
  private var copies: [ServerID: [Segment]] = [:]
  /// The nodes that have confirmed a request in an event that they have not completed. Their `copies` are out of date,
  /// so they count toward any majority until the next update.
  var unobserved: ServerSet = []
  /// The first finalized copy of each segment, and its node.
  private var finalized: [(copy: Segment, node: ServerID)] = []
  /// The acknowledged batches, oldest first.
  private(set) var acknowledged: [Batch] = []

  init(nodes: ServerSet) { self.nodes = nodes }

  /// Checks that a node that crashed between two events has recovered all of its edits.
  func checkRecovered(_ recovered: [Segment], by node: ServerID) throws(Violation) {
    guard let before = copies[node]?.filter({ !$0.edits.isEmpty }) else { return }
    let after = recovered.filter { !$0.edits.isEmpty }
    guard after != before else { return }
    let explanation =
      "Expected \(node) to restart with \(before.inWords), but it restarted with \(after.inWords)."
      + after.hiddenDifference(from: before)
    try conventions.require(after.preserves(before), .safety(.durability), explanation)
    try conventions.require(false, .convention(.durability), explanation)
  }

  /// Checks a node's copies after an event.
  mutating func update(_ new: [Segment], of node: ServerID) throws(Violation) {
    let old = copies.updateValue(new, forKey: node) ?? []
    if unobserved.contains(node) {
      unobserved.remove(node)
      for batch in acknowledged { try checkSurvival(of: batch) }
    }
    guard new != old else { return }
    let unchanged = zip(old, new).prefix { $0 == $1 }.count
    for copy in old[unchanged...] where copy.isFinalized {
      try conventions.require(
        new.contains { $0.first == copy.first && $0.isFinalized }, .safety(.finalizedSegments),
        "Expected \(node) to keep \(copy), but it now has \(new.filter { $0.first == copy.first }.inWords).")
    }
    for copy in new[unchanged...] where copy.isFinalized { try add(finalized: copy, at: node) }
    let firsts = (old[unchanged...] + new[unchanged...]).map { $0.first }
    for batch in acknowledged where firsts.contains(where: { $0 >= batch.segment && $0 < batch.end }) {
      try checkSurvival(of: batch)
    }
  }

  private mutating func add(finalized copy: Segment, at node: ServerID) throws(Violation) {
    guard let other = finalized.first(where: { $0.copy.first == copy.first || $0.copy.overlaps(copy) }) else {
      return finalized.append((copy, node))
    }
    try conventions.require(
      other.copy.first == copy.first, .safety(.finalizedSegments),
      "\(other.node) has \(other.copy). Expected no finalized segment to overlap it, but \(node) has \(copy).")
    try require(
      other.copy.first != copy.first || other.copy.edits == copy.edits, .safety(.finalizedSegments),
      "\(other.node) has \(other.copy). Expected \(node)'s finalized copy to be equal, but it is \(copy).")
  }

  /// Returns whether a copy equals one that some node has finalized.
  func isFinalized(_ copy: Segment) -> Bool {
    finalized.contains { $0.copy.first == copy.first && $0.copy.edits == copy.edits }
  }

  /// Checks that a majority has finalized the segment before one that a writer starts.
  func checkStart(_ first: Index, by client: ClientID) throws(Violation) {
    func hasFinalized(_ node: ServerID) -> Bool {
      unobserved.contains(node) || copies[node]?.contains { $0.isFinalized && $0.end == first } == true
    }
    try conventions.require(
      first == 1 || nodes.majoritySatisfies(hasFinalized), .safety(.segmentRecovery),
      """
      \(client) starts segment \(first). Expected a majority to have finalized the segment before it, but only \
      \(ServerSet(nodes.filter(hasFinalized))) did.
      """, advice: "Did a majority confirm Finalize, and does the new segment start where that one ends?")
  }

  /// Records that a writer has acknowledged a batch.
  mutating func acknowledge(_ batch: Batch) throws(Violation) {
    acknowledged.append(batch)
    try checkSurvival(of: batch)
  }

  private func checkSurvival(of batch: Batch) throws(Violation) {
    func stores(_ node: ServerID) -> Bool {
      unobserved.contains(node) || copies[node]?.contains(where: batch.isIn) == true
    }
    for node in nodes {
      guard let copy = copies[node]?.first(where: batch.isThreatened) else { continue }
      let rule =
        copy.first == batch.segment
        ? "every finalized or later copy to contain it" : "no later segment to start before its end"
      try conventions.require(
        false, .safety(.acknowledgedEdits),
        """
        The writer of epoch \(batch.epoch) acknowledged \(batch). Expected \(rule), but \(node) has \(copy).
        """)
    }
    try conventions.require(
      nodes.majoritySatisfies(stores), .safety(.acknowledgedEdits),
      """
      The writer of epoch \(batch.epoch) acknowledged \(batch). Expected a majority to store it, but only \
      \(ServerSet(nodes.filter(stores))) does.
      """)
  }
}

extension Segment {
  fileprivate func overlaps(_ other: Segment) -> Bool { first < other.end && other.first < end }
}

extension [Segment] {
  /// Returns a sentence on a difference that `inWords` omits, if that is the only kind, and otherwise nothing.
  package func hiddenDifference(from expected: [Segment]) -> String {
    guard inWords == expected.inWords else { return "" }
    for (copy, wanted) in zip(self, expected) where copy != wanted {
      guard copy.epoch != wanted.epoch else { return " Segment \(copy.first) differs in edits that are not shown." }
      return " Segment \(copy.first) has epoch \(copy.epoch) instead of \(wanted.epoch)."
    }
    return ""
  }

  /// Returns whether each nonempty copy in `others` is among these, with the same edits and rank in a recovery.
  package func preserves(_ others: [Segment]) -> Bool {
    others.filter { !$0.edits.isEmpty }.allSatisfy { other in
      guard let copy = first(where: { $0.first == other.first }), copy.edits == other.edits else { return false }
      return copy.isFinalized == other.isFinalized && (copy.isFinalized || copy.epoch == other.epoch)
    }
  }
}
