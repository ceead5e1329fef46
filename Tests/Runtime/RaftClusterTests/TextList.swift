import RaftCluster

/// A state machine that stores a list of texts. `append` returns the command's position among all commands, while
/// `reply` and `filler` produce results of a given size.
struct TextList: ReplicatedStateMachine, Codable {
  enum Command: Codable { case append(String), reply(bytes: Int) }
  enum Query: Codable { case all, filler(bytes: Int) }

  var texts: [String] = []

  mutating func apply(_ command: Command, at position: Int) -> String {
    switch command {
    case .append(let text): texts.append(text)
    case .reply(let bytes): return String(repeating: "x", count: bytes)
    }
    return "\(position)"
  }

  func answer(_ query: Query) -> [String] {
    if case .filler(let bytes) = query { [String(repeating: "x", count: bytes)] } else { texts }
  }
}

/// A later version of `TextList`, with a new command and a new property.
struct NewerTextList: ReplicatedStateMachine, Codable {
  enum Command: Codable { case append(String), clear }

  var texts: [String] = []
  var clearCount: Int?

  mutating func apply(_ command: Command, at position: Int) -> String {
    switch command {
    case .append(let text): texts.append(text)
    case .clear:
      texts = []
      clearCount = (clearCount ?? 0) + 1
    }
    return "\(position)"
  }

  func answer(_ query: TextList.Query) -> [String] { texts }
}

extension RaftClient<TextList> {
  @discardableResult
  func append(_ text: String) async throws(RaftError) -> Int {
    Int(try await submit(.append(text), timeout: TestService.timeout)) ?? 0
  }

  var texts: [String] { get async throws { try await query(.all, timeout: TestService.timeout) } }
}
