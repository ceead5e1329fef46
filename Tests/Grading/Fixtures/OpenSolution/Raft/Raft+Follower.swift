import Vocabulary

extension Raft {
  mutating func follow(_ leader: ServerID, _ leaderTerm: Term, restartsTimer: Bool = true) -> Bool {
    guard leaderTerm == term, !isLeader else { return false }
    if bug("followClearsVote") { vote = nil }
    if alt("voteForLeader"), vote == nil { vote = leader }
    if alt("loserVotesForLeader") { vote = leader }
    if alt("loserClearsVote"), vote == id { vote = nil }
    switch role {
    case .candidate where alt("staysCandidate"): break
    default: role = .follower(of: leader)
    }
    (preGrants, contested, followedThisTerm) = (nil, false, level >= 7)
    if restartsTimer { armElection() }
    if level >= 5 {
      if !(heard && bug("stickinessNotRenewed")) { arm(Self.stickiness, settings.election.minimumTimeout) }
      heard = true
      if bug("learnerNotSticky"), !configuration.voters.contains(id) { heard = false }
      if bug("stickyOnlyForKnownVoter"), !configuration.voters.contains(leader) { heard = false }
    }
    return true
  }

  mutating func store(_ request: AppendEntries) -> AppendEntries.Reply.Outcome {
    if level == 1 { return .matched(through: .zero) }
    let previous = request.previous
    if previous.index >= base.index, !has(previous) {
      var hint =
        alt("plainHint") ? min(lastIndex, max(previous.index, base.index.next).advanced(by: -1)) : floor(previous)
      if alt("hintSkipsTerm"), previous.index <= lastIndex {
        hint = previous.index
        while hint > commit, position(hint).term == position(previous.index).term { hint = hint.advanced(by: -1) }
      }
      if alt("truncateOnConflict"), previous.index <= lastIndex, previous.index > commit {
        truncate(from: previous.index)
        hint = min(hint, lastIndex)
      }
      return .conflict(at: previous, hint: position(hint))
    }
    if bug("refusesBelowBase"), previous.index < base.index { return .refused }
    if bug("acksBelowBase"), previous.index < base.index { return .matched(through: request.lastIndex) }
    if bug("storesOneEntry"), request.entries.count > 1 {
      _ = store(AppendEntries(term: term, previous: previous, entries: [request.entries[0]], commitIndex: .zero))
      return .matched(through: request.lastIndex)
    }
    var index = previous.index
    for entry in request.entries {
      index = index.next
      if index <= base.index { continue }
      if index <= lastIndex {
        if position(index).term == entry.term { continue }
        truncate(from: index)
      }
      append(entry)
    }
    if bug("truncateAlways"), !request.entries.isEmpty, index >= commit, index < lastIndex {
      truncate(from: index.next)
    }
    commit(through: min(request.commitIndex, bug("commitPastRequest") ? lastIndex : index))
    if let download, download.metadata.last.index <= commit { self.download = nil }
    if bug("belowBaseAcksAll"), previous.index < base.index { return .matched(through: lastIndex) }
    if bug("acksWholeLog") { index = lastIndex }
    if alt("ackCommit") { index = max(index, commit) }
    return .matched(through: index)
  }

  mutating func store(_ request: InstallSnapshot) -> InstallSnapshot.Reply.Outcome {
    if alt("assertsOneChunk") { precondition(request.offset == 0 && request.isLast, "no server sends chunks") }
    let end = request.snapshot.last
    let skipsCheck = bug("emptySnapshotIsNew") && request.offset == 0 && request.data.isEmpty
    if end.index <= commit, !skipsCheck { return .installed(through: end.index) }
    if alt("snapshotShortcut"), has(end) {
      commit(through: end.index)
      return .installed(through: end.index)
    }
    if alt("keepsPartialSnapshot"), download?.term != term { download = nil }
    if download?.metadata != request.snapshot, !(bug("chunkByOffsetOnly") && download != nil && request.offset > 0) {
      guard request.offset == 0 else { return .received(last: end, bytes: 0) }
      download = Download(
        metadata: request.snapshot, term: term, discardsLog: bug("suffixDecidedAtFirstChunk") && !has(end))
    }
    guard request.offset == download.required.data.count else {
      return .received(last: end, bytes: download.required.data.count)
    }
    download.required.data += request.data
    guard request.isLast else { return .received(last: end, bytes: download.required.data.count) }
    // As in most 6.5840 solutions: always load the snapshot, and keep a matching suffix.
    let keeps =
      bug("suffixByIndex") ? end.index <= lastIndex : has(end) && !bug("dropSuffix") && !download.required.discardsLog
    let isSecond = bug("secondInstallDropsSuffix") && installTerm == term
    if bug("secondInstallDropsSuffix") { installTerm = term }
    entries = keeps && !isSecond ? Array(entries[(slot(end.index) + 1)...]) : []
    confs.removeAll { $0.index <= end.index || !(keeps || bug("installKeepsConfs")) }
    snapshot = Snapshot(request.snapshot, data: download.required.data)
    if bug("relaysWrongTerm") {
      let wrong = LogPosition(term: Term(end.term.number + 100), index: end.index)
      relayed = Snapshot(.init(last: wrong, configuration: baseConfiguration), data: download.required.data)
    }
    (download, commit, sinceSnapshot) = (nil, end.index, 0)
    out.append(.restore(snapshot.required))
    return .installed(through: end.index)
  }

  mutating func compact(_ index: Index, _ data: [UInt8]) -> Compaction {
    if index <= base.index { return alt("outdatedIsDone") ? .done(through: base) : .outdated(by: base) }
    if index > (alt("trustsHost") ? lastIndex : commit) { return .beyondCommitted(commit) }
    if data.count > Compaction.maxSnapshotSize { return .tooLarge }
    if holdCompaction > 0, entries.reduce(0, { $0 + $1.size }) < settings.snapshots.maxLogSize { return .postponed }
    let metadata = SnapshotMetadata(
      last: position(index), configuration: bug("snapshotLatestConf") ? configuration : configuration(at: index))
    entries.removeFirst(slot(index) + 1)
    confs.removeAll { $0.index <= index }
    snapshot = Snapshot(metadata, data: data)
    relayed = nil
    return .done(through: base)
  }
}
