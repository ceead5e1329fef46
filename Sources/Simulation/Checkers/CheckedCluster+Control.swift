import Simulator
import Vocabulary

/// Control of servers and links.
extension CheckedCluster {
  /// Starts a server from the contents of its disk, unless it is already running.
  public mutating func start(_ id: ServerID) throws(Violation) {
    let step: Step?
    do throws(BootFailure) {
      step = try simulation.boot(id)
    } catch {
      throw Violation(
        .progress(.durability), "\(id) failed to start: \(error)",
        advice: "Compare what \(id) wrote to its disk, and in which order, with what it expects to read at startup.")
    }
    if let step { try check(step) }
  }

  /// Starts all servers that are down.
  ///
  /// - Parameter absent: servers to leave down, because the test sends messages in their place.
  public mutating func startAll(except absent: ServerSet = []) throws(Violation) {
    for id in servers.subtracting(running).subtracting(absent) { try start(id) }
  }

  /// Crashes a server if it is running.
  public mutating func crash(_ id: ServerID) throws(Violation) {
    if let step = simulation.crash(id) { try check(step) }
  }

  /// Crashes a server and restarts it immediately.
  public mutating func restart(_ id: ServerID) throws(Violation) {
    try crash(id)
    try start(id)
  }

  /// Modifies the environment, such as links, clocks and disks.
  public mutating func world(_ change: (inout World) -> Void) {
    change(&simulation.world)
  }

  /// Cuts all links of a server, in both directions.
  public mutating func isolate(_ id: ServerID) {
    simulation.world.isolate(id)
  }

  /// Cuts the links between the two sides, in both directions.
  public mutating func partition(_ side: ServerSet, from other: ServerSet) {
    simulation.world.partition(side, from: other)
  }

  /// Heals all faults, and starts all servers that are down.
  public mutating func heal() throws(Violation) {
    simulation.world.heal()
    try startAll()
  }

  /// Runs the cluster under a mix of faults, calling `act` after each disturbance.
  public mutating func run(
    for duration: Duration, under faults: FaultMix,
    meanwhile act: (inout CheckedCluster) throws(Violation) -> Void = { _ in }
  ) throws(Violation) {
    let end = now + duration
    simulation.world.setLinks(faults)
    while now < end {
      try run(for: min(simulation.world.drawInterval(in: faults), end.duration(since: now)))
      switch simulation.world.disturb(faults) {
      case .crash(let id): try crash(id)
      case .start(let id): try start(id)
      case nil: break
      }
      try act(&self)
    }
  }
}

/// Leaders.
extension CheckedCluster {
  /// The running leader with the highest term, or nil if there is none. With several Raft groups, use `leader(in:)`.
  public var leader: ServerID? { highestLeader(among: servers) }

  /// Returns whether all of these servers are running, are in the same term, and agree on one of them as the leader.
  /// Servers of different Raft groups agree within each group.
  public func agree(_ group: ServerSet) -> Bool {
    let parts = split(group)
    return !parts.isEmpty && parts.allSatisfy { haveOneLeader($0) }
  }

  private func haveOneLeader(_ group: ServerSet) -> Bool {
    guard let leader = leader(in: group), group.contains(leader) else { return false }
    return group.allSatisfy { $0 == leader || follows($0, leader) }
  }

  /// Returns whether a server accepts a running leader. The role that it reports meanwhile is only a convention.
  package func follows(_ id: ServerID, _ leader: ServerID) -> Bool {
    guard let status = status(id), status.term == term(of: leader) else { return false }
    if status.role == .follower(of: leader) { return true }
    guard conventions != .all, let group = groupIndex(of: id) else { return false }
    return raft[group].rules.elections.answeredTerm[id.number] == status.term
  }

  /// Runs until the given servers (by default, all running servers) agree on one of them as the leader, and returns it.
  /// If they belong to several Raft groups, it waits for each group, and returns the first one's leader.
  ///
  /// - Throws: `Property.liveness` if that takes longer than `limit`.
  @discardableResult
  public mutating func awaitLeader(of group: ServerSet? = nil, within limit: Duration = .seconds(5)) throws(Violation)
    -> ServerID
  {
    let group = group ?? running
    let isSettled = try run(until: { $0.agree(group) }, within: limit)
    guard isSettled, let leader = leader(in: group) else {
      let group = split(group).first { !haveOneLeader($0) } ?? group
      throw Violation(
        .progress(.liveness),
        """
        Expected \(group) to agree on one of them as the leader within \(limit) of simulated time, but \
        \(summary(of: group)).
        """)
    }
    return leader
  }

  /// Runs for `duration`, and throws if a server starts an election or a leader changes.
  public mutating func expectNoElection(for duration: Duration) throws(Violation) {
    let before = coverage[.election]
    let leadersBefore = leaders
    try run(for: duration)
    let elections = coverage[.election] - before
    try require(
      elections == 0 && leaders == leadersBefore, .progress(.stability),
      """
      Expected no elections and no change of leader during \(duration) without faults, but \
      \(elections > 0 ? "the number of elections was \(elections)" : "the leader changed"). \(summary(of: running)).
      """)
  }

  /// Runs for `duration`, and throws if any of these servers becomes the leader.
  public mutating func expectNoLeader(among group: ServerSet, for duration: Duration) throws(Violation) {
    let isElected = try run(
      until: { cluster in group.contains { cluster.status($0)?.isLeader == true } }, within: duration)
    try require(
      !isElected, .safety(.electionSafety),
      "Expected \(group) to elect no leader, because they are not a quorum, but \(summary(of: group)).")
  }

  /// The trace of the run so far, or nil if tracing is disabled.
  public var trace: Trace? { simulation.world.trace }

  /// Describes the role and term of each of these servers.
  public func summary(of group: ServerSet) -> String {
    group.map { id in
      guard let status = status(id) else { return "\(id) is down" }
      let knowsNoLeader = status.role == .follower(of: nil) && wording.names == nil
      return "\(id) \(wording.state(status))\(knowsNoLeader ? " and knows no leader" : "")"
    }.joined(separator: ", ")
  }
}
