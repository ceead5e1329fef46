import Simulator
import Vocabulary

/// Checks each server's current configuration, the sequence of configurations, and who may start an election (§6;
/// thesis, chapter 4).
extension LogRules {
  /// Returns the configuration that a server should be using, and its index in the log.
  private func configuration(of id: ServerID, base: LogPosition) -> (configuration: Configuration, index: Index) {
    let log = logs[id.number - 1]
    for offset in log.indices.reversed() where offset >= base.index.intValue {
      if case .configuration(let configuration) = log[offset].content {
        return (configuration, Index(UInt64(offset + 1)))
      }
    }
    guard base == .origin else { return (configuration(at: base.index), .zero) }
    return (wipedServers.contains(id) || !configuration.voters.contains(id) ? .none : configuration, .zero)
  }

  /// Rule 11: a server uses the latest configuration in its log.
  func checkConfiguration(of step: Step, _ change: LogChange) throws(Violation) {
    guard let after = step.after, let actual = after.configuration else { return }
    let (configuration, index) = configuration(of: step.server, base: after.base)
    var explanation: String {
      """
      Expected \(step.server) to use \(configuration), \
      \(index == .zero ? "its initial or snapshot configuration" : "the configuration at log index \(index)"), but it \
      uses \(actual).
      """
    }
    // Only the voters determine a quorum.
    try require(actual == .none || actual.groups == configuration.groups, .safety(.latestConfiguration), explanation)
    try require(actual == configuration, .progress(.latestConfiguration), explanation)
    if case .reset = step.event { return }
    // One message can depose a leader and give it the next leader's configurations.
    if case .message(let message, _) = step.event, message.isFromLeader, !after.isLeader { return }
    if step.before?.isLeader == true || after.isLeader, step.event != .boot { try checkSuccession(change, in: step) }
  }

  /// Rule 12: a leader appends configurations in the order C_old, C_old,new, C_new, one change at a time.
  private func checkSuccession(_ change: LogChange, in step: Step) throws(Violation) {
    guard let after = step.after, let before = step.before?.configuration else { return }
    var previous = before
    var previousIndex = indexOfConfiguration(in: change, of: step.server)
    for (offset, entry) in zip(change.kept..., change.added) {
      guard case .configuration(let configuration) = entry.content else { continue }
      let index = Index(UInt64(offset + 1))
      if previousIndex == .zero, after.base == .origin, configuration == before {
        previousIndex = index
        continue
      }
      try checkChange(from: previous, at: previousIndex, to: configuration, at: index, in: step, after)
      previous = configuration
      previousIndex = index
    }
  }

  /// Checks one new configuration. It is harmless if it leaves the quorums as they are, whenever it is appended.
  private func checkChange(
    from previous: Configuration, at previousIndex: Index, to next: Configuration, at index: Index, in step: Step,
    _ leader: ServerView
  ) throws(Violation) {
    let id = step.server
    let change = "\(id) appended configuration \(next) at index \(index)"
    let overlap = "\(change) while the configuration at index \(previousIndex) was still uncommitted."
    let tooEarly = "\(change) before committing an entry from its own term, \(leader.term)."
    let disorder = "Expected configurations in the order C_old, C_old,new, C_new, but \(change) after \(previous)."
    let isReady = logs[id.number - 1].holds(LogPosition(term: leader.term, index: leader.commitIndex))
    if next.groups != previous.groups {
      let committed = configuration(of: id, at: leader.commitIndex, base: leader.base)
      try require(
        previousIndex <= leader.commitIndex || previous.groups == committed.groups, .safety(.oneChange), overlap)
      try require(isReady || previous.isJoint || next.isJoint, .safety(.oneChange), tooEarly)
      try require(previous.isFollowed(by: next) || previous.sharesQuorums(with: next), .safety(.succession), disorder)
    }
    try conventions.require(previousIndex <= leader.commitIndex, .convention(.oneChange), overlap)
    try conventions.require(isReady, .convention(.oneChange), tooEarly)
    try conventions.require(previous.isFollowed(by: next), .convention(.succession), disorder)
  }

