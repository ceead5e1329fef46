import Foundation
import Simulator
import SuiteProtocol
import Synchronization

/// Follows a trace, and condenses it to one line per event. It also records which code the latest events ran.
///
/// A test may continue a copy of its cluster, and then go back. The log has only the branch that ran last.
final class RunLog: Sendable {
  /// An event with its effects, a note, or consecutive losses.
  struct Line {
    /// The index of its first record. The effects of an event follow that.
    let record: Int
    /// The event's 1-based position in the recording, which includes the abandoned branches.
    let ordinal: Int
    var event: Diagnosis.Event
    /// Whether a server's message arrives without a label, so that its effects can stand for the line.
    fileprivate var isPlainDelivery = false
    /// The descriptions of the effects, or of the lost messages.
    fileprivate var parts: [(activity: Trace.Activity, text: String)] = []
  }

  struct Contents {
    /// A shrunk run needs all of its heartbeats, and loses too many messages to list them.
    let isShrunk: Bool
    /// The marked version of a line, which is saved in its place.
    fileprivate let lead: Diagnosis.Event?
    fileprivate(set) var records: [Trace.Record] = []
    fileprivate(set) var lines: [Line] = []
    /// The code coverage counters before and after the handlers of the latest events, by ordinal.
    fileprivate var counts: [Int: (before: ExecutionCounts, after: ExecutionCounts?)] = [:]
    fileprivate var ordinal = 0
    /// The first line that has changed since the file was last written.
    fileprivate var firstUnsaved = 0
  }

  /// The number of events whose code coverage is kept.
  private static let maxCounts = 200

  private let state: Mutex<Contents>

  /// - Parameter lead: the first broken rule of a run that may not live to report it.
  init(isShrunk: Bool = false, lead: RunExcerpt.Lead? = nil) {
    state = Mutex(Contents(isShrunk: isShrunk, lead: lead.flatMap(RunExcerpt.markedEvent)))
  }

  var contents: Contents { state.withLock { $0 } }

  /// Returns a trace that only this log follows.
  func newTrace(of run: Run) -> Trace {
    var trace = Trace(servers: run.servers)
    follow(&trace)
    return trace
  }

  /// Starts following a trace.
  ///
  /// - Parameter file: receives each line as JSON before its event is handled, so that it survives a trap. A line
  ///   replaces all earlier ones from its position on.
  func follow(_ trace: inout Trace, savingTo file: FileHandle? = nil) {
    trace.listener = { [self, echo = trace.echo, recording = trace.recording] index, record, text in
      state.withLock { contents in
        if let note = contents.rewind(to: index) {
          echo?("\(record.time)  — \(note)")
          recording?.add(note: note)
        }
        contents.add(record, text)
        guard record.activity.isEvent else { return }
        if file != nil { contents.unsaved.save(to: file) }
        contents.firstUnsaved = contents.lines.count - 1
        contents.counts[contents.ordinal - Self.maxCounts] = nil
        contents.counts[contents.ordinal] = (ExecutionCounts(), nil)
      }
    }
    trace.didHandle = { [self] in
      state.withLock { contents in
        let ordinal = contents.ordinal
        if contents.counts[ordinal]?.after == nil { contents.counts[ordinal]?.after = ExecutionCounts() }
      }
    }
    trace.didEnd = { [self] in if file != nil { contents.events.save(to: file) } }
  }
}

extension RunLog.Contents {
  /// The index of the last line that is an event.
  var latestEvent: Int? { lines.lastIndex { $0.event.number != nil } }

  fileprivate var unsaved: [Diagnosis.Event] {
    lines.dropFirst(firstUnsaved).map(\.described).map { event in
      lead.flatMap { $0.position == event.position && $0.text == event.text ? $0 : nil } ?? event
    }
  }

  /// The code that an event ran. Nil if it is too long ago, or if it is a crash.
  func execution(in line: Int) -> Diagnosis.Execution? {
    guard let number = lines[line].event.number, let (before, after) = counts[lines[line].ordinal], let after else {
      return nil
    }
    return Diagnosis.Execution(.event(number: number), before.increased(until: after))
  }

  /// Abandons the records from an index on. Returns a note about that, if there were any.
  fileprivate mutating func rewind(to index: Int) -> String? {
    guard index < records.count else { return nil }
    records.removeSubrange(index...)
    while lines.last?.record ?? -1 >= index { lines.removeLast() }
    firstUnsaved = min(firstUnsaved, lines.count)
    let number = latestEvent.flatMap { lines[$0].event.number } ?? 0
    return "the test goes back to the state after event \(number), to try another continuation"
  }

