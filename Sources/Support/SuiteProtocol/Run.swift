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
}
