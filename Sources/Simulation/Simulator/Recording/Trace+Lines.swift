import Vocabulary

extension Trace.Activity {
  /// Returns the recording line for this event or effect, or nil if another line covers it. The description is computed
  /// lazily, because most lines do not need it.
  func line(arriving number: Int?, in chart: Chart) -> JSONLine? {
    var text: String { chart.text(for: self) }
    return switch self {
    case .met(let event, let id): event.line(at: id, arriving: number, in: chart)
    case .fired(let timer, let id): JSONLine("timeout", by: id).with("timer", timer.name).with("text", text)
    // Sent messages are handled by `sending`.
    case .became, .sent, .clientMessageSent: nil
    case .answered(_, let id), .compacted(_, let id), .changed(_, let id), .announced(_, let id), .restored(_, let id):
      JSONLine("effect", by: id).with("text", text)
    case .lost(let envelope, let reason): JSONLine("lose").with("n", envelope.number).with("text", reason.chartText)
    case .started(let timer, let id, let end): JSONLine("arm", by: id).with("timer", timer.name).with("until", end)
    case .stopped(let timer, let id): JSONLine("disarm", by: id).with("timer", timer.name)
    case .wrote(let write, let id): JSONLine("write", by: id).with("text", write.description)
    case .synced(let id): JSONLine("sync", by: id)
    case .applied(_, let index, let id): JSONLine("apply", by: id).with("index", index.number)
    case .crashed(let id): JSONLine("crash", by: id)
    case .paused(let id): JSONLine("pause", by: id)
    case .noted(let text): JSONLine("note").with("text", text)
    case .called, .responded, .retried, .reported, .clientMessageLost, .retryStarted, .retryStopped:
      clientLine(arriving: number, in: chart)
    }
  }

  /// Whether a server or a client receives a message.
  var isReceipt: Bool {
    switch self {
    case .met(.message, _), .met(.request, _), .responded: true
    default: false
    }
  }

  /// Returns the line, description and data for a sent message, or nil for any other record.
  func sending(_ wording: Wording) -> (line: JSONLine, text: String, data: RecordData)? {
    switch self {
    case .sent(let envelope):
      let message = envelope.message
      let receiver = envelope.receiver
      let line = JSONLine("send", by: envelope.sender).with("to", receiver).with("n", envelope.number)
      return (line.with("term", message.term.number), message.description, RecordData(message))
    case .clientMessageSent(let envelope):
      switch envelope.content {
      case .request(let request):
        var line = JSONLine("send", by: envelope.client).with("to", envelope.server).with("n", envelope.number)
        if let (term, label) = wording.presentation?.entriesInRequest(request) {
          line = line.with("entries") {
            $0.number(term.number)
            $0.string(label)
          }
        }
        return (line, wording.request(request), RecordData(request, wording))
      case .response(let response):
        let line = JSONLine("send", by: envelope.server).with("to", envelope.client).with("n", envelope.number)
        return (line, wording.response(response), RecordData(response, wording))
      }
    default: return nil
    }
  }

  /// Returns the line for an event that involves a client.
  private func clientLine(arriving number: Int?, in chart: Chart) -> JSONLine? {
    var text: String { chart.text(for: self) }
    return switch self {
    case .called(_, let id): JSONLine("call", by: id).with("text", text)
    case .responded(let response, let server, let id):
      JSONLine("receive", by: id).with(messageNumbered: number) { $0.with("from", server).with("text", text) }
        .with(clientState: chart.wording.decoder.clientState(response))
    case .retried(let id): JSONLine("timeout", by: id).with("timer", "retry")
    case .reported(let outcome, let id):
      JSONLine("return", by: id).with("text", text).with(role: chart.wording.presentation?.clientRole(outcome))
    case .clientMessageLost(let envelope, let reason):
      JSONLine("lose").with("n", envelope.number).with("text", reason.chartText)
    case .retryStarted(let id, let end): JSONLine("arm", by: id).with("timer", "retry").with("until", end)
    case .retryStopped(let id): JSONLine("disarm", by: id).with("timer", "retry")
    default: nil
    }
  }
}

extension Step.Event {
  fileprivate func line(at id: ServerID, arriving number: Int?, in chart: Chart) -> JSONLine {
    var text: String { chart.text(for: .met(self, id)) }
    return switch self {
    case .boot: JSONLine("start", by: id)
    case .message(let message, let sender):
      JSONLine("receive", by: id).with(messageNumbered: number) {
        $0.with("from", sender).with("term", message.term.number).with("text", text)
      }
    case .request(_, let client):
      JSONLine("receive", by: id).with(messageNumbered: number) { $0.with("from", client).with("text", text) }
    case .timer(let timer): JSONLine("timeout", by: id).with("timer", timer.name)
    case .proposal, .snapshot, .change, .reset, .transfer, .resumption, .crash:
      JSONLine("event", by: id).with("text", text)
    }
  }
}

extension JSONLine {
  fileprivate consuming func with(_ name: StaticString, _ time: Instant) -> JSONLine {
    with(name, time.nanoseconds)
  }

  /// Adds a client's new role, if it has one.
  fileprivate consuming func with(role: (name: String, term: Term)?) -> JSONLine {
    guard let role else { return self }
    return with("clientRole") {
      $0.string(role.name)
      $0.number(role.term.number)
    }
  }

  /// Adds what a client has learned, if anything.
  fileprivate consuming func with(clientState state: (text: String, version: Int)?) -> JSONLine {
    guard let state else { return self }
    return with("clientState") {
      $0.string(state.text)
      $0.number(state.version)
    }
  }

  /// Adds the message's number. A message that a test constructed has no number, so `describe` adds its details.
  fileprivate consuming func with(
    messageNumbered number: Int?, orElse describe: (consuming JSONLine) -> JSONLine
  ) -> JSONLine {
    if let number { with("n", number) } else { describe(self) }
  }
}
