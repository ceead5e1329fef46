// The Classroom module is Raft as Figure 2 of the paper states it, in one file and with the paper's names.
//
// It elects leaders and replicates a log, and has none of the optimizations of the lessons. Read it with the figure
// open (<https://raft.github.io/raft.pdf>): the sections below are its boxes, and the numbered comments its steps.
// `Notes/reference/figure-2.md` links each rule to the lessons, and `Notes/guides/reading.md` explains what lesson 2
// adds, and why.
//
// The server does no I/O. Its host delivers one event at a time, saves `persistent`, and only then performs the
// returned effects. That is the figure's "updated on stable storage before responding to RPCs".

import Vocabulary

/// A Raft server that follows Figure 2. The membership is fixed, and the log is never compacted.
public struct ClassroomServer: ReplicatedLog {
  private let id: ServerID
  /// The other servers of the cluster.
  private let peers: ServerSet
  private let settings: ElectionSettings

  // MARK: Persistent state on all servers

  /// The latest term that the server has seen.
  private var currentTerm: Term
  /// The candidate that received this server's vote in the current term.
  private var votedFor: ServerID?
  /// The log. Indexes start at 1, so the entry at index `i` is `log[i - 1]`.
  private var log: [Entry]

  // MARK: Volatile state on all servers

  private var role = Role.follower(of: nil)
  /// The highest index that is known to be committed.
  private var commitIndex = 0
  /// The highest index that has been passed to the state machine.
  private var lastApplied = 0

  // MARK: Volatile state on leaders

  /// For each peer, the index of the next entry to send. It is a guess, which rejections correct.
  private var nextIndex: [ServerID: Int] = [:]
  /// For each peer, the highest index that it is known to store. It is never a guess, because commitment depends on it.
  private var matchIndex: [ServerID: Int] = [:]

  // MARK: Events

