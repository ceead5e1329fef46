import Vocabulary

extension Raft {
  /// Each follower has its own counter, as it would with one connection per follower.
  func counter(_ peer: ServerID) -> UInt64 { counters[alt("oneCounter") ? id : peer] ?? 1 }
  mutating func number(_ peer: ServerID) -> RequestNumber {
    defer { counters[alt("oneCounter") ? id : peer] = counter(peer) + 1 }
    return RequestNumber(counter(peer))
  }

  mutating func adopt(_ peer: ServerID) {
    peers[peer] = Peer(next: lastIndex.next, born: counter(peer), rewound: counter(peer), matchedAt: counter(peer))
    if let old = oldMatches[peer] { peers[peer].required.match = min(old, lastIndex) }
    if let old = oldUploads[peer] {
      peers[peer].required.upload = Upload(snapshot: old.snapshot, offset: old.offset)
      peers[peer].required.next = old.snapshot.last.index
    }
    peerIDs.insert(peer)
  }
  mutating func drop(_ peer: ServerID) {
    peers[peer] = nil
    peerIDs.remove(peer)
  }

  mutating func syncPeers() {
    var wanted = configuration(at: commit).members.union(staging?.fresh ?? [])
    for conf in confs where conf.index > commit { wanted.formUnion(conf.value.members) }
    for peer in wanted.subtracting(peerIDs) where peer != id { adopt(peer) }
    guard level >= 5, !alt("keepsRemoved") else { return }
    if alt("dropsRemovedAtOnce") { for peer in peerIDs.subtracting(wanted) { drop(peer) } }
    for peer in peerIDs {
      peers[peer].required.retire =
        wanted.contains(peer) ? nil : peers[peer].required.retire ?? settings.membership.timeoutHeartbeats
    }
  }

  mutating func ping(_ peer: ServerID) {
    let p = peers[peer].required
    // The textbook leader's heartbeat is a repetition of its last request, which `pump` sends.
    if isTextbook, p.next > base.index, p.next <= lastIndex { return peers[peer].required.inflight = [] }
    if alt("sendsEmptySnapshot"), snapshot == nil {
      let metadata = SnapshotMetadata(last: .origin, configuration: configuration)
      send(.installSnapshot(.init(term: term, snapshot: metadata, offset: 0, data: [], isLast: true)), peer)
    }
    var previous = position(max(p.next.advanced(by: -1), base.index))
    if alt("originHeartbeat"), p.upload != nil { previous = .origin }
    send(.appendEntries(.init(term: term, number: number(peer), previous: previous, commitIndex: commit)), peer)
  }

  mutating func beat() {
    arm(.heartbeat, settings.election.heartbeatInterval)
    holdCompaction = max(0, holdCompaction - 1)
    if let fresh = staging?.fresh {
      staging.required.beats += 1
      for peer in fresh { peers[peer].required.idle += 1 }
      let stalled = fresh.filter {
        peers[$0].required.idle >= settings.membership.timeoutHeartbeats
          && peers[$0].required.match < staging.required.goal
      }
      if !stalled.isEmpty { abort(ServerSet(stalled)) }
    }
    for peer in peerIDs {
      if let left = peers[peer].required.retire {
        if left <= 0 {
          drop(peer)
          continue
        }
        peers[peer].required.retire = left - 1
      }
      peers[peer].required.awaitsHeartbeat = false
      ping(peer)
      guard var upload = peers[peer].required.upload else { continue }
      upload.wait -= 1
      if upload.wait <= 0, !alt("noBackoff") { upload.backoff = min(upload.backoff * 2, 32) }
      peers[peer].required.upload = upload
      if upload.wait <= 0 { sendChunk(peer) }
    }
  }

  mutating func sendChunk(_ peer: ServerID) {
    var upload = peers[peer].required.upload.required
    let data = upload.snapshot.data, number = alt("unnumberedChunks") ? RequestNumber(0) : number(peer)
    let size = alt("oneChunk") ? data.count : max(1, settings.snapshots.chunkSize)
    let end = upload.offset + min(data.count - upload.offset, size)
    upload.wait = upload.backoff
    peers[peer].required.upload = upload
    let chunk = InstallSnapshot(
      term: term, number: number, snapshot: upload.snapshot.metadata, offset: upload.offset,
      data: Array(data[upload.offset..<end]), isLast: end == data.count)
    send(.installSnapshot(chunk), peer)
  }

