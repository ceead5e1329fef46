import LogReplication
import Vocabulary

/// The next step of a membership change: what a leader does when the step before it is complete (§6).
public enum ChangeStep: Hashable, Sendable {
  /// The leader appends this configuration.
  case append(Configuration)
  /// The leader announces the outcome to the administrator, and the change is over.
  case announce(ChangeOutcome)
  /// The leader steps down: C_new is committed, and does not include it.
  case stepDown
}

extension ConfigurationHistory {
  /// The next step of the leader of `term` that follows from the log alone, or nil if there is none, or not yet. So any
  /// leader completes the change that an earlier one began.
  ///
  /// A step is due when the configuration in force is committed, together with an entry of the leader's own term.
  /// The latter excludes a configuration that this log lacks: an earlier leader may have appended one to its own log,
  /// and could still be elected by it (the bug of 2015, in `Notes/5-membership.md`).
  public func nextStep(of leader: ServerID, in term: Term, _ log: Log) -> ChangeStep? {
    // hole 5.5: return nil
    guard isCommitted(log), log.hasCommitted(in: term) else { return nil }
    if current.isJoint, let new = current.groups.last {
      return .append(Configuration(voters: new, learners: current.learners))
    }
    return current.voters.contains(leader) ? nil : .stepDown
    // end of hole 5.5
  }

  /// Whether the configuration in force is committed.
  public func isCommitted(_ log: Log) -> Bool { index <= log.commitIndex }
}

extension Log {
  /// Whether an entry of this term is committed.
  public func hasCommitted(in term: Term) -> Bool { self.term(at: commitIndex) == term }
}
