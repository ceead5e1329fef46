import Checkers
import LessonPlaygrounds
import Playground
import Simulator
import Vocabulary

/// The cluster, its users, and the notes about both. A scene of a story acts on a stage.
struct DemoCluster: Sendable {
  let cast: DemoServers
  var cluster: any AnyPlayground
  var users: Users
  /// The notes so far, the latest last.
  private(set) var notes: [Note] = []
  /// What each server last showed. The disk of a server that is down still holds its term and its log.
  private(set) var lastSeen: [ServerView?]
  /// Servers that have left the cluster and were shut down.
  private(set) var gone: ServerSet = []
  /// How many commands were proposed, where there are no clients.
  var proposed = 0
  private var reporter = Reporter()

  init(_ cast: DemoServers, of lesson: Int, seed: UInt64, trace: Trace? = nil) throws {
    self.cast = cast
    cluster = cast.playground(of: try LessonServers(lesson: lesson), seed: seed, trace: trace)
    users = Users(cluster.clients.count, seed: ~seed)
    lastSeen = Array(repeating: nil, count: cast.everyone.count)
  }

  /// The servers that have started, and were not shut down.
  var shown: ServerSet {
    ServerSet(cast.everyone.filter { lastSeen[$0.number - 1] != nil && !gone.contains($0) })
  }

  // MARK: Time

  /// An event that was played.
  enum Moment: Sendable {
    /// A server handled an event.
    case step(Step)
    /// A user made the call at this place.
    case call(Int)
  }

  /// Plays the next event, if it comes at `end` or before it. Otherwise it is `end` now, and the answer is nil.
  mutating func step(until end: Instant) throws -> Moment? {
    if let step = try cluster.step(until: min(end, max(cluster.now, users.nextCall ?? end))) {
      see(step)
      return .step(step)
    }
    let place = cluster.calls.count
    guard let (client, input) = users.takeCall(at: cluster.now, becoming: place),
      let command = cluster.store?.command(for: input)
    else { return nil }
    cluster.call(command, by: client)
    return .call(place)
  }

  /// Responses that clients received meanwhile are looked at with the next step of a server, and never at an `end`: the
  /// moments at which a picture is drawn must not change the run.
  private mutating func see(_ step: Step) {
    users.look(at: cluster)
    notes += reporter.notesOnCalls(in: cluster)
    notes += reporter.notes(of: step, in: cluster)
    lastSeen[step.server.number - 1] = step.after ?? lastSeen[step.server.number - 1]
  }

  /// Adds a note, after those about calls that have ended before.
  mutating func note(_ kind: Note.Kind, _ text: String) {
    notes += reporter.notesOnCalls(in: cluster)
    notes.append(Note(time: cluster.now, kind: kind, text: text))
  }

  // MARK: Acts of a scene

  mutating func start(_ group: ServerSet) throws {
    for id in group.subtracting(cluster.running) {
      try cluster.perform(.start(id, holding: []))
      lastSeen[id.number - 1] = cluster.status(id)
    }
    note(.fault, "\(group.words) \(group.count == 1 ? "starts" : "start")")
  }

  /// Starts servers that do not know the cluster.
  mutating func startBlank(_ group: ServerSet) throws {
    guard var store = cluster.store else { return try start(group) }
    for id in group {
      try store.startBlank(id)
      lastSeen[id.number - 1] = store.status(id)
    }
    cluster = store
    note(.fault, "\(group.words) \(group.count == 1 ? "starts" : "start") with empty disks")
  }

  mutating func crash(_ id: ServerID) throws {
    try cluster.perform(.crash(id, afterEffects: nil))
    note(.fault, "\(id) crashes")
  }

  /// Shuts down servers that are not members any more.
  mutating func switchOff(_ group: ServerSet) throws {
    for id in group { try cluster.perform(.crash(id, afterEffects: nil)) }
    gone.formUnion(group)
    note(.fault, "\(group.words) \(group.count == 1 ? "is" : "are") shut down")
  }

  /// Cuts the network in two. Each client is on one side.
  mutating func cut(_ side: ServerSet, with clients: [ClientID]) throws {
    try cluster.perform(.partition(side, with: clients))
    note(.fault, "the network is cut between \(side) and \(shown.subtracting(side))")
  }

  /// Makes all links bad: this many of a hundred messages are lost, duplicated, and delayed.
  mutating func spoilLinks(percent: Int) {
    cluster.world.network.changeAll { link in
      link.loss = Double(percent) / 100
      link.duplication = Double(percent) / 100
      link.delay = Double(percent) / 100
      link.longestDelay = .milliseconds(100)
    }
    note(.fault, "of a hundred messages \(percent) are lost, \(percent) duplicated, \(percent) delayed")
  }

  /// Makes everything work again, and starts the members that are down.
  mutating func heal() throws {
    try healLinks()
    let down = members.subtracting(cluster.running)
    if !down.isEmpty { try start(down) }
  }

  mutating func healLinks() throws {
    try cluster.perform(.heal)
    note(.fault, "all links work")
  }

  mutating func beginCalls() { users.begin(at: cluster.now) }

  mutating func endCalls() { users.stop() }

  /// Requests a membership change.
  mutating func change(to voters: ServerSet, at leader: ServerID) throws {
    note(.change, "an administrator requests of \(leader): the voters \(Configuration(voters: voters).words)")
    var store = cluster.store
    let answer = try store?.change(.replace(with: voters), at: leader)
    cluster = store ?? cluster
    note(.change, "\(leader) answers: \(answer?.description ?? "nothing")")
  }

  /// Requests a leadership transfer.
  mutating func transfer(from leader: ServerID, to target: ServerID) throws {
    note(.change, "an administrator asks \(leader) to hand the leadership to \(target)")
    if let answer = try cluster.perform(.request("lead", target, value: "")) {
      note(.change, "\(leader) answers: \(answer)")
    }
  }
}

/// What a scene asks of the stage.
extension DemoCluster {
  /// The voters of the latest configuration that was committed.
  var members: ServerSet { cluster.committedVoters }

  /// Whether all of these servers follow one of them, and that one has committed an entry of its own term.
  func isSettled(_ group: ServerSet) -> Bool {
    guard cluster.agree(group), let leader = cluster.leader else { return false }
    return cluster.committed.last?.term == cluster.status(leader)?.term
  }

  /// Whether the logs of these servers are equal, and all of each is committed.
  func areEqual(_ group: ServerSet) -> Bool {
    Set(group.map { cluster.status($0)?.last }).count == 1
      && group.allSatisfy { cluster.status($0)?.commitIndex == cluster.status($0)?.last.index }
  }
}

extension ServerSet {
  /// The servers as a sentence names them: `S1, S2 and S3`.
  var words: String {
    let names = map(\.description)
    guard let last = names.last, names.count > 1 else { return names.first ?? "no server" }
    return names.dropLast().joined(separator: ", ") + " and " + last
  }

  /// This many servers of the set, the first ones.
  func first(_ count: Int) -> ServerSet { ServerSet(Array(prefix(count))) }
}
