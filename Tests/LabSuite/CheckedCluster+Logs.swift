import Checkers
import Simulator
import Vocabulary

/// Creates entries with the given terms. Each entry's command is its position, such as "2.5".
public func entries(_ terms: [Term], after index: Index = .zero) -> [Entry] {
  zip(terms, index.next...).map { term, index in Entry(term: term, .command(Array("\(term).\(index)".utf8))) }
}

/// Creates a command from text.
public func command(_ text: String) -> [UInt8] { Array(text.utf8) }

/// Creates a command from a number, such as "c7".
public func command(_ number: Int) -> [UInt8] { command("c\(number)") }

/// Creates a command from a text, padded with spaces to `size` bytes.
public func command(_ text: String, size: Int) -> [UInt8] {
  command(text + String(repeating: " ", count: size - text.utf8.count))
}

/// A link with constant latency, which never reorders messages.
public let inOrder = Link(latency: .milliseconds(2) ... .milliseconds(2))

/// Scenario helpers for logs.
extension CheckedCluster {
  /// Returns the terms of a server's entries.
  public func terms(_ id: ServerID) -> [Term] { log(id).map(\.term) }

  /// Returns a server's commit index.
  public func commitIndex(_ id: ServerID) -> Index { status(id)?.commitIndex ?? .zero }

  /// Returns a leader's replication progress for a follower.
  public func progress(of follower: ServerID, at leader: ServerID) -> Status.Follower? {
    status(leader)?.followers.first { $0.id == follower }
  }

  /// Delivers messages between a leader and a follower until none are in flight. Returns the number of conflicts.
  public mutating func converse(_ leader: ServerID, with follower: ServerID) throws -> Int {
    var conflicts = 0
    for _ in 1...10_000 {
      let requests = inFlight(.appendEntries).filter { $0.sender == leader && $0.receiver == follower }
      guard !requests.isEmpty else { return conflicts }
      for _ in requests {
        let step = try deliver(.appendEntries, from: leader, to: follower)
        if case .conflict? = step.answer?.outcome { conflicts += 1 }
      }
      for reply in inFlight(.appendEntriesReply).filter({ $0.sender == follower && $0.receiver == leader }) {
        try deliver(reply.message.kind, from: follower, to: leader)
      }
    }
    throw Violation(
      .progress(.cost), "\(leader) and \(follower) exchanged more than 10,000 messages without converging.")
  }

  /// Throws unless all of these servers have identical, fully committed logs.
  public func expectSameLogs(of group: ServerSet) throws {
    guard let first = group.first(where: { _ in true }) else { return }
    for id in group {
      try require(
        log(id) == log(first), .progress(.replication),
        """
        Expected \(first) and \(id) to have identical logs, but they differ. \(first)'s log ends at \(end(of: first)), \
        and \(id)'s log ends at \(end(of: id)).
        """)
      try require(
        commitIndex(id) == status(id)?.last.index, .progress(.replication),
        """
        Expected \(id) to have committed its whole log, which ends at \(end(of: id)), but its commit index is \
        \(commitIndex(id)).
        """)
    }
  }

  /// Runs until all of these servers have identical, fully committed logs.
  public mutating func awaitSameLogs(of group: ServerSet, within limit: Duration = .seconds(5)) throws {
    let end = now + limit
    while now < end, (try? expectSameLogs(of: group)) == nil { try run(for: .milliseconds(50)) }
    try expectSameLogs(of: group)
  }

  private func end(of id: ServerID) -> LogPosition { status(id)?.last ?? .origin }

  /// Creates an AppendEntries request.
  public func append(
    _ entries: [Entry], after previous: LogPosition, of term: Term, committed commitIndex: Index = .zero,
    number: RequestNumber = .zero
  ) -> Message {
    .appendEntries(
      AppendEntries(term: term, number: number, previous: previous, entries: entries, commitIndex: commitIndex))
  }

  /// Sends a follower entries as any leader could: one per request, in the term of that entry.
  package mutating func send(
    _ entries: [Entry], after previous: LogPosition = .origin, committed: Index = .zero, from leader: ServerID = 1,
    to follower: ServerID
  ) throws {
    var previous = previous
    for entry in entries {
      let index = previous.index.next
      try inject(
        append([entry], after: previous, of: entry.term, committed: min(committed, index)), from: leader, to: follower)
      previous = at(entry.term, index)
    }
  }

  /// Creates a request with one entry that follows these.
  package func append(after log: [Entry], of term: Term, number: RequestNumber = .zero) -> Message {
    let previous = log.last.map { at($0.term, Index(UInt64(log.count))) } ?? .origin
    return append(entries([term], after: previous.index), after: previous, of: term, number: number)
  }

  /// Makes a server adopt a newer term, by default the next one, without a leader. Its log stays as it is.
  package mutating func depose(_ id: ServerID, in newTerm: Term? = nil) throws {
    let (newTerm, rival): (Term, ServerID) = (newTerm ?? term(id).next, id == 3 ? 2 : 3)
    let refusal = reply(.refused, of: newTerm)
    if isForeign(refusal, from: rival, to: id) {
      try endStickiness()
      try inject(request(of: newTerm, last: .origin), from: rival, to: id)
      drop(.requestVoteReply, of: [id])
    }
    if term(id) < newTerm { try inject(refusal, from: rival, to: id) }
  }

  /// Creates a RequestVote request.
  public func request(of term: Term, last: LogPosition) -> Message { .requestVote(RequestVote(term: term, last: last)) }

  /// Creates an AppendEntries reply.
  public func reply(
    _ outcome: AppendEntries.Reply.Outcome, of term: Term, number: RequestNumber = .zero
  ) -> Message {
    .appendEntriesReply(AppendEntries.Reply(term: term, number: number, outcome: outcome))
  }
}

extension CheckedCluster where Server: ReplicatedLog {
  /// Proposes commands under random faults for a few seconds. A convention's own test uses this to enforce it in
  /// situations that its script does not reach. Put it first, because `lab replay` shows a passing test's last run.
  public mutating func proposeUnderFaults() throws {
    let faults = simulation.world.drawFaults()
    try run(for: .seconds(4), under: faults) { cluster throws(Violation) in
      for id in cluster.running { try cluster.propose(command(cluster.coverage.events), to: id) }
    }
  }

  /// Heals all faults, commits a command, and checks that all logs converge.
  public mutating func recover() throws {
    try heal()
    try run(for: .seconds(1))
    try commit(command("end"))
    try run(for: .milliseconds(300))
    try awaitSameLogs(of: servers)
  }
}

/// Creates a log position.
public func at(_ term: Term, _ index: Index) -> LogPosition { LogPosition(term: term, index: index) }
