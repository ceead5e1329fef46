import Simulator
import Vocabulary

/// Checks that build on Raft's rules. Unlike a `RuleSet`, they see the history of the logs and the replies to requests.
package protocol Auditor: Sendable {
  /// Sets the conventions to enforce.
  mutating func enforce(_ conventions: Conventions)

  /// Checks a step that `logs` has already seen.
  mutating func check(_ step: Step, _ reply: Step.Reply?, logs: LogRules, in world: World) throws(Violation)
}

#if hasFeature(Embedded)
  /// Embedded Swift has no existentials, and the playground needs no auditor.
  package enum AnyAuditor: Auditor {
    package func enforce(_ conventions: Conventions) {}
    package func check(_ step: Step, _ reply: Step.Reply?, logs: LogRules, in world: World) throws(Violation) {}
  }
#else
  package typealias AnyAuditor = any Auditor
#endif

extension Step {
  /// A server's immediate reply to a request, which a `Step` does not contain.
  package enum Reply: Hashable {
    case proposal(Proposal)
    case change(ChangeAnswer)
    case transfer(TransferAnswer)
  }
}
