import Holes
import LogReplication
import Vocabulary

/// An action that the leader takes to advance a membership change (§6).
public enum ChangeStep: Hashable, Sendable {
  /// Append this configuration to the log.
  case append(Configuration)
  /// Report the outcome to the administrator, which ends the change.
  case announce(ChangeOutcome)
  /// Step down, because C_new is committed and the leader is not one of its voters.
  case stepDown
}

extension ConfigurationHistory {
  /// Returns the next step for the leader of `term`, or nil if no step is due. Because the step depends only on the
  /// log, any leader can finish a change that an earlier leader started.
  ///
  /// No step is due until both the current configuration and an entry from `term` are committed. After that, a joint
  /// configuration is followed by C_new, which keeps the learners, and a leader that is not a voter in C_new steps
  /// down.
  ///
  /// The leader waits for an entry from `term` because an earlier leader may have appended a configuration that is
  /// missing from this log. Until an entry from `term` commits, the earlier leader could still be elected under its
  /// configuration (the 2015 bug in `Notes/5-membership.md`).
  public func nextStep(of leader: ServerID, in term: Term, _ log: Log) -> ChangeStep? {
    return hole("5.5", nil)
  }

  /// Returns whether the current configuration is committed.
  public func isCommitted(_ log: Log) -> Bool { index <= log.commitIndex }
}

extension Log {
  /// Returns whether the last committed entry is from `term`.
  public func hasCommitted(in term: Term) -> Bool { self.term(at: commitIndex) == term }
}