  /// Starts a server as a follower, with the persistent state that it had before a crash.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ClassroomServer, [Effect]) {
    let server = ClassroomServer(
      id: id, peers: configuration.voters.subtracting([id]), settings: settings.election,
      currentTerm: disk.savedState.term, votedFor: disk.savedState.vote, log: disk.savedState.entries)
    return (server, [.arm(.election, settings.election.timeout)])
  }

  /// Handles a request or a reply. It may be late, or a duplicate.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    var effects = Effects()
    if message.term > currentTerm { becomeFollower(in: message.term, &effects) }
    switch message {
    case .requestVote(let request):
      let voteGranted = requestVote(request, from: sender, &effects)
      effects.send(.requestVoteReply(RequestVote.Reply(term: currentTerm, granted: voteGranted)), to: sender)
    case .appendEntries(let request):
      let outcome = appendEntries(request, from: sender, &effects)
      effects.send(.appendEntriesReply(request.reply(outcome, in: currentTerm)), to: sender)
    // A reply from an earlier term describes an election or a leadership that is over.
    case .requestVoteReply(let reply) where reply.term == currentTerm && reply.granted:
      countVote(from: sender, &effects)
    case .appendEntriesReply(let reply) where reply.term == currentTerm:
      updateProgress(of: sender, after: reply.outcome, &effects)
    default: break
    }
    applyCommittedEntries(&effects)
    return effects.list
  }

  /// Handles an expired timer.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    var effects = Effects()
    if timer == .election, role != .leader { startElection(&effects) }
    if timer == .heartbeat, role == .leader { sendHeartbeats(&effects) }
    return effects.list
  }

  /// Appends a client's command to the log and sends it to the peers, if this server is the leader.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard role == .leader else { return (.refused(leader: role.followed), []) }
    var effects = Effects()
    log.append(Entry(term: currentTerm, .command(command)))
    for peer in peers { sendAppendEntries(to: peer, &effects) }
    // A leader without peers is a majority by itself.
    advanceCommitIndex()
    applyCommittedEntries(&effects)
    return (.accepted(at: lastPosition), effects.list)
  }

  // MARK: RequestVote RPC

  /// Returns whether the candidate receives this server's vote.
  private mutating func requestVote(_ request: RequestVote, from candidate: ServerID, _ effects: inout Effects) -> Bool
  {
    // 1. Refuse a candidate from an earlier term (§5.1).
    guard request.term == currentTerm else { return false }
    // 2. Vote at most once per term, so that a term has at most one leader (§5.2).
    guard votedFor == nil || votedFor == candidate else { return false }
    // The candidate's log must be at least as up-to-date as this one. Every majority includes a server that stores any
    // given committed entry, so a candidate without that entry cannot win (§5.4.1).
    guard (request.last.term, request.last.index) >= (lastPosition.term, lastPosition.index) else { return false }
    votedFor = candidate
    effects.arm(.election, settings.timeout)
    return true
  }

  // MARK: AppendEntries RPC

  /// Stores the leader's entries. The outcome is the figure's `success`, together with the index that it refers to,
  /// because a reply is a separate message here.
  private mutating func appendEntries(
    _ request: AppendEntries, from leader: ServerID, _ effects: inout Effects
  ) -> AppendEntries.Reply.Outcome {
    // 1. Refuse a leader from an earlier term (§5.1).
    guard request.term == currentTerm else { return .refused }
    role = .follower(of: leader)
    effects.arm(.election, settings.timeout)

    // 2. Reject the entries unless the one before them matches. By induction, all earlier ones then match too (§5.3).
    let prevLogIndex = request.previous.index.intValue
    guard prevLogIndex <= log.count, position(at: prevLogIndex) == request.previous else {
      return .conflict(at: request.previous, hint: position(at: max(0, min(prevLogIndex - 1, log.count))))
    }

    for (index, entry) in zip((prevLogIndex + 1)..., request.entries) {
      // 3. Remove a conflicting entry and all that follow it. Without a conflict, remove nothing: the request may be
      // late, and the server may already have acknowledged the entries beyond it.
      if index <= log.count, log[index - 1].term != entry.term { log.removeSubrange((index - 1)...) }
      // 4. Append the entries that are not in the log yet.
      if index > log.count { log.append(entry) }
    }

    // 5. Commit no further than the request reaches. Later entries may differ from the leader's.
    commitIndex = max(commitIndex, min(request.commitIndex.intValue, request.lastIndex.intValue))
    return .matched(through: request.lastIndex)
  }

  // MARK: Rules for all servers

  /// Passes newly committed entries to the state machine, in order (§5.3).
  private mutating func applyCommittedEntries(_ effects: inout Effects) {
    while lastApplied < commitIndex {
      lastApplied += 1
      effects.append(.apply(log[lastApplied - 1], at: Index(UInt64(lastApplied))))
    }
  }

  /// Adopts a higher term (§5.1). A running election timer is left alone, or a candidate that cannot win could keep
  /// the other servers from ever starting an election.
  private mutating func becomeFollower(in term: Term, _ effects: inout Effects) {
    if role == .leader {
      effects.disarm(.heartbeat)
      effects.arm(.election, settings.timeout)
    }
    currentTerm = term
    votedFor = nil
    role = .follower(of: nil)
    nextIndex = [:]
    matchIndex = [:]
  }

  // MARK: Rules for candidates

  /// Requests votes for the next term. The timeout is random, so a split vote is unlikely to repeat (§5.2).
  private mutating func startElection(_ effects: inout Effects) {
    currentTerm = currentTerm.next
    votedFor = id
    role = .candidate(votes: [])
    effects.arm(.election, settings.timeout)
    for peer in peers { effects.send(.requestVote(RequestVote(term: currentTerm, last: lastPosition)), to: peer) }
    countVote(from: id, &effects)
  }

  /// Records a vote. The votes are a set, so a duplicated reply counts once.
  private mutating func countVote(from voter: ServerID, _ effects: inout Effects) {
    guard case .candidate(var votes) = role else { return }
    votes.insert(voter)
    role = .candidate(votes: votes)
    if isMajority(votes.count) { becomeLeader(&effects) }
  }

  // MARK: Rules for leaders

  private mutating func becomeLeader(_ effects: inout Effects) {
    role = .leader
    for peer in peers {
      nextIndex[peer] = log.count + 1
      matchIndex[peer] = 0
    }
    effects.disarm(.election)
    sendHeartbeats(&effects)
  }

  /// Keeps the peers from starting elections, and resends the entries that they have not acknowledged.
  private func sendHeartbeats(_ effects: inout Effects) {
    for peer in peers { sendAppendEntries(to: peer, &effects) }
    effects.arm(.heartbeat, settings.heartbeatInterval)
  }

  /// Sends a peer all entries from its `nextIndex` on.
  private func sendAppendEntries(to peer: ServerID, _ effects: inout Effects) {
    guard let next = nextIndex[peer] else { return }
    let request = AppendEntries(
      term: currentTerm, previous: position(at: next - 1), entries: Array(log[(next - 1)...]),
      commitIndex: Index(UInt64(commitIndex)))
    effects.send(.appendEntries(request), to: peer)
  }

  /// Advances a peer's indexes after a success. After a conflict, retries one entry earlier (§5.3).
  private mutating func updateProgress(
    of peer: ServerID, after outcome: AppendEntries.Reply.Outcome, _ effects: inout Effects
  ) {
    guard let next = nextIndex[peer], let match = matchIndex[peer] else { return }
    switch outcome {
    case .matched(let index) where index.intValue > match:
      matchIndex[peer] = index.intValue
      nextIndex[peer] = index.intValue + 1
      advanceCommitIndex()
    case .conflict(let rejected, _) where rejected.index.intValue == next - 1 && next - 1 > match:
      nextIndex[peer] = next - 1
      sendAppendEntries(to: peer, &effects)
    // Any other reply is late or a duplicate, and tells the leader nothing new.
    default: break
    }
  }

  /// Commits the last entry of the current term that a majority stores, and with it all earlier entries.
  private mutating func advanceCommitIndex() {
    for index in stride(from: log.count, to: commitIndex, by: -1) {
      // Counting the replicas of an entry from an earlier term is not enough. A server without that entry could still
      // be elected and overwrite it (§5.4.2, Figure 8).
      guard log[index - 1].term == currentTerm else { return }
      let replicas = 1 + matchIndex.values.count { $0 >= index }
      if isMajority(replicas) {
        commitIndex = index
        return
      }
    }
  }

  // MARK: Queries

  private func isMajority(_ count: Int) -> Bool { 2 * count > peers.count + 1 }

  /// Returns the term and index of an entry. Index 0 is the origin, which every log contains.
  private func position(at index: Int) -> LogPosition {
    index == 0 ? .origin : LogPosition(term: log[index - 1].term, index: Index(UInt64(index)))
  }

  private var lastPosition: LogPosition { position(at: log.count) }

  /// The state that the host saves after every event.
  public var persistent: PersistentState { PersistentState(term: currentTerm, vote: votedFor, entries: log) }

  /// The state that the checkers and the displays read.
  public var status: Status {
    let followers = peers.compactMap { peer -> Status.Follower? in
      guard let next = nextIndex[peer], let match = matchIndex[peer] else { return nil }
      return Status.Follower(id: peer, matchIndex: Index(UInt64(match)), nextIndex: Index(UInt64(next)))
    }
    return Status(
      term: currentTerm, vote: votedFor, role: role, last: lastPosition, commitIndex: Index(UInt64(commitIndex)),
      followers: followers)
  }
}
