import Checkers
import Simulator
import Vocabulary

/// Messages that a test writes and injects in place of a server.
extension CheckedCluster {
  /// Creates a RequestVote request.
  public func voteRequest(term: Term, last: LogPosition) -> Message {
    .requestVote(RequestVote(term: term, last: last))
  }

  /// Creates an AppendEntries request.
  public func appendRequest(
    _ entries: [Entry], after previous: LogPosition, term: Term, committed commitIndex: Index = .zero,
    number: RequestNumber = .zero
  ) -> Message {
    .appendEntries(
      AppendEntries(term: term, number: number, previous: previous, entries: entries, commitIndex: commitIndex))
  }

  /// Creates an AppendEntries request that adds one entry from `term` to the end of `log`.
  package func appendRequest(extending log: [Entry], term: Term, number: RequestNumber = .zero) -> Message {
    let previous = log.last.map { at($0.term, Index(UInt64(log.count))) } ?? .origin
    return appendRequest(entries([term], after: previous.index), after: previous, term: term, number: number)
  }

  /// Creates an AppendEntries reply.
  public func appendReply(
    _ outcome: AppendEntries.Reply.Outcome, term: Term, number: RequestNumber = .zero
  ) -> Message {
    .appendEntriesReply(AppendEntries.Reply(term: term, number: number, outcome: outcome))
  }

  /// Sends a follower entries as any leader could: one per request, in the term of that entry.
  package mutating func send(
    _ entries: [Entry], after previous: LogPosition = .origin, committed: Index = .zero, from leader: ServerID = 1,
    to follower: ServerID
  ) throws {
    var previous = previous
    for entry in entries {
      let index = previous.index.next
      let request = appendRequest([entry], after: previous, term: entry.term, committed: min(committed, index))
      try inject(request, from: leader, to: follower)
      previous = at(entry.term, index)
    }
  }

  /// Makes a server adopt a newer term, by default the next one, without a leader. Its log stays as it is.
  package mutating func raiseTerm(of id: ServerID, to newTerm: Term? = nil) throws {
    let newTerm = newTerm ?? term(id).next
    let rival: ServerID = id == 3 ? 2 : 3
    try inject(appendReply(.refused, term: newTerm), from: rival, to: id)
    // A design may ignore a reply that it does not expect.
    guard term(id) < newTerm else { return }
    try inject(voteRequest(term: newTerm, last: .origin), from: rival, to: id)
    drop(.requestVoteReply, of: [id])
  }
}
