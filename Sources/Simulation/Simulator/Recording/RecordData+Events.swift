import Vocabulary

/// The requests of users and administrators, and the answers to them.
extension RecordData {
  /// Returns nil if the line's other members say everything.
  init?(_ activity: Trace.Activity, _ wording: Wording) {
    switch activity {
    case .met(let event, _): self.init(event, wording)
    case .answered(.accepted(let position), _):
      self.init("appended", [.number("term", position.term.number), .number("index", position.index.number)])
    case .answered(.postponed(let reason), let id): self = .reply("refused for now: \(reason)", by: id, isRefusal: true)
    case .answered(let answer, let id): self = .reply(answer.description, by: id, isRefusal: true)
    case .changed(let answer, let id): self = .reply(answer.description, by: id, isRefusal: answer != .accepted)
    case .announced(let outcome, let id):
      let isDone = if case .done = outcome { true } else { false }
      self = .outcome(outcome.description, by: id, isRefusal: !isDone)
    case .compacted: self.init("compacted")
    case .restored(let snapshot, _): self.init("restored", [.number("index", snapshot.last.index.number)])
    case .called(let bytes, _):
      let text = wording.command(bytes)
      self.init("command", [.text("command", text == bytes.shortText ? bytes.label ?? text : text)])
    case .responded(let response, _, _): self.init(response, wording)
    case .reported(let outcome, _):
      let fields: [Field] = [.text("answer", wording.outcome(outcome))]
      switch outcome {
      case .done(let result) where !wording.decoder.isRefusal(result): self.init("done", fields)
      case .done, .refused: self.init("refused", fields)
      case .unknown: self.init("unknown", fields)
      }
    default: return nil
    }
  }

  private init?(_ event: Step.Event, _ wording: Wording) {
    switch event {
    case .boot, .timer: return nil
    case .message(let message, _): self.init(message)
    case .request(let request, _): self.init(request, wording)
    case .proposal(let bytes):
      let command = bytes.label ?? Entry.Content.command(bytes).description
      self.init("proposal", [.text("command", command)], label: bytes.label ?? "")
    case .snapshot(let index, _): self.init("snapshot", [.number("index", index.number)])
    case .change(let change):
      let voters: ServerSet =
        switch change {
        case .add(let id): [id]
        case .replace(let voters): voters
        case .remove, .setLearners: []
        }
      self.init("change", [.text("command", change.description), .servers("newVoters", voters)])
    case .reset(let voters): self.init("reset", [.text("command", "reset the cluster to \(voters)")])
    case .transfer(nil): self.init("transfer", [.text("command", "transfer its leadership")])
    case .transfer(let id?):
      self.init("transfer", [.text("command", "transfer its leadership to \(id)"), .text("target", id.description)])
    case .resumption: self.init("resumption")
    case .crash: self.init("crash")
    }
  }

  init(_ answer: TransferAnswer, by id: ServerID) {
    let isRefusal = if case .refused = answer { true } else { false }
    self = .reply(answer.description, by: id, isRefusal: isRefusal)
  }

  init(_ outcome: TransferOutcome, by id: ServerID) {
    let isRefusal = if case .givenUp = outcome { true } else { false }
    self = .outcome(outcome.description, by: id, isRefusal: isRefusal)
  }

  /// A server's immediate reply to a proposer or an administrator.
  private static func reply(_ answer: String, by id: ServerID, isRefusal: Bool) -> RecordData {
    RecordData("reply", [.text("server", id.description), .text("answer", answer)], isRefusal: isRefusal)
  }

  /// The end of an administrator's request that a server had accepted.
  private static func outcome(_ answer: String, by id: ServerID, isRefusal: Bool) -> RecordData {
    RecordData("outcome", [.text("server", id.description), .text("answer", answer)], isRefusal: isRefusal)
  }
}
