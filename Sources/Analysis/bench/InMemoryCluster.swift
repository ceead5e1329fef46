import Simulator
import Vocabulary

/// Three servers in one thread, without a simulated world: every message arrives, at once and in order.
///
/// It measures the servers' own work: the network and the clocks cost nothing.
struct InMemoryCluster<Server: ReplicatedLog> {
  private struct Envelope {
    let message: Message
    let sender: Int
    let receiver: Int
  }

  private(set) var servers: [Server] = []
  private var disks = Array(repeating: MemoryDisk(), count: 3)
  /// The messages that are being delivered, and those that were sent meanwhile.
  private var arriving: [Envelope?] = []
  private var sent: [Envelope?] = []
  private var nextEnvelope = 0
  /// The number of entries that S1 has applied.
  private(set) var applied = 0
  /// The clients of a service, those that are idle, and how many calls have completed.
  var clients: [BenchmarkClient] = []
  var idle: [Int] = []
  private(set) var completed = 0
  /// The number of messages sent between servers.
  private(set) var messages = 0

  /// Creates a cluster and elects S1.
  init(_: Server.Type, settings: Settings = Settings()) {
    let configuration = Configuration(voters: [1, 2, 3])
    for serverIndex in 0..<3 {
      guard
        let (server, effects) = try? Server.boot(
          ServerID(serverIndex + 1), in: configuration, settings: settings, from: disks[serverIndex].image)
      else { preconditionFailure("a server does not start from an empty disk") }
      servers.append(server)
      perform(effects, of: serverIndex)
    }
    perform(servers[0].timerFired(.election), of: 0)
    deliverAll()
  }

  /// Commits this many entries, with this many proposals waiting to be committed at any time. With group commit,
  /// consecutive proposals share a write and a sync.
  mutating func commit(_ count: Int, inFlight: Int, command: [UInt8], groupCommit: Bool = false) {
    let target = applied + count
    var proposed = applied
    while applied < target {
      var group = GroupCommit()
      while proposed < min(target, applied + inFlight) {
        // Give each proposal its own buffer, as separate clients would.
        var bytes = command
        bytes[0] = UInt8(truncatingIfNeeded: proposed)
        let (_, effects) = servers[0].propose(bytes)
        if groupCommit { group.add(effects) } else { perform(effects, of: 0) }
        proposed += 1
      }
      perform(group.effects, of: 0)
      guard deliver() else { return }
    }
    deliverAll()
  }

  /// Delivers a client's request to the leader.
  mutating func request(_ request: Request, from client: Int) {
    perform(servers[0].receive(request, from: ClientID(client + 1)), of: 0)
  }

  private mutating func receive(_ response: Response, at client: Int) {
    guard response.number == clients[client].number else { return }
    if case .opened(let session) = response.answer { clients[client].session = session }
    completed += 1
    idle.append(client)
  }

  /// Fires the leader's heartbeat timer, and delivers the resulting messages.
  mutating func sendHeartbeats() {
    perform(servers[0].timerFired(.heartbeat), of: 0)
    deliverAll()
  }

  mutating func deliverAll() {
    while deliver() {}
  }

  mutating func deliver() -> Bool {
    if nextEnvelope == arriving.count {
      arriving.removeAll(keepingCapacity: true)
      swap(&arriving, &sent)
      nextEnvelope = 0
    }
    guard nextEnvelope < arriving.count, let envelope = arriving[nextEnvelope].take() else { return false }
    nextEnvelope += 1
    perform(
      servers[envelope.receiver].receive(envelope.message, from: ServerID(envelope.sender + 1)), of: envelope.receiver)
    return true
  }

  private mutating func perform(_ effects: [Effect], of serverIndex: Int) {
    for effect in effects {
      switch effect {
      case .respond(let response, let client): receive(response, at: client.number - 1)
      case .send(let message, let receiver):
        messages += 1
        sent.append(Envelope(message: message, sender: serverIndex, receiver: receiver.number - 1))
      case .write(let write): try? disks[serverIndex].perform(write)
      case .sync: try? disks[serverIndex].sync()
      case .apply: if serverIndex == 0 { applied += 1 }
      case .takeSnapshot(let index): compact(serverIndex, through: index)
      case .arm, .disarm, .restore, .announce, .reportTransfer: break
      }
    }
  }

  /// Compacts a server's log with a snapshot of its state machine, or with a placeholder if it has none.
  private mutating func compact(_ serverIndex: Int, through index: Index) {
    let (last, data) = servers[serverIndex].stateMachineSnapshot ?? (index, [UInt8](repeating: 0, count: 16))
    let (_, effects) = servers[serverIndex].compact(through: last, data)
    perform(effects, of: serverIndex)
  }
}

/// A minimal client: its session and its last request number.
struct BenchmarkClient {
  var session: Request.Session?
  var number: UInt64 = 0
}
