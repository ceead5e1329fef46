import Simulator
import Vocabulary

/// The invariants of a protocol, with the history that is needed to check them.
///
/// `CheckedCluster` shows a rule set every event of one group of servers. `RaftRules` is the default. A rule set must
/// be a value, because copies of a cluster continue independently.
public protocol RuleSet: Sendable {
  /// Checks an event that one of the group's servers has just handled.
  mutating func check<Server>(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation)

  /// Checks the clients' calls. It is called after every event of a client, and may also be called at other times.
  mutating func checkCalls<Server>(in simulation: borrowing Simulation<Server>) throws(Violation)

  /// Sets the conventions to enforce. Until this is called, a rule set enforces all of them.
  mutating func enforce(_ conventions: Conventions)
}

extension RuleSet {
  /// By default, a rule set has no optional checks.
  public mutating func enforce(_ conventions: Conventions) {}

  /// By default, calls are not checked.
  public mutating func checkCalls<Server>(in simulation: borrowing Simulation<Server>) throws(Violation) {}
}

/// A rule set and the servers that it applies to.
public struct RuleGroup<Server: RaftServer>: Sendable {
  /// The servers whose events the rules check.
  public let servers: ServerSet
  /// The rules, if they are Raft's. A cluster then treats the servers as a Raft group.
  private(set) var raft: RaftRules?
  private var box: AnyRuleBox<Server>

  /// Creates a group.
  public init(_ rules: some RuleSet, for servers: ServerSet) {
    self.servers = servers
    box = RuleBox(rules)
  }

  /// Creates a Raft group.
  public init(_ rules: RaftRules, for servers: ServerSet) {
    self.servers = servers
    raft = rules
    box = RuleBox(rules)
  }

  mutating func check(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
    guard servers.contains(step.server) else { return }
    try uniqueBox().check(step, in: simulation)
  }

  mutating func checkCalls(in simulation: borrowing Simulation<Server>) throws(Violation) {
    try uniqueBox().checkCalls(in: simulation)
  }

  mutating func enforce(_ conventions: Conventions) { uniqueBox().enforce(conventions) }

  private mutating func uniqueBox() -> AnyRuleBox<Server> {
    if !isKnownUniquelyReferenced(&box) { box = box.copy() }
    return box
  }
}

// The playground is compiled as Embedded Swift, which has no existentials, so a class hierarchy erases the type of a
// rule set. A box is copied before it is mutated, which makes sharing it safe.

private class AnyRuleBox<Server: RaftServer>: @unchecked Sendable {
  func check(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {}
  func checkCalls(in simulation: borrowing Simulation<Server>) throws(Violation) {}
  func enforce(_ conventions: Conventions) {}
  func copy() -> AnyRuleBox { self }
}

private final class RuleBox<Server: RaftServer, Rules: RuleSet>: AnyRuleBox<Server>, @unchecked Sendable {
  private var rules: Rules

  init(_ rules: Rules) { self.rules = rules }

  override func check(_ step: Step, in simulation: borrowing Simulation<Server>) throws(Violation) {
    try rules.check(step, in: simulation)
  }

  override func checkCalls(in simulation: borrowing Simulation<Server>) throws(Violation) {
    try rules.checkCalls(in: simulation)
  }

  override func enforce(_ conventions: Conventions) { rules.enforce(conventions) }

  override func copy() -> AnyRuleBox<Server> { RuleBox(rules) }
}