  private func indexOfConfiguration(in change: LogChange, of id: ServerID) -> Index {
    let log = logs[id.number - 1].prefix(change.kept)
    let offset = log.lastIndex { if case .configuration = $0.content { true } else { false } }
    return Index(UInt64((offset ?? -1) + 1))
  }

  /// Rule 13: a server starts an election only if it is a voter in a configuration that may still be in effect. A
  /// leader steps down voluntarily if and only if a configuration that excludes it is committed.
  func checkCampaign(_ step: Step) throws(Violation) {
    guard let before = step.before, let after = step.after, let current = after.configuration else { return }
    let id = step.server
    if after.term > before.term, after.vote == id {
      var possible = [configuration(of: id, at: after.commitIndex, base: after.base)]
      for entry in logs[id.number - 1].dropFirst(after.commitIndex.intValue) {
        if case .configuration(let configuration) = entry.content { possible.append(configuration) }
      }
      try conventions.require(
        possible.contains { $0.voters.contains(id) }, .convention(.candidacy),
        """
        \(id) started an election, but it is not a voter in \(current) or in any other configuration that may still be \
        in effect.
        """)
    }
    let (_, index) = configuration(of: id, base: after.base)
    let isRemoved = !current.voters.contains(id) && !current.isJoint && index <= after.commitIndex
    try conventions.require(
      !after.isLeader || !isRemoved, .convention(.removedLeader),
      """
      Configuration \(current) is committed, and \(id) is not a voter in it. Expected \(id) to step down, but it is \
      still the leader.
      """)
    guard step.isVoluntaryStepDown, !step.isQuorumLoss else { return }
    if case .reset = step.event { return }
    try conventions.requireIfStrict(
      current.isJoint || !current.voters.contains(id), .roles,
      """
      \(id) is a voter in \(current). Expected it to remain the leader of term \(before.term), but it stepped down.
      """)
    guard current.isJoint || !current.voters.contains(id) else { return }
    // Another design may implement CheckQuorum with any timer.
    if case .timer = step.event, conventions != .all { return }
    try conventions.require(
      isRemoved && after.term == before.term && after.role == .follower(of: nil), .convention(.removedLeader),
      isRemoved
        ? """
        \(id) was removed. Expected it to become a follower without a leader in term \(before.term), but it is \
        \(after.role) in term \(after.term).
        """
        : """
        \(id) stepped down before a final configuration that excludes it was committed, so the change may never \
        complete. Its current configuration is \(current).
        """)
  }

  private func configuration(of id: ServerID, at index: Index, base: LogPosition) -> Configuration {
    for entry in logs[id.number - 1].prefix(index.intValue).reversed() {
      if case .configuration(let configuration) = entry.content { return configuration }
    }
    return base != .origin || configuration.voters.contains(id) && !wipedServers.contains(id) ? configuration : .none
  }

  /// Forgets a server's log after its disk was wiped.
  mutating func forget(_ id: ServerID) {
    wipedServers.insert(id)
    logs[id.number - 1] = []
    acknowledged[id.number - 1] = .zero
    unknown.insert(id)
  }
}

extension Configuration {
  /// Returns whether both configurations require a majority of the same group, so that their quorums overlap.
  fileprivate func sharesQuorums(with other: Configuration) -> Bool { groups.contains { other.groups.contains($0) } }

  /// Returns whether a leader may append `next` after this configuration.
  fileprivate func isFollowed(by next: Configuration) -> Bool {
    if isJoint { return next.groups == groups.suffix(1) }
    if next.isJoint { return next.groups.first == groups.first && next.groups.count == 2 }
    // Learners do not affect quorums, so any number of them can change in one step.
    if next.voters == voters { return next.learners != learners }
    return next.voters.symmetricDifference(voters).count == 1
  }
}
