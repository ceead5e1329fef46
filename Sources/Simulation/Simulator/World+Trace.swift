import Vocabulary

/// Tracing and coverage counting.
extension World {
  /// Records that a message arrives, and counts it as reordered if a later message overtook it.
  mutating func recordArrival(of envelope: Envelope) {
    trace?.willDeliver(envelope.number)
    let linkIndex = network.linkIndex.link(from: envelope.sender, to: envelope.receiver)
    if usage[linkIndex].isReordered(envelope.number) { coverage[.reorderedMessage] += 1 }
  }

  /// Records that a message was lost.
  mutating func lose(_ envelope: Envelope, because reason: Trace.Loss) {
    coverage[.lostMessage] += 1
    trace?.add(.lost(envelope, reason), at: now)
  }

  /// Records that a server is about to handle an event.
  @usableFromInline
  mutating func begin(_ event: Step.Event, at id: ServerID) {
    beginHandler()
    trace?.add(.met(event, id), at: now)
  }

  /// Records that a server is about to handle a timer that the test forced to expire.
  mutating func beginFiring(_ timer: Timer, of id: ServerID) {
    beginHandler()
    trace?.add(.fired(timer, id), at: now)
  }

  /// Records that a server or a client is about to handle an event.
  mutating func beginHandler() {
    coverage.events += 1
    observeHandler?(true)
  }

  /// Records that a server or a client has finished handling its event.
  @usableFromInline
  mutating func endHandler() {
    observeHandler?(false)
    guard isTraced else { return }
    trace?.recording?.addCounters()
    trace?.didHandle?()
  }

  /// Records that a server's term, vote or role changed.
  @usableFromInline
  mutating func recordChange(of id: ServerID, to view: ServerView) {
    trace?.add(.became(view, id), at: now)
  }

  /// Records the reply to a proposal.
  @usableFromInline
  mutating func record(_ answer: Proposal, of id: ServerID) {
    trace?.add(.answered(answer, id), at: now)
  }

  /// Records the outcome of a compaction.
  @usableFromInline
  mutating func record(_ answer: Compaction, of id: ServerID) {
    trace?.add(.compacted(answer, id), at: now)
  }

  /// Records the reply to an administrator.
  mutating func record(_ answer: ChangeAnswer, of id: ServerID) {
    trace?.add(.changed(answer, id), at: now)
  }

  /// Reports that a test has written a server's disk.
  mutating func recordScriptedDisk(_ description: String) {
    observeScriptedInput?(description, now)
    if trace?.labels != nil { note("the test writes \(description)") }
  }

  /// Adds a note to the trace.
  public mutating func note(_ text: @autoclosure () -> String) { note(text(), nil) }

  /// Adds a note with the data that the viewer needs to draw it.
  mutating func note(_ text: @autoclosure () -> String, _ data: @autoclosure () -> RecordData?) {
    guard trace != nil else { return }
    trace?.add(.noted(text()), noteData: data(), at: now)
    let network = network
    let servers = servers
    trace?.recording?.add(network, of: servers)
  }

  @usableFromInline
  var isTraced: Bool { trace != nil }

  /// Whether server states are being recorded.
  @usableFromInline
  var isRecorded: Bool { trace?.recording != nil }

  /// Records a server's state after an event.
  @usableFromInline
  mutating func record(_ view: ServerView, entries: [Entry], details: [Presentation.Field], of id: ServerID) {
    trace?.add(RecordedState(view: view, entries: entries, details: details), of: id)
  }
}

extension ServerView {
  /// Returns whether both views have the same term, vote and role.
  @usableFromInline
  func hasSameRole(as other: ServerView?) -> Bool {
    guard let other else { return false }
    return term == other.term && vote == other.vote && role == other.role
  }
}
