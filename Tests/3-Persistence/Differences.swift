import Checkers
import Vocabulary

/// Requires two states to be equal. The failure message starts with `context`, and names the first field that differs.
/// `check` is the category and the rule of the failure.
func expectState(
  _ actual: PersistentState, toBe expected: PersistentState, _ context: String, else check: Check = .safety(.recovery)
) throws {
  // A higher term or an extra vote only makes a server refuse more requests. That is safe, and breaks just a convention.
  let keepsVote = actual.term == expected.term && (expected.vote == nil || actual.vote == expected.vote)
  let isOnlyStricter =
    (actual.term > expected.term || keepsVote) && actual.snapshot == expected.snapshot
    && actual.entries == expected.entries
  try require(
    actual == expected, isOnlyStricter ? .convention(check.property) : check,
    "\(context): \(difference(of: actual, from: expected)).")
}

/// Describes the first field in which two states differ.
func difference(of actual: PersistentState, from expected: PersistentState) -> String {
  func describeVote(_ state: PersistentState) -> String { state.vote.map { "a vote for \($0)" } ?? "no vote" }
  func describeSnapshot(_ state: PersistentState) -> String {
    state.snapshot.map { "a snapshot through \($0.last) with \($0.metadata.configuration)" } ?? "no snapshot"
  }
  if actual.term != expected.term { return "expected term \(expected.term), got \(actual.term)" }
  if actual.vote != expected.vote { return "expected \(describeVote(expected)), got \(describeVote(actual))" }
  if actual.snapshot?.metadata != expected.snapshot?.metadata {
    return "expected \(describeSnapshot(expected)), got \(describeSnapshot(actual))"
  }
  if actual.snapshot != expected.snapshot { return "expected the saved snapshot data, got different bytes" }
  return difference(of: actual.entries, from: expected.entries)
}

/// Describes how two logs differ: by their terms or, if those are equal, by the first entry with different content.
func difference(of actual: [Entry], from expected: [Entry]) -> String {
  let terms = actual.map(\.term)
  let expectedTerms = expected.map(\.term)
  guard terms == expectedTerms, let offset = actual.indices.first(where: { actual[$0] != expected[$0] }) else {
    return "expected a log with terms \(expectedTerms), got \(terms)"
  }
  return "expected \(expected[offset].content) as entry \(offset + 1) of the log, got \(actual[offset].content)"
}
