import Checkers
import JournalProtocol
import Simulator
import Vocabulary

/// Checks the results that clients report to their users.
struct CallRules: Sendable {
  /// The batches that have reached a node, by their writer.
  private var sent: [ClientID: Set<Batch>] = [:]
  /// The number of batches that were acknowledged when each pending call began.
  private var acknowledgedBefore: [Int: Int] = [:]
  /// The number of call starts and ends that have been checked.
  private var checked = 0

  /// Records a batch that has reached a node.
  mutating func record(_ batch: Batch, from client: ClientID) { sent[client, default: []].insert(batch) }

  /// Checks the calls that have ended since the last check.
  mutating func check(_ events: [CallMoment], _ calls: [Call], against segments: inout SegmentRules) throws(Violation) {
    while checked < events.count {
      checked += 1
      switch events[checked - 1] {
      case .began(let index): acknowledgedBefore[index] = segments.acknowledged.count
      case .ended(let index):
        try check(calls[index], after: acknowledgedBefore.removeValue(forKey: index) ?? 0, against: &segments)
      }
    }
  }

  private func check(_ call: Call, after count: Int, against segments: inout SegmentRules) throws(Violation) {
    guard let outcome = call.outcome, case .done = outcome, let command = JournalCommand(call.command) else { return }
    switch (command, JournalResult(outcome)) {
    case (.write(let edits), .written(let index)?):
      let batches = sent[call.client, default: []].filter { $0.edits == edits && $0.index == index }
      let batch = batches.max { ($0.epoch, $0.segment) < ($1.epoch, $1.segment) }
      try segments.conventions.require(
        batch != nil, .safety(.acknowledgedEdits),
        """
        \(call.client) acknowledged \(edits.inWords) at index \(index). Expected a majority to store it, but no node \
        has received it for that index.
        """, advice: "Which index did the writer send with the batch, and when and how does it report the result?")
      try segments.acknowledge(batch ?? Batch(edits: edits, index: index, segment: index, epoch: .zero))
    case (.read, .log(let log)?): try check(log, readBy: call.client, after: count, against: segments)
    case (.takeOver, .started?), (.roll, .started?): break
    case (_, let result):
      throw Violation(
        .progress(.writerProgress),
        """
        Expected \(call.client) to report the result of "\(command)", but it reported \
        \(result.map { "\"\($0)\"" } ?? "bytes that are not a `JournalResult`").
        """)
    }
  }

  private func check(
    _ log: [Segment], readBy client: ClientID, after count: Int, against segments: SegmentRules
  ) throws(Violation) {
    var previous: Segment?
    for segment in log {
      try require(
        segment.first == previous?.end ?? 1 && previous?.isFinalized != false, .safety(.journalReads),
        """
        Expected \(client) to read consecutive segments from index 1, with only the last one unfinalized, but it read \
        \(segment) \(previous.map { "after \($0)" } ?? "first").
        """)
      try segments.conventions.require(
        !segment.isFinalized || segments.isFinalized(segment), .safety(.journalReads),
        "\(client) read \(segment). Expected some node to have finalized those edits, but none has.")
      previous = segment
    }
    guard let missing = segments.acknowledged.prefix(count).first(where: { !$0.isIn(journal: log) }) else { return }
    throw Violation(
      .safety(.journalReads),
      """
      Expected \(client) to read \(missing), which was acknowledged before the read began, but the segments that it \
      read end with \(Array(log.suffix(2)).inWords).
      """)
  }
}
