import Vocabulary

/// One model-written Raft for labs 1, 2, 4, 5 and 7. `level` turns off the features of later labs.
struct Raft: Hashable, Sendable {
  struct Conf: Hashable { var index: Index, value: Configuration }
  struct Upload: Hashable { var snapshot: Snapshot, offset = 0, wait = 3, backoff = 3, number: UInt64 = 0 }
  struct Download: Hashable { var metadata: SnapshotMetadata, data: [UInt8] = [], term: Term, discardsLog: Bool }
  struct Peer: Hashable {
    var match = Index.zero, next: Index
    var inflight: [Index] = []
    var probing = false, awaitsHeartbeat = false
    /// Replies below `born` are about an earlier life; conflicts below `rewound` are already handled.
    var born: UInt64, rewound: UInt64, matchedAt: UInt64
    var upload: Upload?
    var retire: Int?
    var idle = 0
  }
  struct Staging: Hashable { var voters: ServerSet, fresh: ServerSet, goal: Index, round = 1, beats = 0 }

  let level: Int, id: ServerID, settings: Settings, initial: Configuration
  var term: Term, vote: ServerID?, snapshot: Snapshot?, entries: [Entry]
  var role = Role.follower(of: nil)
  var commit = Index.zero
  var confs: [Conf] = []
  var heard = false
  var download: Download?
  var sinceSnapshot = 0
  var relayed: Snapshot?
  var installTerm: Term?
  var ledTerms: Set<Term> = []
  var preRound: UInt64 = 0, preGrants: ServerSet?, contested = false, followedThisTerm = false
  var preGranted: [ServerID: Term] = [:]
  // Leader state.
  var peers: [ServerID: Peer] = [:], peerIDs = ServerSet()
  var counters: [ServerID: UInt64] = [:]
  var oldMatches: [ServerID: Index] = [:], oldUploads: [ServerID: Upload] = [:]
  /// The last index of each request, by follower and request number.
  var requestEnds: [[UInt64]: Index] = [:]
  var holdCompaction = 0
  var staging: Staging?, owesOutcome = false
  var active = ServerSet(), wasActive = ServerSet(), target: ServerID?, sentTimeoutNow = false
  var out: [Effect] = []

  static let stickiness = Timer("stickiness"), quorumCheck = Timer("quorum check"), transfer = Timer("transfer")

  init(level: Int, _ id: ServerID, _ configuration: Configuration, _ settings: Settings, _ saved: PersistentState) {
    (self.level, self.id, self.settings, initial) = (level, id, settings, configuration)
    (term, vote, snapshot, entries) = (saved.term, saved.vote, saved.snapshot, saved.entries)
    if bug("bootForgetsVote") { vote = nil }
    commit = base.index
    if let snapshot { out.append(.restore(snapshot)) }
    for (offset, entry) in entries.enumerated() { note(entry, at: base.index.advanced(by: offset + 1)) }
    if quorum([id]), !alt("noSoleServer") { campaign() } else { armElection() }
  }

  // MARK: Log

  var base: LogPosition { snapshot?.last ?? .origin }
  var lastIndex: Index { base.index.advanced(by: entries.count) }
  var last: LogPosition { position(lastIndex) }
  func slot(_ index: Index) -> Int { base.index.distance(to: index) - 1 }
  func position(_ index: Index) -> LogPosition {
    index == base.index ? base : LogPosition(term: entries[slot(index)].term, index: index)
  }
  func has(_ p: LogPosition) -> Bool { p.index >= base.index && p.index <= lastIndex && position(p.index) == p }
  func floor(_ p: LogPosition) -> Index {
    var index = min(p.index, lastIndex)
    while index > base.index, position(index).term > p.term { index = index.advanced(by: -1) }
    return index
  }
  mutating func note(_ entry: Entry, at index: Index) {
    if level >= 5, case .configuration(let c) = entry.content { confs.append(Conf(index: index, value: c)) }
  }
  mutating func append(_ entry: Entry) {
    entries.append(entry)
    note(entry, at: lastIndex)
  }
  mutating func truncate(from index: Index) {
    entries.removeSubrange(slot(index)...)
    if !bug("noRollback") { confs.removeAll { $0.index >= index } }
  }
  mutating func commit(through index: Index) {
    guard commit < index else { return }
    while commit < index {
      commit = commit.next
      out.append(.apply(entries[slot(commit)], at: commit))
      if level >= 4 { sinceSnapshot += entries[slot(commit)].size }
    }
    let interval = alt("ownSnapshotInterval") ? 64 : settings.snapshots.interval
    let threshold = interval.map { alt("fixedThreshold") ? 64 : max($0, snapshot?.data.count ?? 0) }
    if level >= 4, sinceSnapshot >= threshold ?? .max || alt("snapshotEveryCommit"), !alt("requestsNoSnapshots") {
      sinceSnapshot = 0
      out.append(.takeSnapshot(through: commit))
    }
  }

