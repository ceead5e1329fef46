import Vocabulary

/// What the world writes into its trace, and counts.
extension World {
  /// Notes that a message arrives, and whether it was overtaken by a later one.
  mutating func noteOrder(of envelope: Envelope) {
    trace?.recording?.arriving = envelope.number
    let place = network.places.link(from: envelope.sender, to: envelope.receiver)
    if usage[place].isReordered(envelope.number) { coverage[.reorderedMessage] += 1 }
  }

  /// Notes that a message does not arrive.
  mutating func lose(_ envelope: Envelope, because reason: Trace.Loss) {
    coverage[.lostMessage] += 1
    trace?.add(.lost(envelope, reason), at: now)
  }

  /// Notes that a server is about to handle an event.
  @usableFromInline
  mutating func begin(_ event: Step.Event, at id: ServerID) {
    coverage.events += 1
    trace?.add(.met(event, id), at: now)
  }

  /// Notes that a server is about to handle the timeout of a timer that a script makes run out.
  mutating func beginFiring(_ timer: Timer, of id: ServerID) {
    coverage.events += 1
    trace?.add(.fired(timer, id), at: now)
  }

  /// Notes that a server's term, vote or role has changed.
  @usableFromInline
  mutating func recordChange(of id: ServerID, to view: ServerView) {
    trace?.add(.became(view, id), at: now)
  }

  /// Notes the answer to a proposal.
  @usableFromInline
  mutating func record(_ answer: Proposal, of id: ServerID) {
    trace?.add(.answered(answer, id), at: now)
  }

  /// Notes the answer to a snapshot of the state machine.
  @usableFromInline
  mutating func record(_ answer: Compaction, of id: ServerID) {
    trace?.add(.compacted(answer, id), at: now)
  }

  /// Notes the answer to an administrator.
  mutating func record(_ answer: ChangeAnswer, of id: ServerID) {
    trace?.add(.changed(answer, id), at: now)
  }

  /// Writes a remark into the trace.
  public mutating func note(_ words: @autoclosure () -> String) {
    guard trace != nil else { return }
    trace?.add(.noted(words()), at: now)
    let (network, servers) = (network, servers)
    trace?.recording?.add(network, of: servers)
  }

  /// Whether the states of servers are recorded.
  @usableFromInline
  var isRecorded: Bool { trace?.recording != nil }

  /// Records what a server is after an event.
  @usableFromInline
  mutating func record(_ view: ServerView, entries: [Entry], of id: ServerID) {
    trace?.recording?.add(view, entries: entries, of: id)
  }
}

extension ServerView {
  /// Whether term, vote and role are the same.
  @usableFromInline
  func hasSameRole(as other: ServerView?) -> Bool {
    guard let other else { return false }
    return term == other.term && vote == other.vote && role == other.role
  }
}
