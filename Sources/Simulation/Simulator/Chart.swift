import Vocabulary

/// Draws a trace for a terminal, with one column per server, time running downward, and descriptions on the right.
///
///        ms   S1     S2     S3
///   151.204    @      │      │     S1's election timer expires
///   153.020    o─────>│      │     t1 RequestVote, log ends at 0.0 S1→S2
///   153.713    o──────┼────x │     t1 heartbeat S1→S3 is lost
struct Chart: Sendable {
  private let servers: Int
  /// The number of clients.
  var clients = 0
  var wording = Wording()
  /// The maximum number of clients that get their own columns. If there are more, all clients share one column.
  private var clientColumns = 8
  /// The distance between columns. It shrinks when there are many columns, to leave room for the descriptions.
  private var columnWidth = 6
  private let timeWidth = 10
  /// The minimum width of the descriptions.
  private static let minTextWidth = 24

  init(servers: Int) {
    self.servers = servers
  }

  /// The column headings.
  var header: String {
    let clientNames = clients > clientColumns ? ["C1–C\(clients)"] : (0..<clients).map { "C\($0 + 1)" }
    let names = ServerSet(first: servers).map { $0.description } + clientNames
    let columns = names.dropLast().map { $0.padded(to: columnWidth) } + names.suffix(1)
    return "ms".leftPadded(to: timeWidth) + "  " + columns.joined()
  }

  /// Returns the description of an event or effect.
  func text(for activity: Trace.Activity) -> String { drawing(of: activity).text }

  /// Returns the chart line for a record.
  func line(for record: Trace.Record) -> String {
    let (lanes, text) = drawing(of: record.activity)
    return record.time.description.leftPadded(to: timeWidth) + "  " + lanes + " " + text + record.remark
  }

  /// Returns a copy of the chart whose layout fits a terminal of the given width.
  func fitting(columns: Int) -> Chart {
    var chart = self
    if laneCount > 4 { chart.columnWidth = 4 }
    if columns - timeWidth - laneCount * chart.columnWidth - 3 < Self.minTextWidth { chart.clientColumns = 1 }
    return chart
  }

  /// Returns the chart lines for a record, wrapping its description to the given width.
  func lines(for record: Trace.Record, columns: Int) -> [String] {
    let (lanes, text) = drawing(of: record.activity)
    let width = max(Self.minTextWidth, columns - timeWidth - lanes.count - 3)
    var rows: [String] = []
    for word in (text + record.remark + record.activity.configurations).split(separator: " ") {
      if let last = rows.last, last.count + 1 + word.count <= width - (rows.count > 1 ? 2 : 0) {
        rows[rows.count - 1] = last + " " + word
      } else {
        rows.append(String(word))
      }
    }
    return rows.enumerated().map { number, row in
      number == 0
        ? record.time.description.leftPadded(to: timeWidth) + "  " + lanes + " " + row
        : "".leftPadded(to: timeWidth) + "  " + self.lanes(at: nil, "") + "   " + row
    }
  }

  private func drawing(of activity: Trace.Activity) -> (lanes: String, text: String) {
    switch activity {
    case .met(let event, let id): drawing(of: event, at: id)
    case .fired(let timer, let id): (lanes(id, "@"), "\(id)'s \(timer) timer expires (forced by the test)")
    case .became(let view, let id): (lanes(id, "*"), "\(id) \(wording.state(view))")
    // The client gets its answer only when the entry is applied.
    case .answered(.accepted(let position), let id): (lanes(id, "p"), "\(id) appends the command at \(position)")
    case .answered(let answer, let id): (lanes(id, "p"), "\(id) replies to the client: \(answer)")
    case .compacted(let answer, let id): (lanes(id, "c"), "\(id)'s log: \(answer)")
    case .changed(let answer, let id): (lanes(id, "m"), "\(id) replies to the administrator: \(answer)")
    case .announced(let outcome, let id): (lanes(id, "m"), "\(id) reports to the administrator: \(outcome)")
    case .sent(let envelope): (lanes(envelope.sender, "o"), "\(envelope.chartText) is sent")
    case .lost(let envelope, let reason):
      (arrow(column(envelope.sender), column(envelope.receiver), "x"), "\(envelope.chartText) \(reason.chartText)")
    case .started(let timer, let id, let end): (lanes(id, "·"), "\(id)'s \(timer) timer is armed until \(end)")
    case .stopped(let timer, let id): (lanes(id, "·"), "\(id)'s \(timer) timer is canceled")
    case .wrote(let write, let id): (lanes(id, "w"), "\(id) \(write)")
    case .synced(let id): (lanes(id, "s"), "\(id) syncs its disk")
    case .applied(let entry, let index, let id):
      (lanes(id, "a"), "\(id) applies \(entry.term).\(index), \(wording.content(of: entry))")
    case .restored(let snapshot, let id): (lanes(id, "a"), "\(id) restores the snapshot through \(snapshot.last)")
    case .crashed(let id): (lanes(id, "†"), "\(id) crashes")
    case .paused(let id): (lanes(id, "="), "\(id) is paused")
    case .noted(let text): (lanes(at: nil, ""), "— \(text)")
    case .called, .responded, .retried, .reported, .clientMessageSent, .clientMessageLost, .retryStarted, .retryStopped:
      clientDrawing(of: activity)
    }
  }