  func batch(from index: Index) -> [Entry] {
    if alt("noBatchLimit") { return Array(entries[slot(index)...]) }
    if alt("oneEntryPerRequest") { return [entries[slot(index)]] }
    let limit = settings.replication.batch
    var batch: [Entry] = [], bytes = 0
    for entry in entries[slot(index)...] {
      bytes += entry.size
      if !batch.isEmpty, batch.count >= limit.entries || bytes > limit.bytes { break }
      batch.append(entry)
    }
    return batch
  }

  mutating func pump(_ peer: ServerID) {
    var p = peers[peer].required
    if p.awaitsHeartbeat { return }
    if p.next <= base.index {
      guard p.upload == nil else { return }
      if alt("oneUploadAtATime"), peers.values.contains(where: { $0.upload != nil }) { return }
      peers[peer].required.upload = Upload(snapshot: relayed ?? snapshot.required, number: counter(peer))
      return sendChunk(peer)
    }
    p.upload = nil
    if isTextbook { p.probing = true }
    let window = p.probing || alt("noPipeline") ? 1 : alt("noWindow") ? .max : max(1, settings.replication.window)
    while p.next <= lastIndex, p.inflight.count < window {
      if alt("resendsEntries"), !p.probing, p.match > base.index,
        batch(from: p.match.next).count == p.match.distance(to: lastIndex)
      {
        p.next = p.match.next
      }
      let request = AppendEntries(
        term: term, number: number(peer), previous: position(p.next.advanced(by: -1)), entries: batch(from: p.next),
        commitIndex: commit)
      send(.appendEntries(request), peer)
      p.inflight.append(request.lastIndex)
      if !p.probing { p.next = request.lastIndex.next }
    }
    peers[peer] = p
  }

  mutating func matched(_ peer: ServerID, _ index: Index) {
    guard index <= lastIndex else { return }
    var p = peers[peer].required
    if index > p.match { (p.match, p.matchedAt, p.idle) = (index, counter(peer), 0) }
    if isTextbook, index < p.next { return peers[peer] = p }
    if p.probing, index.next >= p.next { (p.probing, p.inflight) = (false, []) }
    p.next = max(p.next, index.next)
    p.inflight.removeAll { $0 <= index }
    peers[peer] = p
  }

  mutating func handle(_ reply: AppendEntries.Reply, _ peer: ServerID) {
    guard var p = peers[peer], p.born == 1 || reply.number.number >= p.born || level < 5 else { return }
    switch reply.outcome {
    case .refused: return
    case .matched(let index):
      matched(
        peer, alt("remembersRequests") ? requestEnds[[UInt64(peer.number), reply.number.number]] ?? .zero : index)
    case .conflict(let at, let hint):
      if bug("lateConflictAcksAll"), at.index <= p.match, !has(hint) { peers[peer].required.match = lastIndex.next }
      guard reply.number.number >= p.rewound, at.index <= lastIndex, at.index > .zero, p.upload == nil else { break }
      if at.index <= p.match {
        guard level >= 5, reply.number.number >= p.matchedAt, !alt("matchNeverDrops") else { break }
        (p.match, p.born) = (.zero, counter(peer))
      }
      var guess = min(floor(hint), at.index.advanced(by: -1))
      if alt("ignoresHint") { guess = at.index.advanced(by: -1) }
      if alt("snapshotOnConflict"), snapshot != nil { guess = .zero }
      if bug("hintIsMatch") { p.match = max(p.match, guess) }
      if alt("hintProvesMatch"), has(hint) { p.match = max(p.match, hint.index) }
      guess = max(guess, p.match)
      (p.next, p.probing, p.inflight, p.rewound) = (guess.next, true, [], counter(peer))
      peers[peer] = p
    }
    replied(peer)
  }

