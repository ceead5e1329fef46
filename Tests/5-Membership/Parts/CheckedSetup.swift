import LabSuite
import LogReplication
import Membership
import Vocabulary

// Setup steps that call the student's code. Each checks that it has reached the state that the test's later failure
// messages describe.

/// Returns the history of the configurations in `log`. `initial` is the one in effect before the log's first entry.
func checkedHistory(_ initial: Configuration, _ log: Log) -> ConfigurationHistory {
  let history = ConfigurationHistory(initial, log)
  var latest = (index: Index.zero, configuration: initial)
  for (index, entry) in zip(log.base.index.next..., log.entries) {
    if case .configuration(let configuration) = entry.content { latest = (index, configuration) }
  }
  checkSetup(
    history.current == latest.configuration && history.index == latest.index,
    """
    Expected `ConfigurationHistory.update` to find the log's latest configuration, \(latest.configuration) at index \
    \(latest.index), but the current one is \(history.current) at index \(history.index).
    """)
  return history
}

extension Leadership {
  /// Calls the lesson's `begin`, and checks that it starts a catch-up for `newServers` and sets `isAwaited`, which
  /// records that an administrator is waiting for the outcome.
  mutating func begin(
    _ change: MembershipChange, adding newServers: ServerSet, _ history: ConfigurationHistory, _ log: Log
  ) {
    begin(change, history, log)
    let context = "\(leader), the leader of \(history.current), was asked to \(change)"
    checkSetup(
      catchUp?.learners == newServers,
      """
      \(context). Expected `catchUp` to have the learners \(newServers) after `begin`, but it \
      \(catchUp.map { "has \($0.learners)" } ?? "is nil").
      """)
    checkSetup(isAwaited, "\(context). Expected `isAwaited` to be true after `begin`, but it is false.")
  }
}
