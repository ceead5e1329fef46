import Checkers
import Simulator
import Vocabulary

/// Performs the events that only the servers of later lessons support, such as proposals.
package struct RequestHandlers<Server: RaftServer>: Sendable {
  /// Performs an event, and returns the step and the server's reply. Returns nil if the server is down.
  package typealias Handler = @Sendable (inout Simulation<Server>, Step.Event, ServerID) -> (Step, Step.Reply?)?

  private var propose: Handler?
  private var compact: Handler?
  private var change: Handler?
  private var transfer: Handler?

  /// Creates handlers for a server that supports none of these events.
  package init() {}

  /// Returns the handler of an event, or nil if it needs none or the server does not support it.
  package func handler(for event: Step.Event) -> Handler? {
    switch event {
    case .proposal: propose
    case .snapshot: compact
    case .change: change
    case .transfer: transfer
    default: nil
    }
  }
}

extension RequestHandlers where Server: ReplicatedLog {
  /// Handles proposals.
  package static var replicating: Self {
    var handlers = Self()
    handlers.propose = { simulation, event, id in
      guard case .proposal(let command) = event else { return nil }
      return simulation.propose(command, to: id).map { ($0.step, .proposal($0.answer)) }
    }
    return handlers
  }
}

extension RequestHandlers where Server: CompactedLog {
  /// Also handles `snapshot` events, by taking a new snapshot. The event's own index and data are ignored.
  package static var compacting: Self {
    var handlers = replicating
    handlers.compact = { simulation, _, id in simulation.compact(id).map { ($0, nil) } }
    return handlers
  }
}

extension RequestHandlers where Server: Reconfigurable {
  /// Also handles membership changes.
  package static var reconfiguring: Self {
    var handlers = compacting
    handlers.change = { simulation, event, id in
      guard case .change(let change) = event else { return nil }
      return simulation.change(change, at: id).map { ($0.step, .change($0.answer)) }
    }
    return handlers
  }
}

extension RequestHandlers where Server: LeadershipTransferring {
  /// Also handles leadership transfers.
  package static var transferring: Self {
    var handlers = reconfiguring
    handlers.transfer = { simulation, event, id in
      guard case .transfer(let target) = event else { return nil }
      return simulation.transferLeadership(to: target, at: id).map { ($0.step, .transfer($0.answer)) }
    }
    return handlers
  }
}
