/// One simulated run: a number of servers, and a seed that decides all random choices.
package struct Run: Hashable, Codable, Sendable {
  /// What a test records if it calls the student's code directly.
  package static let direct = Run(servers: 0, seed: 0)

  package let servers: Int
  package let seed: UInt64

  package init(servers: Int, seed: UInt64) {
    self.servers = servers
    self.seed = seed
  }

  package var isSimulated: Bool { servers > 0 }

  /// The command that replays this run of a test. `sourceOption` is empty, or a flag with a leading space.
  package func replayCommand(lesson: Int, test: String, sourceOption: String) -> String {
    "swift run lab replay \(lesson) \(test.shellWord) --servers \(servers) --seed \(seed)\(sourceOption)"
  }
}

extension String {
  /// A path or a test's name as one word of a shell command. Both can contain backticks, spaces and quotes.
  package var shellWord: String {
    allSatisfy { $0.isLetter || $0.isNumber || "/_.-".contains($0) } ? self : "'\(replacing("'", with: #"'\''"#))'"
  }
}
