import Vocabulary

/// The messages. Fields have the paper's names.
extension RecordData {
  init(_ message: Message) {
    switch message {
    case .requestVote(let request): self.init("RequestVote", request.last.fields("lastLog"))
    case .requestVoteInTransfer(let request):
      self.init("RequestVote", request.last.fields("lastLog") + [.flag("transfer", true)])
    case .requestVoteReply(let reply):
      self.init("RequestVoteReply", [.flag("voteGranted", reply.granted)], isRefusal: !reply.granted)
    case .appendEntries(let request):
      let rest: [Field] = [
        .number("entries", request.entries.count), .number("leaderCommit", request.commitIndex.number),
      ]
      self.init("AppendEntries", request.previous.fields("prevLog") + rest)
    case .appendEntriesReply(let reply): self.init(reply.outcome)
    case .installSnapshot(let request):
      let chunk: [Field] = [
        .number("offset", request.offset), .number("end", request.offset + request.data.count),
        .flag("done", request.isLast),
      ]
      self.init("InstallSnapshot", request.snapshot.last.fields("lastIncluded") + chunk)
    case .installSnapshotReply(let reply): self.init(reply.outcome)
    case .preVote(let request):
      self.init("PreVote", [.number("proposedTerm", request.term.number)] + request.last.fields("lastLog"))
    case .preVoteReply(let reply):
      self.init("PreVoteReply", [.flag("voteGranted", reply.granted)], isRefusal: !reply.granted)
    case .timeoutNow: self.init("TimeoutNow")
    case .confirmLeadership(let request): self.init("ConfirmLeadership", [.number("round", request.round.number)])
    case .confirmLeadershipReply(let reply): self.init("ConfirmLeadershipReply", [.number("round", reply.round.number)])
    case .readIndex(let request): self.init("ReadIndex", request.read.fields)
    case .readIndexReply(let reply):
      self.init("ReadIndexReply", reply.read.fields + [.number("readIndex", reply.index.number)])
    }
  }

  private init(_ outcome: AppendEntries.Reply.Outcome) {
    let kind = "AppendEntriesReply"
    switch outcome {
    case .matched(let index): self.init(kind, [.number("matchIndex", index.number)])
    case .conflict(let previous, let hint):
      self.init(kind, previous.fields("prevLog") + hint.fields("hint"), isRefusal: true)
    case .refused: self.init(kind, isRefusal: true)
    }
  }

  private init(_ outcome: InstallSnapshot.Reply.Outcome) {
    let kind = "InstallSnapshotReply"
    switch outcome {
    case .received(let last, let bytes):
      self.init(kind, last.fields("lastIncluded") + [.number("bytesReceived", bytes)])
    case .installed(let index): self.init(kind, [.number("lastIncludedIndex", index.number), .flag("installed", true)])
    case .refused: self.init(kind, isRefusal: true)
    }
  }

  init(_ request: Request, _ wording: Wording) {
    var common: [Field] = [.number("request", request.number)]
    guard case .command(let bytes, let session) = request.call else {
      self.init("OpenSession", common + [.text("command", "open a session")], label: "open")
      return
    }
    if session != .zero { common.append(.number("session", session.number)) }
    if let consistency = request.consistency {
      common.append(.text("consistency", consistency == .stale ? "stale" : "linearizable"))
    }
    let text = wording.request(request)
    let command = text == request.description ? bytes.contentInWords : text
    self =
      wording.decoder.request(request) ?? RecordData("Request", [.text("command", command)], label: bytes.label ?? "")
    fields = common + fields
  }

  init(_ response: Response, _ wording: Wording) {
    let isRefusal =
      switch response.answer {
      case .opened, .done, .resultNotKept: false
      case .redirected, .refused, .busy, .expired: true
      }
    let text = wording.response(response)
    let prefix = "#\(response.number) "
    let answer = text.utf8.starts(with: prefix.utf8) ? String(text.dropFirst(prefix.count)) : text
    self = wording.decoder.response(response) ?? RecordData("Response", isRefusal: isRefusal)
    fields = [.number("request", response.number), .text("answer", answer)] + fields
  }
}

extension LogPosition {
  fileprivate func fields(_ prefix: String) -> [RecordData.Field] {
    [.number(prefix + "Term", term.number), .number(prefix + "Index", index.number)]
  }
}

extension ReadID {
  fileprivate var fields: [RecordData.Field] { [.text("client", client.description), .number("request", number)] }
}

extension [UInt8] {
  /// The bytes as text without quotation marks, if they are short and printable.
  var label: String? { shortText == nil ? nil : String(decoding: self, as: UTF8.self) }
}
