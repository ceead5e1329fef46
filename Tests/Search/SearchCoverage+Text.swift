import Checkers
import ScheduleSearch
import Simulator

extension SearchCoverage {
  /// The progress line.
  var progress: String { "\(grouped(states)) states, \(count(current, "fault"))" }

  /// The number of faults in the schedules that are being explored.
  private var current: Int { faults.map { $0 + 1 } ?? 0 }

  /// Describes a search that found a violation.
  func finding(within bounds: SearchBounds, servers: Int) -> String {
    "Found a violation within \(grouped(states)) states. \(bounds.text(servers: servers))"
  }

  /// States exactly what a search without a finding has covered.
  func description(of bounds: SearchBounds, servers: Int) -> String {
    let covered = faults.map { "Covered every schedule with \($0 == 0 ? "" : "at most ")\(bounds.fault.counted($0))" }
    let limit =
      states < bounds.maxStates
      ? "its limit of \(grouped(bounds.maxReactions)) distinct server events" : "its state limit"
    let cut = isCutOff ? " Cut off at \(limit) among the schedules with \(bounds.fault.counted(current))." : ""
    return
      "\(covered ?? "Covered only some schedules") (\(grouped(states)) states).\(cut) \(bounds.text(servers: servers))"
  }

  /// Throws if the search was vacuous.
  func requireProgress(commits: Bool) throws {
    try require(hasLeader, .coverage, "Expected some schedule to elect a leader, but none did.")
    try require(hasCommit || !commits, .coverage, "Expected some schedule to commit an entry, but none did.")
    try require(
      faults != nil, .coverage,
      "Expected the search to cover all schedules without faults, but it reached its limit first.",
      advice:
        "Raise the limit with --states. If that does not help, check whether the servers exchange messages forever.")
  }
}

extension SearchBounds {
  fileprivate func text(servers: Int) -> String {
    let requests = requests.map { request in
      switch request {
      case .proposal: "a proposal"
      case .snapshot: "a snapshot"
      case .change(let change): "a request to \(change)"
      case .transfer(let target): "a transfer\(target.map { " to \($0)" } ?? "")"
      default: "\(request)"
      }
    }
    let campaigns = elections.map { count($0, "election timeout") } ?? "elections"
    let parts =
      [
        "\(servers) servers", "\(campaigns) up to term \(term)",
        timeouts == 0 ? "no other timeouts" : count(timeouts, "other timeout"),
      ] + requests
    let rules =
      checksReactions ? "" : " Only Election Safety, Leader Completeness and State Machine Safety were checked."
    return "Bounds: \(parts.joined(separator: ", ")).\(rules)"
  }
}

extension SearchBounds.Fault {
  fileprivate func counted(_ number: Int) -> String {
    switch self {
    case .loss: count(number, "loss", "losses")
    case .delay: count(number, "delay")
    case .duplicate: count(number, "duplicate")
    case .race: count(number, "race")
    case .crash: count(number, "crash", "crashes")
    }
  }
}

private func count(_ number: Int, _ one: String, _ many: String? = nil) -> String {
  "\(number) \(number == 1 ? one : many ?? one + "s")"
}

/// Formats a number with thousands separators.
private func grouped(_ number: Int) -> String {
  number < 1000 ? "\(number)" : "\(grouped(number / 1000)),\(String(1000 + number % 1000).dropFirst())"
}
