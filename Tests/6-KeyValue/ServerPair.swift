import Checkers
import KeyValue
import LabSuite
import Vocabulary

/// Two servers with different settings, connected by a network that delivers messages immediately.
struct ServerPair {
  private let settings: [ServerID: Settings]
  private var servers: [ServerID: Submitted<StoreServer>] = [:]
  private var messages: [(message: Message, sender: ServerID, receiver: ServerID)] = []
  private var sessions: [Request.Session] = []
  /// The number of C1's latest request, and its answer.
  private var requestNumber: UInt64 = 0
  private var answer: Response.Answer?

  init(_ first: Settings, _ second: Settings) throws {
    settings = [1: first, 2: second]
    for id in [1, 2] as [ServerID] { try start(id) }
  }

  /// Starts or restarts a server with its own settings.
  private mutating func start(_ id: ServerID) throws {
    let disk = DiskImage(savedState: servers[id]?.persistent ?? PersistentState())
    let configuration = Configuration(voters: [1, 2])
    servers[id] = try lab.start(id, in: configuration, settings: settings[id] ?? Settings(), from: disk).server
  }

  /// Performs a server's effects and delivers messages until none are left.
  private mutating func perform(_ effects: [Effect]?, of id: ServerID) {
    record(effects ?? [], of: id)
    while !messages.isEmpty {
      let (message, sender, receiver) = messages.removeFirst()
      record(servers[receiver]?.receive(message, from: sender) ?? [], of: receiver)
    }
  }

  /// Queues the messages among a server's effects, and stores the answer to the latest request.
  private mutating func record(_ effects: [Effect], of id: ServerID) {
    for case .send(let message, let receiver) in effects { messages.append((message, id, receiver)) }
    for (response, _) in effects.responses where response.number == requestNumber { answer = response.answer }
  }

  /// Makes `id` the leader. The other server is restarted first, because a leader ignores candidates.
  mutating func elect(_ id: ServerID) throws {
    if servers[id]?.status.isLeader == true { return }
    try start(id == 1 ? 2 : 1)
    perform(servers[id]?.timerFired(.election), of: id)
    try require(
      servers[id]?.status.isLeader == true, .progress(.coverage),
      "Expected \(id) to be elected, but it was not, so the test cannot continue.",
      advice: "Check that the service passes every event to the wrapped server and every effect to the host.")
  }

  /// Sends a new request from C1, and returns its answer.
  private mutating func request(_ call: Request.Call, at leader: ServerID) -> Response.Answer? {
    requestNumber += 1
    answer = nil
    perform(servers[leader]?.receive(Request(number: requestNumber, call), from: 1), of: leader)
    return answer
  }

  mutating func openSessions(_ count: Int, at leader: ServerID) throws {
    for _ in 0..<count {
      guard case .opened(let session)? = request(.open, at: leader) else {
        throw Violation(
          .progress(.sessions), "Expected the leader \(leader) to open a session, but it answered \(describe(answer)).",
          advice: openingAdvice)
      }
      sessions.append(session)
    }
  }

  /// Returns how many of the opened sessions can still execute a command.
  mutating func usableSessions(at leader: ServerID) -> Int {
    let command = StoreCommand.put("a", []).bytes
    return sessions.count { session in
      if case .done? = request(.command(command, in: session), at: leader) { true } else { false }
    }
  }

  /// Checks that both servers have the same replicated state.
  mutating func expectEqualStates() throws {
    // Send a heartbeat so that the follower learns the commit index.
    for id in [1, 2] as [ServerID] where servers[id]?.status.isLeader == true {
      perform(servers[id]?.timerFired(.heartbeat), of: id)
    }
    let first = servers[1]?.stateMachineSnapshot?.data
    let second = servers[2]?.stateMachineSnapshot?.data
    // The same bytes in another order may encode the same state.
    try require(
      first == second,
      first?.sorted() == second?.sorted() ? .convention(.stateMachineSafety) : .safety(.stateMachineSafety),
      "Expected S1 and S2 to produce the same snapshot after applying the same entries, but the bytes differ.",
      advice: "Does the state depend on a server's own settings, or on the iteration order of a Dictionary or Set?")
  }
}