  fileprivate mutating func add(_ record: Trace.Record, _ text: String) {
    let activity = record.activity
    defer { records.append(record) }
    if let line = latestEvent, let output = activity.printedLine { return lines[line].event.printed.append(output) }
    if let line = latestEvent, activity.isEffect {
      return lines[line].parts.append((activity, activity.summary(after: records[lines[line].record].activity) ?? text))
    }
    // The answer to a request for a transfer is the note that directly follows it.
    if let line = latestEvent, case .met(.transfer, _)? = records.last?.activity, case .noted(let answer) = activity {
      return lines[line].parts.append((activity, answer))
    }
    guard activity.isShownInChart, !isShrunk || activity.lostRoute == nil else { return }
    if activity.lostRoute != nil, let last = lines.last, records[last.record].activity.lostRoute != nil,
      records[last.record].label == record.label, records[last.record].time == record.time
    {
      return lines[lines.count - 1].parts.append((activity, record.label?.description ?? ""))
    }
    if activity.isEvent { ordinal += 1 }
    let number = activity.isEvent ? (latestEvent.flatMap { lines[$0].event.number } ?? 0) + 1 : nil
    // A forced timer is the most common event of a scripted run, so its description is kept short.
    let text = record.label == .forced ? "the test fires \(text.prefix(through: " timer"))" : text
    let event = Diagnosis.Event(
      position: lines.count, number: number, milliseconds: Int(record.time.nanoseconds / 1_000_000), text: text)
    lines.append(RunLog.Line(record: records.count, ordinal: ordinal, event: event))
    switch activity {
    case .lost, .clientMessageLost: lines[lines.count - 1].parts = [(activity, "")]
    case .met(.message, _), .responded: lines[lines.count - 1].isPlainDelivery = record.label == nil
    default: break
    }
  }
}

extension RunLog.Line {
  /// The number of applied entries that a line lists. One event can apply hundreds.
  private static let maxApplied = 2

  /// What the event brought about.
  var effects: [Trace.Activity] { parts.map(\.activity) }

  /// The line with its complete text. Disk operations are left to the full trace.
  var described: Diagnosis.Event {
    var event = event
    guard event.number != nil else {
      let routes = parts.compactMap(\.activity.lostRoute)
      guard routes.count > 1, let label = parts.last?.text else { return event }
      event.text = "\(routes.count) messages are \(label.isEmpty ? "lost" : "dropped")\(label)"
      if routes.count <= 4 { event.text += ": \(routes.joined(separator: ", "))" }
      return event
    }
    let applied = parts.indices.filter { if case .applied = parts[$0].activity { true } else { false } }
    var subject = ""
    var effects = ""
    for (index, (activity, text)) in parts.enumerated() {
      var phrase = text.drop { $0 != " " }
      switch activity {
      case .wrote, .synced: continue
      case .applied where applied.count > Self.maxApplied:
        guard index == applied.last else { continue }
        phrase = " applies \(applied.count) entries, the last" + phrase.dropFirst(" applies".count)
      default: break
      }
      let name = String(text.prefix { $0 != " " })
      effects += (name == subject ? "," : effects.isEmpty ? name : "; \(name)") + phrase
      subject = name
    }
    if !effects.isEmpty { event.text += "; \(effects)" }
    if isPlainDelivery { event.effects = effects }
    return event
  }
}

extension Trace.Activity {
  /// Describes a new candidate or a vote more directly than the server's state does.
  fileprivate func summary(after event: Trace.Activity) -> String? {
    guard case .became(let view, let id) = self else { return nil }
    if case .candidate = view.role { return "\(id) is a candidate in term \(view.term)" }
    guard case .met(.message(let message, let sender), _) = event, view.vote == sender,
      [.requestVote, .requestVoteInTransfer].contains(message.kind)
    else { return nil }
    return "\(id) votes for \(sender) in term \(view.term)"
  }

  /// The sender and the receiver, if the record is the loss of a message.
  fileprivate var lostRoute: String? {
    switch self {
    case .lost(let envelope, _): return "\(envelope.sender)→\(envelope.receiver)"
    case .clientMessageLost(let envelope, _):
      if case .request = envelope.content { return "\(envelope.client)→\(envelope.server)" }
      return "\(envelope.server)→\(envelope.client)"
    default: return nil
    }
  }
}

extension [Diagnosis.Event] {
  fileprivate func save(to file: FileHandle?) {
    guard let file else { return }
    let encoder = JSONEncoder()
    file.write(reduce(into: Data()) { $0 += ((try? encoder.encode($1)) ?? Data()) + [UInt8(ascii: "\n")] })
  }
}

extension String {
  fileprivate func prefix(through marker: String) -> Substring {
    self[..<(firstRange(of: marker)?.upperBound ?? endIndex)]
  }
}
