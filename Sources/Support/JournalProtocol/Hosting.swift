import Vocabulary

// Conversions between the journal's types and the types that a host understands. The journal has no sessions and no
// membership changes, so those fields of `Request` and `Response` are empty.

extension Request {
  /// Wraps a journal request. A node's response repeats the number.
  public init(number: UInt64, journal request: JournalRequest) {
    self.init(number: number, .command(request.encoding, in: .zero))
  }
}

extension JournalRequest {
  /// Unwraps a request. Returns nil if it is not a journal request.
  public init?(_ request: Request) {
    guard case .command(let bytes, _) = request.call else { return nil }
    try? self.init(encoding: bytes)
  }
}

extension Response {
  /// Wraps a node's reply to the request with this number.
  public init(to number: UInt64, journal reply: JournalReply) {
    self.init(to: number, .done(reply.encoding), members: [], asOf: .zero)
  }
}

extension JournalReply {
  /// Unwraps a response. Returns nil if it is not a journal reply.
  public init?(_ response: Response) {
    guard case .done(let bytes) = response.answer else { return nil }
    try? self.init(encoding: bytes)
  }
}

extension JournalCommand {
  /// The command as an argument for `ServiceClient.call`.
  public var bytes: [UInt8] { encoding }

  /// Decodes a command. Returns nil if the bytes are not one.
  public init?(_ bytes: [UInt8]) { try? self.init(encoding: bytes) }
}

extension JournalResult {
  /// The result as the outcome of a successful call.
  public var outcome: CallOutcome { .done(encoding) }

  /// Returns the result of a successful call, or nil for any other outcome.
  public init?(_ outcome: CallOutcome) {
    guard case .done(let bytes) = outcome else { return nil }
    try? self.init(encoding: bytes)
  }
}

extension Status {
  /// Shows a journal node as a follower whose term is its promise, and whose commit index is its last finalized edit.
  public init(promise: Epoch, segments: [Segment]) {
    func position(of copy: Segment?) -> LogPosition {
      copy.map { LogPosition(term: $0.epoch, index: $0.end.advanced(by: -1)) } ?? .origin
    }
    self.init(
      term: promise, vote: nil, role: .follower(of: nil), last: position(of: segments.last { !$0.edits.isEmpty }),
      commitIndex: position(of: segments.last { $0.isFinalized }).index)
  }
}

extension PersistentState {
  /// Shows a journal node's edits as a log. Each entry has the epoch of its copy as its term. An entry with term zero
  /// marks a gap: the node lacks that segment, or has only an outdated, unfinalized copy of it.
  public init(promise: Epoch, segments: [Segment]) {
    let copies = segments.filter { !$0.edits.isEmpty }
    var entries: [Entry] = []
    for copy in copies where copy.isFinalized || copy.first == copies.last?.first {
      let gap = max(0, copy.first.intValue - 1 - entries.count)
      entries += Array(repeating: Entry(term: .zero, .noop), count: gap)
      entries += copy.edits.map { Entry(term: copy.epoch, .command($0)) }
    }
    self.init(term: promise, entries: entries)
  }
}
