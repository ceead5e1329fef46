import LabSuite
import LogReplication
import Membership
import Vocabulary

// Setup steps that run through a hole, and check that they reach the state that later failure messages describe.

/// Returns the history of `log`. `first` is the configuration in effect before the log's first entry.
func checkedHistory(_ first: Configuration, _ log: Log) -> ConfigurationHistory {
  let history = ConfigurationHistory(first, log)
  var latest = (index: Index.zero, configuration: first)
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
  /// Begins `change`, whose new servers are `new`.
  mutating func begin(_ change: MembershipChange, adding new: ServerSet, _ history: ConfigurationHistory, _ log: Log) {
    begin(change, history, log)
    let story = "\(leader), the leader of \(history.current), was asked to \(change)"
    checkSetup(
      catchUp?.learners == new,
      """
      \(story). Expected `catchUp` to have the learners \(new) after `begin`, but it \
      \(catchUp.map { "has \($0.learners)" } ?? "is nil").
      """)
    checkSetup(isAwaited, "\(story). Expected `isAwaited` to be true after `begin`, but it is false.")
  }
}