  // MARK: Configurations

  var baseConfiguration: Configuration { level >= 5 ? snapshot?.metadata.configuration ?? initial : initial }
  var configuration: Configuration { confs.last?.value ?? baseConfiguration }
  var configurationIndex: Index { confs.last?.index ?? base.index }
  func configuration(at index: Index) -> Configuration { confs.last { $0.index <= index }?.value ?? baseConfiguration }
  func quorum(_ set: ServerSet, _ groups: [ServerSet]? = nil) -> Bool {
    let groups = groups ?? configuration.groups
    return !groups.isEmpty && groups.allSatisfy { 2 * $0.intersection(set).count > $0.count }
  }
  var mayCampaign: Bool {
    configuration(at: commit).voters.contains(id)
      || confs.contains { $0.index > commit && $0.value.voters.contains(id) }
  }
  var isLeader: Bool { role == .leader }
  var isSticky: Bool { level >= 5 && (isLeader || heard) && !alt("noStickiness") }
  var isBlank: Bool { level >= 5 && configuration.groups.isEmpty && lastIndex == .zero }
  var persistent: PersistentState { PersistentState(term: term, vote: vote, snapshot: snapshot, entries: entries) }
  var status: Status {
    Status(
      term: term, vote: vote, role: role, last: last, commitIndex: commit,
      followers: level == 1
        ? [] : peerIDs.map { .init(id: $0, matchIndex: peers[$0].required.match, nextIndex: peers[$0].required.next) })
  }

  // MARK: Events

  mutating func send(_ message: Message, _ to: ServerID) {
    guard case .appendEntries(let request) = message else { return out.append(.send(message, to: to)) }
    if alt("remembersRequests") { requestEnds[[UInt64(to.number), request.number.number]] = request.lastIndex }
    let limited = AppendEntries(
      term: term, number: request.number, previous: request.previous, entries: request.entries,
      commitIndex: alt("leaderLimitsCommit") ? min(request.commitIndex, request.lastIndex) : request.commitIndex)
    out.append(.send(.appendEntries(limited), to: to))
  }
  mutating func arm(_ timer: Timer, _ time: Duration) { out.append(.arm(timer, time...time)) }
  mutating func armElection() { out.append(.arm(.election, settings.election.timeout)) }
  mutating func armQuorumCheck() {
    arm(Self.quorumCheck, settings.election.timeout.upperBound * (alt("ownQuorumCheck") ? 2 : 1))
  }
  mutating func report(_ outcome: TransferOutcome) {
    if !alt("noTransferReports") { out.append(.reportTransfer(outcome)) }
  }

  /// Ends every event.
  mutating func finish() -> [Effect] {
    if isLeader { lead() }
    defer { out = [] }
    return out
  }

