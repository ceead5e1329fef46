import Vocabulary

/// A client that sends each call to a fixed set of servers and waits for a number of responses. It never retries.
struct QuorumClient: ServiceClient {
  private let servers: ServerSet
  /// The number of responses that complete a call, which need not be a majority.
  private let quorum: Int
  private let copies: Int
  /// The commands of the pending calls, oldest first. Only the oldest has been sent.
  private var pending: [[UInt8]] = []
  private var number: UInt64 = 0
  private var results: [ServerID: [UInt8]] = [:]
  /// The servers whose responses completed the last call.
  private(set) var lastQuorum = ServerSet()

  /// Creates a client that waits for `quorum` responses, and reports the longest result that is a prefix of at least
  /// `copies` of them.
  init(asking servers: ServerSet, waitingFor quorum: Int = 1, agreeing copies: Int = 1) {
    self.servers = servers
    self.quorum = quorum
    self.copies = copies
  }

  mutating func call(_ command: [UInt8]) -> [ClientEffect] {
    pending.append(command)
    return pending.count == 1 ? sendNext() : []
  }

  mutating func receive(_ response: Response, from server: ServerID) -> [ClientEffect] {
    guard !pending.isEmpty, response.number == number, case .done(let result) = response.answer else { return [] }
    results[server] = result
    guard results.count == quorum else { return [] }
    let outcome = CallOutcome.done(agreedResult)
    lastQuorum = ServerSet(results.keys)
    results = [:]
    pending.removeFirst()
    return [.report(outcome)] + sendNext()
  }

  mutating func retryTimerFired() -> [ClientEffect] { [] }

  private mutating func sendNext() -> [ClientEffect] {
    guard let command = pending.first else { return [] }
    number += 1
    // The models have no sessions, so the session ID is zero.
    return servers.map { .send(Request(number: number, .command(command, in: .zero)), to: $0) }
  }

  private var agreedResult: [UInt8] {
    let responses = ServerSet(results.keys).compactMap { results[$0] }
    let agreed = responses.filter { result in responses.count { $0.starts(with: result) } >= copies }
    return agreed.max { $0.count < $1.count } ?? []
  }
}
