// The ScheduleSearch module explores every schedule of a small cluster within given bounds. It is a bounded model
// checker whose model is the servers' own code. Notes/reference/testing.md explains the method, and
// Notes/guides/search.md its limits.
//
// `Explorer` enumerates the cluster's states, which are tuples of small integers. `Transitions` memoizes how each
// server reacts to each input, so the servers' code runs only once per transition. `ServerModel` runs that code, and
// replays the schedules that need checking through a `CheckedCluster`, which alone decides whether a rule is violated.
//
// Start with `ScheduleSearch` below, then read Explorer.swift.

import Checkers
import Schedules
import Simulator
import Vocabulary

/// A search that the caller advances in short slices, so that it can report progress and detect a server that hangs.
package struct ScheduleSearch<Server: RaftServer> {
  private let model: ServerModel<Server>
  private var explorer: Explorer

  /// The first violation that was found, and a schedule that causes it.
  package private(set) var finding: (violation: Violation, schedule: Schedule)?

  /// Prepares a search.
  ///
  /// - Parameters:
  ///   - start: a runner that has reached the initial state, with at most four servers. Messages in flight are lost.
  ///   - tracer: if set, it creates a runner in the initial state on which each schedule is executed before the search
  ///     tries it. This is slow, but leaves a trace of the schedule that makes a server trap.
  package init(
    within bounds: SearchBounds, from start: ScheduleRunner<Server>, requests: RequestHandlers<Server>,
    tracer: (() -> ScheduleRunner<Server>)? = nil
  ) {
    let model = ServerModel(start, requests: requests)
    self.model = model
    explorer = Explorer(
      bounds, servers: model.initialNodes, transitions: Transitions(bounds, computeTransition: model.computeTransition))
    explorer.willComputeTransition = tracer.map { tracer in { model.trace($0, on: tracer()) } }
  }

  /// What has been covered so far.
  package var coverage: SearchCoverage { explorer.coverage }

  /// Explores and checks some more states. Returns false when the search is over.
  package mutating func advance() -> Bool {
    let isUnfinished = explorer.advance()
    finding = model.check(explorer.takeUnchecked(), inputs: explorer.transitions.inputs.values)
    return isUnfinished && finding == nil
  }
}

/// What a search has explored.
package struct SearchCoverage: Equatable, Sendable {
  /// What can stop a search early.
  package enum Limit: Sendable {
    case states
    /// The tables of server states or of messages in flight grew too large.
    case memory
    /// More than `SearchBounds.maxMessages` were in flight.
    case messages
  }

  /// The number of distinct states of the cluster.
  package var states = 0
  /// All schedules with at most this many faults were explored. Nil if not even those without faults were.
  package var faults: Int?
  /// The limit that stopped the search before it reached the maximum number of faults, if any.
  package var cutOff: Limit?
  /// Whether any server was the leader.
  package var hasLeader = false
  /// Whether any server committed an entry that was not committed in the initial state.
  package var hasCommit = false
  /// Whether a schedule contradicted its history. If the checkers did not confirm that, the servers are not
  /// deterministic.
  package var hasContradiction = false
}
