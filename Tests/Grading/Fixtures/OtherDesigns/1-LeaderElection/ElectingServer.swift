import Vocabulary

// Another design than the course's, made from the empty server: the tests of the open form must accept it.

/// One struct, with the state of Figure 2.
public struct ElectingServer: RaftServer {
  let id: ServerID
  let configuration: Configuration
  let settings: ElectionSettings
  var term: Term
  var vote: ServerID?
  var role = Role.follower(of: nil)

  /// Starts a server with what its disk kept.
  public static func boot(
    _ id: ServerID, in configuration: Configuration, settings: Settings, from disk: DiskImage
  ) -> (ElectingServer, [Effect]) {
    var server = ElectingServer(
      id: id, configuration: configuration, settings: settings.election, term: disk.savedState.term,
      vote: disk.savedState.vote)
    let effects =
      configuration.hasQuorum([id]) ? server.campaign() : [.arm(.election, settings.election.timeout)]
    return (server, effects)
  }

  /// What must survive a crash.
  public var persistent: PersistentState { PersistentState(term: term, vote: vote) }

  /// What Figure 2 says about the server.
  public var status: Status { Status(term: term, vote: vote, role: role, last: .origin, commitIndex: .zero) }

  /// Handles a message: its term first, then what it says.
  public mutating func receive(_ message: Message, from sender: ServerID) -> [Effect] {
    var effects: [Effect] = []
    if message.term > term {
      if role == .leader { effects += [.disarm(.heartbeat), .arm(.election, settings.timeout)] }
      (term, vote, role) = (message.term, nil, .follower(of: nil))
    }
    switch message {
    case .requestVote(let request):
      let grants = request.term == term && (vote == nil || vote == sender) && request.last >= .origin
      if grants {
        vote = sender
        effects.append(.arm(.election, settings.timeout))
      }
      effects.append(.send(.requestVoteReply(RequestVote.Reply(term: term, granted: grants)), to: sender))
    case .requestVoteReply(let reply):
      guard reply.granted, reply.term == term, case .candidate(var votes) = role else { break }
      votes.insert(sender)
      role = .candidate(votes: votes)
      if configuration.hasQuorum(votes) { effects += lead() }
    case .appendEntries(let request):
      if request.term == term {
        role = .follower(of: sender)
        effects.append(.arm(.election, settings.timeout))
      }
      let outcome = request.term == term ? AppendEntries.Reply.Outcome.matched(through: .zero) : .refused
      effects.append(.send(.appendEntriesReply(request.reply(outcome, in: term)), to: sender))
    default: break
    }
    return effects
  }

  /// Starts an election, or sends heartbeats.
  public mutating func timerFired(_ timer: Timer) -> [Effect] {
    switch timer {
    case .election where role != .leader: campaign()
    case .heartbeat where role == .leader: beat()
    default: []
    }
  }

  private var others: ServerSet { configuration.voters.subtracting([id]) }

  private mutating func campaign() -> [Effect] {
    (term, vote, role) = (term.next, id, .candidate(votes: [id]))
    if configuration.hasQuorum([id]) { return lead() }
    return others.map { .send(.requestVote(RequestVote(term: term, last: .origin)), to: $0) }
      + [.arm(.election, settings.timeout)]
  }

  private mutating func lead() -> [Effect] {
    role = .leader
    return [.disarm(.election)] + beat()
  }

  private func beat() -> [Effect] {
    let heartbeat = AppendEntries(term: term, previous: .origin, commitIndex: .zero)
    return [.arm(.heartbeat, settings.heartbeatInterval...settings.heartbeatInterval)]
      + others.map { .send(.appendEntries(heartbeat), to: $0) }
  }
}

extension Configuration {
  func hasQuorum(_ servers: ServerSet) -> Bool {
    !groups.isEmpty && groups.allSatisfy { 2 * $0.intersection(servers).count > $0.count }
  }
}
