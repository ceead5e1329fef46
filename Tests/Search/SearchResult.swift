import Checkers
import ScheduleSearch
import Simulator

/// Describes which schedules a search has covered, and checks that they are enough for a verdict.
struct SearchResult {
  let coverage: SearchCoverage
  let bounds: SearchBounds
  let servers: Int
  /// Whether the search started from the state of a scenario, not from an empty cluster.
  let hasScenario: Bool

  /// The progress line.
  var progress: String { "\(states), \(faults(currentFaultCount))" }

  /// The description of a search that found a violation.
  var findingSummary: String { "Found a violation within \(states). \(limits)" }

  /// The description of a search that found no violation.
  var coverageSummary: String {
    let complete = coverage.faults.map { "every schedule with \($0 == 0 ? "" : "at most ")\(faults($0))" }
    return "Covered \(complete ?? "only some schedules") (\(states)).\(cutOffNote) \(limits)"
  }

  /// A sentence about the limit that ended the search early, if one did.
  private var cutOffNote: String {
    guard let cutOff = coverage.cutOff else { return "" }
    let limit =
      switch cutOff {
      case .states: "states"
      case .memory: "memory"
      case .messages: "messages in flight"
      }
    return " Cut off by the limit on \(limit) among the schedules with \(faults(currentFaultCount))."
  }

  /// Throws if a search that found no violation proves nothing.
  func requireConclusive(expectsCommit: Bool) throws {
    try require(
      !coverage.hasContradiction, .progress(.determinism),
      "A schedule violated Raft's safety during the search. Expected the same when it was replayed, but it passed.")
    try require(
      coverage.cutOff != .messages, .progress(.cost),
      "Expected at most \(SearchBounds.maxMessages) messages in flight, but the servers keep multiplying them.")
    try require(
      coverage.faults != nil, .progress(.coverage),
      "Expected the search to cover all schedules without faults, but it reached its limit first.",
      advice:
        "Raise the limit with --states. If that does not help, check whether the servers exchange messages forever.")
    try require(coverage.hasLeader, .progress(.coverage), "Expected some schedule to elect a leader, but none did.")
    try require(
      coverage.hasCommit || !expectsCommit, .progress(.coverage),
      "Expected some schedule to commit an entry, but none did.")
  }

  /// The number of faults in the schedules that are being explored. All those with up to `coverage.faults` are done.
  private var currentFaultCount: Int { coverage.faults.map { $0 + 1 } ?? 0 }

  private var states: String { "\(withSeparators(coverage.states)) state\(coverage.states == 1 ? "" : "s")" }

  private var limits: String {
    let requests = bounds.requests.map { request in
      switch request {
      case .proposal: "a proposal"
      case .snapshot: "a snapshot"
      case .change(let change): "a request to \(change)"
      case .transfer(let target): "a transfer\(target.map { " to \($0)" } ?? "")"
      default: "\(request)"
      }
    }
    let parts = [
      "\(servers) servers\(hasScenario ? " starting from a scenario" : "")",
      "\(bounds.elections.map { count($0, "election timeout") } ?? "elections") up to term \(bounds.term)",
      bounds.timeouts == 0 ? "no other timeouts" : count(bounds.timeouts, "other timeout"),
    ]
    let rules =
      bounds.checksTransitions
      ? "" : " Only Election Safety, Leader Completeness and State Machine Safety were checked."
    return "Bounds: \((parts + requests).joined(separator: ", ")).\(rules)"
  }

  private func faults(_ number: Int) -> String {
    switch bounds.fault {
    case .loss: count(number, "loss", "losses")
    case .delay: count(number, "delay")
    case .duplicate: count(number, "duplicate")
    case .race: count(number, "race")
    case .crash: count(number, "crash", "crashes")
    }
  }

  private func count(_ number: Int, _ singular: String, _ plural: String? = nil) -> String {
    let plural = plural ?? singular + "s"
    return "\(number) \(number == 1 ? singular : plural)"
  }

  /// Formats a number with thousands separators.
  private func withSeparators(_ number: Int) -> String {
    guard number >= 1000 else { return "\(number)" }
    let lastThreeDigits = String(number).suffix(3)
    return "\(withSeparators(number / 1000)),\(lastThreeDigits)"
  }
}