  mutating func handle(_ reply: InstallSnapshot.Reply, _ peer: ServerID) {
    guard let p = peers[peer], p.born == 1 || reply.number.number >= p.born else { return }
    switch reply.outcome {
    case .refused: return
    case .installed(let index):
      if let upload = p.upload, index >= upload.snapshot.last.index {
        peers[peer].required.upload = nil
        peers[peer].required.awaitsHeartbeat = alt("entriesWaitAfterSnapshot")
        peers[peer].required.rewound = counter(peer)
      }
      matched(peer, bug("installedMeansAll") ? lastIndex : index)
    case .received(let end, let bytes):
      guard let upload = p.upload, upload.snapshot.last == end,
        reply.number.number >= upload.number || alt("unnumberedChunks"),
        bytes != upload.offset, (0...upload.snapshot.data.count).contains(bytes)
      else { break }
      if bytes > upload.offset { peers[peer].required.idle = 0 }
      peers[peer].required.upload = Upload(snapshot: upload.snapshot, offset: bytes, number: counter(peer))
      sendChunk(peer)
    }
    if !alt("neverPostpones") { holdCompaction = 10 }
    if !alt("ownQuorumCheck") { replied(peer) }
  }

  mutating func replied(_ peer: ServerID) {
    if alt("noSoleServer") { advanceCommit() }
    if level >= 7 { active.insert(peer) }
    if alt("oneCatchUpRound") { peers[peer].required.idle = 0 }
    if peer == target, !sentTimeoutNow { handOver(to: peer) }
  }

  mutating func handOver(to heir: ServerID) {
    guard peers[heir].required.match == lastIndex else { return }
    send(.timeoutNow(.init(term: term)), heir)
    sentTimeoutNow = alt("simpleTransfer")
  }

  mutating func advanceCommit() {
    guard commit < lastIndex else { return }
    var groups = configuration.groups
    if bug("commitByNewOnly") { groups = [groups.last.required] }
    if bug("commitByCommittedConf") { groups = configuration(at: commit).groups }
    let index =
      groups.map { group -> Index in
        var counted = group
        if bug("removedLeaderCounts"), !configuration.voters.contains(id) { counted.insert(id) }
        if bug("learnersCommit") { counted.formUnion(configuration.learners) }
        let marks = counted.map { $0 == id ? lastIndex : peers[$0]?.match ?? .zero }.sorted(by: >)
        return marks[bug("evenMedian") ? (group.count - 1) / 2 : group.count / 2]
      }.min() ?? .zero
    guard index > commit, position(index).term == term || bug("figure8") || ledTerms.contains(position(index).term)
    else { return }
    commit(through: index)
    if alt("eagerCommit") { for peer in peerIDs where peers[peer].required.next > lastIndex { ping(peer) } }
  }

  var isSettled: Bool { position(commit).term == term }
  var isChanging: Bool { staging != nil || configuration.isJoint || configurationIndex > commit }

  mutating func lead() {
    repeat {
      if !alt("noSoleServer") { advanceCommit() }
    } while level >= 5 && stepChange()
    if level >= 5 { syncPeers() }
    for peer in peerIDs { pump(peer) }
    guard level >= 5, isSettled, !isChanging, !configuration.voters.contains(id) else { return }
    for peer in peerIDs { ping(peer) }
    if level >= 7, !alt("noSuccessor"), let heir = best(of: configuration.voters) {
      send(.timeoutNow(.init(term: term)), heir)
    }
    stepDown()
  }

  mutating func propose(_ command: [UInt8]) -> Proposal {
    guard isLeader else { return .refused(leader: role.followed) }
    let entry = Entry(term: term, .command(command))
    if let target { return .postponed(.leadershipTransfer(to: target)) }
    if level >= 7, commit < lastIndex, !alt("noUncommittedLimit"),
      entries[(slot(commit) + 1)...].reduce(entry.size, { $0 + $1.size }) > settings.availability.uncommittedBytes
    {
      return .postponed(.tooMuchUncommitted)
    }
    if bug("debounces") {
      arm(.heartbeat, .milliseconds(15))
      for peer in peerIDs { peers[peer].required.awaitsHeartbeat = true }
    }
    append(entry)
    return .accepted(at: last)
  }
}
