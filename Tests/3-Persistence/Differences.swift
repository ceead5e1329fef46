import Checkers
import Vocabulary

/// Requires two states to be equal. The failure message names the first field that differs.
func expectState(
  _ found: PersistentState, toBe expected: PersistentState, _ story: String, else check: Check = .safety(.recovery)
) throws {
  // A higher term or an extra vote only makes a server refuse more.
  let keepsVote = found.term == expected.term && (expected.vote == nil || found.vote == expected.vote)
  let isCautious =
    (found.term > expected.term || keepsVote) && found.snapshot == expected.snapshot
    && found.entries == expected.entries
  try require(
    found == expected, isCautious ? .convention(check.property) : check,
    "\(story): \(difference(of: found, from: expected)).")
}

/// Describes the first field in which two states differ.
func difference(of found: PersistentState, from expected: PersistentState) -> String {
  func vote(_ state: PersistentState) -> String { state.vote.map { "a vote for \($0)" } ?? "no vote" }
  func snapshot(_ state: PersistentState) -> String {
    state.snapshot.map { "a snapshot through \($0.last) with \($0.metadata.configuration)" } ?? "no snapshot"
  }
  if found.term != expected.term { return "expected term \(expected.term), got \(found.term)" }
  if found.vote != expected.vote { return "expected \(vote(expected)), got \(vote(found))" }
  if found.snapshot?.metadata != expected.snapshot?.metadata {
    return "expected \(snapshot(expected)), got \(snapshot(found))"
  }
  if found.snapshot != expected.snapshot { return "expected the saved snapshot data, got different bytes" }
  return difference(of: found.entries, from: expected.entries)
}

/// Describes how two logs differ: by their terms or, if those are equal, by the first entry with different content.
func difference(of found: [Entry], from expected: [Entry]) -> String {
  let (terms, expectedTerms) = (found.map(\.term), expected.map(\.term))
  guard terms == expectedTerms, let place = found.indices.first(where: { found[$0] != expected[$0] }) else {
    return "expected a log with terms \(expectedTerms), got \(terms)"
  }
  return "expected \(expected[place].content) as entry \(place + 1) of the log, got \(found[place].content)"
}
