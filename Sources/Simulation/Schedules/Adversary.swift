import Checkers
import Simulator
import Vocabulary

/// Continues a run in search of harm, by controlling the network, the timers and the crashes.
///
/// It only appends commands to a schedule, so its runs are honest: every message that it delivers was sent in the run.
/// It depends on nothing but its seed, and its effort is counted in events.
package struct Adversary<Server: RaftServer> {
  package private(set) var runner: ScheduleRunner<Server>
  let users: Users<Server>?
  var random: Random
  /// The messages that are neither delivered nor lost yet, oldest first.
  var inFlight: [SentMessages.Item]
  /// The server that it elected last.
  var favorite: ServerID = 1
  /// The client whose call it ran last.
  var caller: ClientID?
  /// The servers that leaders and clients do not reach, so that whatever is wrong with them stays.
  var shunned: ServerSet = []
  /// The number of committed entries when it last tried to make the cluster lose one.
  var threatened = 0
  /// The last term in which it tried to elect a second leader.
  var contested = Term.zero
  /// Whether the current move has already tried to split the cluster between two configurations.
  var isSplitting = false
  /// The end of the last wait. The cluster's clock advances only with a command.
  private var earliest = Instant.start
  /// The probability that a server crashes during an event.
  private let crashRate: Double

  /// Creates an adversary that takes over from the commands that `runner` has executed.
  package init(continuing runner: ScheduleRunner<Server>, users: Users<Server>?, seed: UInt64) {
    self.runner = runner
    self.users = users
    var random = Random(seed: seed)
    // A crash costs a Raft group an election, so its attacks can afford fewer.
    let rate = runner.cluster.groups.isEmpty ? 0.1 : 0.04
    crashRate = Server.writesToDisk && random.chance(0.7) ? rate : 0
    self.random = random
    inFlight = runner.messages.items.suffix(24).filter { !$0.isDelivered }
  }

  var cluster: CheckedCluster<Server> { _read { yield runner.cluster } }

  func leads(_ id: ServerID) -> Bool { cluster.status(id)?.isLeader == true }

  func term(of id: ServerID) -> Term { cluster.status(id)?.term ?? .zero }

  var latestTerm: Term { cluster.servers.map(term).max() ?? .zero }

  func configuration(of id: ServerID) -> Configuration {
    cluster.status(id)?.configuration ?? cluster.simulation.configuration
  }

  /// Makes random moves for a few hundred events at most, and exploits every weakness that they expose.
  package mutating func attack() throws(Violation) {
    let events = pick([60, 120, 240]) * (users?.effort ?? 1)
    let end = runner.executed.count + events
    let suspect = runner.executed.last?.server
    for id in cluster.servers { try handle(.boot, at: id) }
    try exploit()
    if let suspect { try open(against: suspect) }
    // Each attack has its own mix of moves, because many bugs appear only if one is frequent or another is absent.
    let moves = availableMoves.flatMap { Array(repeating: $0, count: pick($0.weights)) }
    for _ in 0..<events where runner.executed.count < end {
      try make(pick(moves))
      try exploit()
    }
    try conclude()
  }

  // MARK: Commands

  /// Executes a command a millisecond after the previous one.
  mutating func execute(_ action: ScheduledCommand.Action, crash: ScheduledCommand.Crash? = nil) throws(Violation) {
    try wait(.milliseconds(1))
    try execute(action, at: earliest, crash: crash)
  }

  private mutating func execute(_ action: ScheduledCommand.Action, at time: Instant, crash: ScheduledCommand.Crash?)
    throws(Violation)
  {
    let sent = runner.messages.items.count
    var command = ScheduledCommand(id: (runner.executed.last?.id ?? -1) + 1, time: time, action, crash: crash)
    if crash == nil, command.server != nil, random.chance(crashRate) { command.crash = randomCrash() }
    let earlier = command.server.flatMap { cluster.status($0)?.configurationIndex }
    try runner.execute(command)
    inFlight += runner.messages.items[sent...]
    // A leader's new configuration may be dangerous only until it has been replicated.
    if let id = command.server, leads(id), cluster.status(id)?.configurationIndex != earlier, changesMembers {
      try exploitSplit()
    }
    if command.crash != nil, let id = command.server { try execute(.handle(.boot, id), at: cluster.now, crash: nil) }
  }

  mutating func handle(_ event: Step.Event, at id: ServerID) throws(Violation) { try execute(.handle(event, id)) }

  mutating func deliver(_ item: SentMessages.Item) throws(Violation) { try execute(.deliver(item.route, item.origin)) }

  /// Has a server compact its log, or hands it a snapshot that it requested earlier. It often crashes meanwhile.
  mutating func compact(_ id: ServerID) throws(Violation) {
    guard Server.compactsLog else { return }
    try execute(.handle(.snapshot(through: .zero, []), id), crash: random.chance(8 * crashRate) ? randomCrash() : nil)
  }

  mutating func restart(_ id: ServerID) throws(Violation) {
    if random.chance(0.3) { try compact(id) }
    try execute(.handle(.crash, id), crash: ScheduledCommand.Crash(unperformed: 0))
  }

  /// Delivers up to `limit` messages between these servers and `client`, in order.
  mutating func talk(
    _ group: ServerSet, and client: ClientID? = nil, limit: Int,
    until isDone: (borrowing CheckedCluster<Server>) -> Bool = { _ in false }
  ) throws(Violation) {
    for _ in 0..<limit {
      guard !isDone(cluster), let next = inFlight.firstIndex(where: { $0.route.connects(group, client) }) else {
        return
      }
      try deliver(inFlight.remove(at: next))
    }
  }

  /// Removes messages from the network, and returns them.
  mutating func take(_ isTaken: (ScheduledCommand.Route) -> Bool) -> [SentMessages.Item] {
    defer { inFlight.removeAll { isTaken($0.route) } }
    return inFlight.filter { isTaken($0.route) }
  }

  /// Raft's safety does not depend on time, but a lease does. With leases, every timer expires when it is due.
  mutating func wait(_ duration: Duration) throws(Violation) {
    earliest = max(earliest, cluster.now) + (runner.usesLeases ? duration : .milliseconds(1))
    for _ in 0..<200 where runner.usesLeases {
      guard let (deadline, timer, id) = nextTimer, deadline <= earliest else { return }
      try execute(.handle(.timer(timer), id), at: max(deadline, cluster.now), crash: nil)
      if cluster.simulation.world.deadline(of: timer, at: id) == deadline { break }
    }
    // Time must not skip the timers that are still due.
    if runner.usesLeases { earliest = cluster.now + .milliseconds(1) }
  }

  private var nextTimer: (deadline: Instant, timer: Timer, id: ServerID)? {
    var next: (deadline: Instant, timer: Timer, id: ServerID)?
    for id in cluster.servers {
      for timer in cluster.simulation.world.armedTimers(of: id) {
        guard let deadline = cluster.simulation.world.deadline(of: timer, at: id) else { continue }
        if deadline < next?.deadline ?? .distantFuture { next = (deadline, timer, id) }
      }
    }
    return next
  }

  // MARK: Random choices

  mutating func pick<Element>(_ elements: [Element]) -> Element { elements[number(below: elements.count)] }

  mutating func number(below bound: Int) -> Int { Int(random.below(UInt64(bound))) }

  mutating func subset(of servers: ServerSet, probability: Double) -> ServerSet {
    ServerSet(servers.filter { _ in random.chance(probability) })
  }

  private mutating func randomCrash() -> ScheduledCommand.Crash {
    var faults = MemoryDisk.Faults()
    faults.tearsWrites = random.chance(0.5)
    faults.forgetsAnyWrite = random.chance(0.5)
    return ScheduledCommand.Crash(unperformed: number(below: 5), faults: faults, random: Random(seed: random.next()))
  }
}

extension ScheduledCommand.Route {
  /// These three are nil unless the message is between two servers.
  var kind: Message.Kind? { if case .message(let kind, _, _) = self { kind } else { nil } }
  var sender: ServerID? { if case .message(_, let sender, _) = self { sender } else { nil } }
  var receiver: ServerID? { if case .message(_, _, let receiver) = self { receiver } else { nil } }

  var client: ClientID? {
    switch self {
    case .message: nil
    case .request(let client, _), .response(_, let client): client
    }
  }

  fileprivate func connects(_ group: ServerSet, _ client: ClientID?) -> Bool {
    switch self {
    case .message(_, let sender, let receiver): group.contains(sender) && group.contains(receiver)
    case .request(let id, let server), .response(let server, let id): id == client && group.contains(server)
    }
  }
}