  mutating func receive(_ message: Message, from sender: ServerID) {
    switch message {
    case .requestVote(let request) where !isLeader && preGranted[sender] == request.term: break
    case .requestVote, .preVote: if isSticky || isBlank { return }
    case .requestVoteInTransfer: if isBlank { return }
    default: break
    }
    if alt("assertsMember") { precondition(initial.members.contains(sender), "not a member") }
    if alt("dropsOldRequests"), message.term < term { return }
    if alt("expectsNothingUnknown") {
      switch message {
      case .requestVote, .requestVoteReply, .appendEntries, .appendEntriesReply: break
      default: return
      }
    }
    if message.term > term {
      if alt("newTermRestartsTimer"), !isLeader { armElection() }
      stepDown()
      enter(message.term)
    }
    switch message {
    case .requestVote(let request): consider(request, sender, transfer: false)
    case .requestVoteInTransfer(let request) where level >= 7: consider(request, sender, transfer: true)
    case .requestVoteReply(let reply):
      if alt("lateVoteSendsHeartbeats"), isLeader, reply.granted, reply.term == term { beat() }
      if reply.granted, reply.term == term || bug("staleVote") { count(sender) }
    case .appendEntries(let request):
      let outcome = follow(sender, request.term) ? store(request) : .refused
      send(.appendEntriesReply(request.reply(outcome, in: term)), sender)
    case .appendEntriesReply(let reply):
      if alt("assertsNoRefusal") { precondition(reply.outcome != .refused, "no server refuses") }
      if bug("refusalReentersTerm"), isLeader, reply.outcome == .refused, reply.term == term {
        stepDown()
        enter(term)
      }
      if level >= 2, isLeader, reply.term == term || bug("staleReply") { handle(reply, sender) }
    case .installSnapshot(let request) where level >= 4:
      let outcome = follow(sender, request.term, restartsTimer: !alt("chunksKeepTimer")) ? store(request) : .refused
      send(.installSnapshotReply(request.reply(outcome, in: term)), sender)
    case .installSnapshotReply(let reply) where level >= 4:
      if isLeader, reply.term == term { handle(reply, sender) }
    case .preVote(let request) where level >= 7:
      if bug("preVoteGrantBeatsStickiness"), request.last >= last { preGranted[sender] = request.term }
      send(.preVoteReply(request.reply(granted: request.term > term && request.last >= last, in: term)), sender)
    case .preVoteReply(let reply) where level >= 7:
      guard reply.granted, reply.number.number == preRound else { return }
      if bug("latePreVoteIsVote") { count(sender) }
      preGrants?.insert(sender)
      if let preGrants, quorum(preGrants) { campaign() }
    case .timeoutNow(let request) where level >= 7:
      if request.term == term || bug("oldTimeoutNow"), !isLeader, mayCampaign { campaign(transfer: true) }
    default: break
    }
  }

  mutating func fired(_ timer: Timer) {
    switch timer {
    case .election where !isLeader:
      guard mayCampaign else {
        role = .follower(of: nil)
        return armElection()
      }
      if contested, bug("skippedPreVoteIsTransfer") { return campaign(transfer: true) }
      if level < 7 || contested || quorum([id]) || alt("noPreVote") { return campaign() }
      role = .follower(of: nil)
      if bug("preVoteClearsVote") { vote = nil }
      preRound += 1
      preGrants = [id]
      armElection()
      for peer in configuration.voters where peer != id {
        send(.preVote(PreVote(term: term.next, number: RequestNumber(preRound), last: last)), peer)
      }
    case .election where alt("leaderKeepsElectionTimer"): armElection()
    case .heartbeat where isLeader: beat()
    case .heartbeat: if alt("resendsVoteRequests"), case .candidate(let votes) = role { requestVotes(except: votes) }
    case Self.stickiness: heard = false
    case Self.quorumCheck where isLeader && level >= 7:
      guard quorum(active.union([id])) else {
        if bug("quorumLossClearsVote") { vote = nil }
        if alt("quorumLossRaisesTerm") { enter(term.next) }
        if alt("noUndecided") { owesOutcome = false }
        return stepDown()
      }
      (wasActive, active) = (active, [])
      armQuorumCheck()
    case Self.transfer:
      if let target { report(.givenUp(target)) }
      target = nil
    default: if alt("expectsNothingUnknown"), !isLeader { campaign() }
    }
  }
}