  private func drawing(of event: Step.Event, at id: ServerID) -> (lanes: String, text: String) {
    switch event {
    case .boot: (lanes(id, "^"), "\(id) starts")
    case .message(let message, let sender):
      (arrow(column(sender), column(id), ">"), "\(message.chartText) \(sender)→\(id)")
    case .request(let request, let client):
      (arrow(column(client), column(id), ">"), "\(wording.request(request)) \(client)→\(id)")
    case .timer(let timer): (lanes(id, "@"), "\(id)'s \(timer) timer expires")
    case .proposal(let command): (lanes(id, "p"), "a client proposes \(Entry.Content.command(command)) to \(id)")
    case .snapshot(let index, let data):
      (lanes(id, "c"), "\(id)'s state machine returns a snapshot through \(index), \(data.sizeInWords)")
    case .change(let change): (lanes(id, "m"), "an administrator asks \(id) to \(change)")
    case .reset(let voters): (lanes(id, "m"), "an administrator resets \(id)'s cluster to \(voters)")
    case .transfer(let target):
      (lanes(id, "m"), "an administrator asks \(id) to transfer its leadership\(target.map { " to \($0)" } ?? "")")
    case .resumption: (lanes(id, "="), "\(id) resumes")
    case .crash: (lanes(id, "†"), "\(id) crashes")
    }
  }

  /// Draws an event that involves a client.
  private func clientDrawing(of activity: Trace.Activity) -> (lanes: String, text: String) {
    switch activity {
    case .called(let command, let id): (lanes(id, "u"), "\(id)'s user submits \(wording.command(command))")
    case .responded(let response, let server, let id):
      (arrow(column(server), column(id), ">"), "\(wording.response(response)) \(server)→\(id)")
    case .retried(let id): (lanes(id, "@"), "\(id)'s retry timer expires")
    case .reported(let outcome, let id): (lanes(id, "u"), "\(id) reports to its user: \(wording.outcome(outcome))")
    case .clientMessageSent(let envelope):
      (lanes(at: columns(of: envelope).from, "o"), "\(envelope.chartText(wording)) is sent")
    case .clientMessageLost(let envelope, let reason):
      (
        arrow(columns(of: envelope).from, columns(of: envelope).to, "x"),
        "\(envelope.chartText(wording)) \(reason.chartText)"
      )
    case .retryStarted(let id, let end): (lanes(id, "·"), "\(id)'s retry timer is armed until \(end)")
    case .retryStopped(let id): (lanes(id, "·"), "\(id)'s retry timer is canceled")
    default: (lanes(at: nil, ""), "")
    }
  }

  // MARK: Columns

  private func column(_ id: ServerID) -> Int { id.position }

  private func column(_ id: ClientID) -> Int { servers + (clients > clientColumns ? 0 : id.position) }

  private func columns(of envelope: ClientEnvelope) -> (from: Int, to: Int) {
    switch envelope.content {
    case .request: (column(envelope.client), column(envelope.server))
    case .response: (column(envelope.server), column(envelope.client))
    }
  }

  private var laneCount: Int { servers + (clients > clientColumns ? 1 : clients) }

  private func lanes(_ id: ServerID, _ mark: String) -> String { lanes(at: column(id), mark) }

  private func lanes(_ id: ClientID, _ mark: String) -> String { lanes(at: column(id), mark) }

  private func lanes(at column: Int?, _ mark: String) -> String {
    (0..<laneCount).map { ($0 == column ? mark : "│").padded(to: columnWidth) }.joined()
  }

  /// Draws an arrow between two columns. The `end` character shows whether the message arrived.
  private func arrow(_ sender: Int, _ receiver: Int, _ end: Character) -> String {
    var cells = Array(lanes(at: nil, ""))
    let start = sender * columnWidth
    let target = receiver * columnWidth
    guard cells.indices.contains(start), cells.indices.contains(target) else { return String(cells) }
    for cell in min(start, target)...max(start, target) { cells[cell] = cells[cell] == "│" ? "┼" : "─" }
    cells[start] = "o"
    cells[target] = end == ">" && target < start ? "<" : end
    return String(cells)
  }
}

extension Envelope {
  fileprivate var chartText: String { "\(message.chartText) \(sender)→\(receiver)" }
}

extension ClientEnvelope {
  fileprivate func chartText(_ wording: Wording) -> String {
    switch content {
    case .request(let request): "\(wording.request(request)) \(client)→\(server)"
    case .response(let response): "\(wording.response(response)) \(server)→\(client)"
    }
  }
}

extension Message {
  fileprivate var chartText: String { "t\(term) \(self)" }
}

extension Trace.Loss {
  /// A description that completes the sentence "The message …".
  var chartText: String {
    switch self {
    case .linkIsCut: "is lost: the link is cut"
    case .linkIsLossy: "is lost"
    case .receiverIsDown: "is lost: the receiver is down"
    case .dropped: "is dropped"
    }
  }
}

extension String {
  fileprivate func padded(to width: Int) -> String { self + String(repeating: " ", count: max(0, width - count)) }
  fileprivate func leftPadded(to width: Int) -> String { String(repeating: " ", count: max(0, width - count)) + self }
}
