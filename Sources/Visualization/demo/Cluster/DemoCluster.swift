import Checkers
import LessonPlaygrounds
import Playground
import Simulator
import Vocabulary

/// The demo's cluster, its simulated users, and the notes about both. Scenes act on it.
struct DemoCluster: Sendable {
  let servers: DemoServers
  var cluster: any AnyPlayground
  var users: Users
  /// The notes so far, oldest first.
  private(set) var notes: [Note] = []
  /// The last known state of each server. A server that is down still has its term and log on disk.
  private(set) var lastSeen: [ServerView?]
  /// The servers that were removed and shut down.
  private(set) var removed: ServerSet = []
  /// The number of commands proposed directly, in lessons without clients.
  var proposalCount = 0
  private var reporter = Reporter()

  init(_ servers: DemoServers, of lesson: Int, seed: UInt64, trace: Trace? = nil) throws {
    self.servers = servers
    cluster = servers.playground(of: try LessonServers(lesson: lesson), seed: seed, trace: trace)
    users = Users(cluster.clients.count, seed: ~seed)
    lastSeen = Array(repeating: nil, count: servers.all.count)
  }

  /// The servers that have started and have not been shut down.
  var visibleServers: ServerSet {
    ServerSet(servers.all.filter { lastSeen[$0.number - 1] != nil && !removed.contains($0) })
  }

  // MARK: Time

  /// An event of the demo.
  enum Event: Sendable {
    /// A server handled an event.
    case step(Step)
    /// A user made the call with this index.
    case call(Int)
  }

  /// Processes the next event if it is due by `end`. Otherwise advances the clock to `end` and returns nil.
  mutating func step(until end: Instant) throws -> Event? {
    if let step = try cluster.step(until: min(end, max(cluster.now, users.nextCall ?? end))) {
      observe(step)
      return .step(step)
    }
    let index = cluster.calls.count
    guard let (client, input) = users.takeCall(at: cluster.now, callIndex: index),
      let command = cluster.store?.command(for: input)
    else { return nil }
    cluster.call(command, by: client)
    return .call(index)
  }

  /// Updates the users and the notes after a server's step. Clients' responses are examined only here, never at a
  /// frame boundary, so that the frame rate cannot change the run.
  private mutating func observe(_ step: Step) {
    users.update(from: cluster)
    notes += reporter.notesOnCalls(in: cluster)
    notes += reporter.notes(of: step, in: cluster)
    lastSeen[step.server.number - 1] = step.after ?? lastSeen[step.server.number - 1]
  }

  /// Adds a note, after the notes about calls that have already ended.
  mutating func note(_ kind: Note.Kind, _ text: String) {
    notes += reporter.notesOnCalls(in: cluster)
    notes.append(Note(time: cluster.now, kind: kind, text: text))
  }

  // MARK: Actions

  mutating func start(_ group: ServerSet) throws {
    for id in group.subtracting(cluster.running) {
      try cluster.perform(.start(id, holding: []))
      lastSeen[id.number - 1] = cluster.status(id)
    }
    note(.fault, "\(group.formattedList) \(group.count == 1 ? "starts" : "start")")
  }

  /// Starts servers that have no configuration.
  mutating func startBlank(_ group: ServerSet) throws {
    guard var store = cluster.store else { return try start(group) }
    for id in group {
      try store.startBlank(id)
      lastSeen[id.number - 1] = store.status(id)
    }
    cluster = store
    note(.fault, "\(group.formattedList) \(group.count == 1 ? "starts with an empty disk" : "start with empty disks")")
  }

  mutating func crash(_ id: ServerID) throws {
    try cluster.perform(.crash(id, afterEffects: nil))
    note(.fault, "\(id) crashes")
  }

  /// Shuts down servers that are no longer members.
  mutating func shutDown(_ group: ServerSet) throws {
    for id in group { try cluster.perform(.crash(id, afterEffects: nil)) }
    removed.formUnion(group)
    note(.fault, "\(group.formattedList) \(group.count == 1 ? "is" : "are") shut down")
  }

  /// Partitions the network. The given clients are on `side`, and all other clients are on the other side.
  mutating func partition(_ side: ServerSet, with clients: [ClientID]) throws {
    try cluster.perform(.partition(side, with: clients))
    note(.fault, "the network splits into \(side) and \(visibleServers.subtracting(side))")
  }

  /// Makes every link lose, duplicate and delay the given percentage of messages.
  mutating func degradeLinks(percent: Int) {
    cluster.world.network.changeAll { link in
      link.loss = Double(percent) / 100
      link.duplication = Double(percent) / 100
      link.delay = Double(percent) / 100
      link.maxDelay = .milliseconds(100)
    }
    note(.fault, "links lose \(percent)%, duplicate \(percent)% and delay \(percent)% of messages")
  }

  /// Heals the network and restarts the members that are down.
  mutating func heal() throws {
    try healLinks()
    let down = members.subtracting(cluster.running)
    if !down.isEmpty { try start(down) }
  }

  mutating func healLinks() throws {
    try cluster.perform(.heal)
    note(.fault, "all links are restored")
  }

  mutating func beginCalls() { users.begin(at: cluster.now) }

  mutating func endCalls() { users.stop() }

  /// Requests a membership change.
  mutating func change(to voters: ServerSet, at leader: ServerID) throws {
    note(.change, "admin command to \(leader): set the voters to \(Configuration(voters: voters).voterSummary)")
    var store = cluster.store
    let answer = try store?.change(.replace(with: voters), at: leader)
    cluster = store ?? cluster
    note(.change, "\(leader) replies: \(answer?.description ?? "nothing")")
  }

  /// Requests a leadership transfer.
  mutating func transfer(from leader: ServerID, to target: ServerID) throws {
    note(.change, "admin command to \(leader): transfer leadership to \(target)")
    if let answer = try cluster.perform(.request("lead", target, value: "")) {
      note(.change, "\(leader) replies: \(answer)")
    }
  }
}

/// Queries that scenes use.
extension DemoCluster {
  /// The voters of the latest committed configuration.
  var members: ServerSet { cluster.committedVoters }

  /// Whether these servers agree on a leader among them, and that leader has committed an entry from its term.
  func isSettled(_ group: ServerSet) -> Bool {
    guard cluster.agree(group), let leader = cluster.leader else { return false }
    return cluster.committed.last?.term == cluster.status(leader)?.term
  }

  /// Whether these servers have equal, fully committed logs.
  func haveEqualLogs(_ group: ServerSet) -> Bool {
    Set(group.map { cluster.status($0)?.last }).count == 1
      && group.allSatisfy { cluster.status($0)?.commitIndex == cluster.status($0)?.last.index }
  }
}

extension ServerSet {
  /// The servers as an English list: `S1, S2 and S3`.
  var formattedList: String {
    let names = map(\.description)
    guard let last = names.last, names.count > 1 else { return names.first ?? "no server" }
    return names.dropLast().joined(separator: ", ") + " and " + last
  }

  /// Returns the first `count` servers.
  func first(_ count: Int) -> ServerSet { ServerSet(Array(prefix(count))) }
}
