import Vocabulary

// Another design than the course's, made from the empty server: the tests of the open form must accept it.

/// One struct, with the state of Figure 2.
public struct ReplicatingServer: ReplicatedLog {
  struct Follower: Hashable {
    var match = 0
    var next: Int
    /// The last index of each request with entries that is not acknowledged.
    var inFlight: [Int] = []
    var isProbing = false
    var isAsked = false
    /// Replies to requests before this one are about a log that the follower has lost.
    var first: RequestNumber
    /// From this request on the follower was known to hold `match` entries.
    var confirmed: RequestNumber
  }

  let id: ServerID
  let configuration: Configuration
  let settings: Settings
  var term: Term
  var vote: ServerID?
  var role = Role.follower(of: nil)
  var entries: [Entry]
  var committed = 0
  var followers: [ServerID: Follower] = [:]
  var number = RequestNumber.zero

  /// Starts a server with what its disk kept.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ReplicatingServer, [Effect]) {
    var server = ReplicatingServer(
      id: id, configuration: configuration, settings: settings, term: disk.savedState.term, vote: disk.savedState.vote,
      entries: disk.savedState.entries)
    let effects =
      configuration.hasQuorum([id]) ? server.campaign() : [.arm(.election, settings.election.timeout)]
    return (server, effects)
  }

  /// What must survive a crash.
  public var persistent: PersistentState { PersistentState(term: term, vote: vote, entries: entries) }

  /// What Figure 2 says about the server.
  public var status: Status {
    Status(
      term: term, vote: vote, role: role, last: last, commitIndex: Index(UInt64(committed)),
      followers: followers.sorted { $0.key < $1.key }.map {
        Status.Follower(
          id: $0.key, matchIndex: Index(UInt64($0.value.match)), nextIndex: Index(UInt64($0.value.next)))
      })
  }

  // MARK: The log

  var last: LogPosition { position(entries.count) }

  func position(_ index: Int) -> LogPosition {
    index == 0 ? .origin : LogPosition(term: entries[index - 1].term, index: Index(UInt64(index)))
  }

  func has(_ position: LogPosition) -> Bool {
    let index = position.index.intValue
    return index <= entries.count && self.position(index) == position
  }

  /// The highest position that a log which holds `other` may share.
  func shared(with other: LogPosition) -> LogPosition {
    var index = min(entries.count, other.index.intValue)
    while index > 0, entries[index - 1].term > other.term { index -= 1 }
    return position(index)
  }

  mutating func commit(_ index: Int) -> [Effect] {
    guard index > committed else { return [] }
    defer { committed = index }
    return (committed..<index).map { .apply(entries[$0], at: Index(UInt64($0 + 1))) }
  }

  // MARK: Messages

  /// Handles a message: its term first, then what it says.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    var effects: [Effect] = []
    if message.term > term {
      if role == .leader { effects += [.disarm(.heartbeat), .arm(.election, settings.election.timeout)] }
      (term, vote, role, followers) = (message.term, nil, .follower(of: nil), [:])
    }
    switch message {
    case .requestVote(let request):
      let grants = request.term == term && (vote == nil || vote == sender) && request.last >= last
      if grants {
        vote = sender
        effects.append(.arm(.election, settings.election.timeout))
      }
      effects.append(.send(.requestVoteReply(RequestVote.Reply(term: term, granted: grants)), to: sender))
    case .requestVoteReply(let reply):
      guard reply.granted, reply.term == term, case .candidate(var votes) = role else { break }
      votes.insert(sender)
      role = .candidate(votes: votes)
      if configuration.hasQuorum(votes) { effects += lead() }
    case .appendEntries(let request): effects += store(request, from: sender)
    case .appendEntriesReply(let reply):
      if role == .leader, reply.term == term { effects += handle(reply, from: sender) }
    default: break
    }
    return effects
  }

  mutating func store(_ request: AppendEntries, from sender: ServerID) -> [Effect] {
    guard request.term == term else {
      return [.send(.appendEntriesReply(request.reply(.refused, in: term)), to: sender)]
    }
    role = .follower(of: sender)
    var effects: [Effect] = [.arm(.election, settings.election.timeout)]
    guard has(request.previous) else {
      let outcome = AppendEntries.Reply.Outcome.conflict(at: request.previous, hint: shared(with: request.previous))
      return effects + [.send(.appendEntriesReply(request.reply(outcome, in: term)), to: sender)]
    }
    var place = request.previous.index.intValue
    for entry in request.entries {
      if place < entries.count, entries[place].term != entry.term { entries.removeSubrange(place...) }
      if place == entries.count { entries.append(entry) }
      place += 1
    }
    effects += commit(min(request.commitIndex.intValue, place))
    return effects + [
      .send(.appendEntriesReply(request.reply(.matched(through: request.lastIndex), in: term)), to: sender)
    ]
  }

  mutating func handle(_ reply: AppendEntries.Reply, from sender: ServerID) -> [Effect] {
    guard var follower = followers[sender], reply.number >= follower.first, reply.number < number else { return [] }
    switch reply.outcome {
    case .refused: return []
    case .matched(let index):
      let index = index.intValue
      guard index <= entries.count else { return [] }
      if index > follower.match { (follower.match, follower.confirmed) = (index, number) }
      follower.next = max(follower.next, follower.match + 1)
      follower.inFlight.removeAll { $0 <= follower.match }
      if follower.next == follower.match + 1 { (follower.isProbing, follower.isAsked) = (false, false) }
    case .conflict(let position, let hint):
      let index = position.index.intValue
      guard index > 0 else { return [] }
      if index <= follower.match, reply.number >= follower.confirmed { (follower.match, follower.first) = (0, number) }
      if index > follower.match, index < follower.next {
        let common = Int(shared(with: hint).index.number)
        follower.next = max(follower.match + 1, min(common + 1, index))
        (follower.inFlight, follower.isProbing, follower.isAsked) = ([], true, false)
      }
    }
    followers[sender] = follower
    return commitAsLeader() + send(to: sender)
  }

  mutating func commitAsLeader() -> [Effect] {
    var candidates = Set(followers.values.map(\.match))
    candidates.insert(entries.count)
    for index in candidates.sorted(by: >) where index > committed && entries[index - 1].term == term {
      var holders = ServerSet([id])
      for (other, follower) in followers where follower.match >= index { holders.insert(other) }
      if configuration.hasQuorum(holders) { return commit(index) }
    }
    return []
  }

  // MARK: Sending

  mutating func request(to other: ServerID, _ carried: [Entry]) -> Effect {
    defer { number = number.next }
    return .send(
      .appendEntries(
        AppendEntries(
          term: term, number: number, previous: position((followers[other]?.next ?? 1) - 1), entries: carried,
          commitIndex: Index(UInt64(committed)))), to: other)
  }

  mutating func send(to other: ServerID) -> [Effect] {
    var effects: [Effect] = []
    while let follower = followers[other] {
      if follower.isProbing {
        if follower.isAsked { break }
        followers[other]?.isAsked = true
        effects.append(request(to: other, []))
        break
      }
      guard follower.next <= entries.count, follower.inFlight.count < settings.replication.window else { break }
      var carried: [Entry] = []
      var bytes = 0
      for entry in entries[(follower.next - 1)...].prefix(settings.replication.batch.entries) {
        bytes += entry.size
        if bytes > settings.replication.batch.bytes, !carried.isEmpty { break }
        carried.append(entry)
      }
      effects.append(request(to: other, carried))
      followers[other]?.next += carried.count
      followers[other]?.inFlight.append(follower.next + carried.count - 1)
    }
    return effects
  }

  mutating func replicate() -> [Effect] {
    var effects: [Effect] = []
    for other in others { effects += send(to: other) }
    return effects + commitAsLeader()
  }

  // MARK: Timers and commands

  /// Starts an election, or sends heartbeats.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    switch timer {
    case .election where role != .leader: return campaign()
    case .heartbeat where role == .leader:
      var effects = [beat]
      for other in others { effects.append(request(to: other, [])) }
      return effects
    default: return []
    }
  }

  /// Appends a command, if the server leads.
  public mutating func propose(_ command: [UInt8]) -> (Proposal, [Effect]) {
    guard role == .leader else { return (.refused(leader: role.followed), []) }
    entries.append(Entry(term: term, .command(command)))
    let position = last
    return (.accepted(at: position), replicate())
  }

  private var others: ServerSet { configuration.voters.subtracting([id]) }
  private var beat: Effect {
    .arm(.heartbeat, settings.election.heartbeatInterval...settings.election.heartbeatInterval)
  }

  private mutating func campaign() -> [Effect] {
    (term, vote, role) = (term.next, id, .candidate(votes: [id]))
    if configuration.hasQuorum([id]) { return lead() }
    return others.map { .send(.requestVote(RequestVote(term: term, last: last)), to: $0) }
      + [.arm(.election, settings.election.timeout)]
  }

  private mutating func lead() -> [Effect] {
    role = .leader
    followers = [:]
    number = .zero
    for other in others { followers[other] = Follower(next: entries.count + 1, first: .zero, confirmed: .zero) }
    entries.append(Entry(term: term, .noop))
    return [.disarm(.election), beat] + replicate()
  }
}

extension Configuration {
  func hasQuorum(_ servers: ServerSet) -> Bool {
    !groups.isEmpty && groups.allSatisfy { 2 * $0.intersection(servers).count > $0.count }
  }
}
