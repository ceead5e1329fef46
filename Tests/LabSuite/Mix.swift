import Checkers
import Simulator
import Vocabulary

/// A fault or a request that a mixed run directs at one server.
package struct Action<Server: RaftServer> {
  /// How often the action is chosen, relative to the others.
  let weight: Int
  let perform: (inout CheckedCluster<Server>, ServerID) throws -> Void

  package init(weight: Int, _ perform: @escaping (inout CheckedCluster<Server>, ServerID) throws -> Void) {
    self.weight = weight
    self.perform = perform
  }
}

/// Mixed runs, which combine all features of a lesson with random faults. `Lab.examineMix` sets them up.
extension CheckedCluster where Server: Reconfigurable {
  /// Runs the cluster under random faults and `actions`.
  ///
  /// Most bugs that involve two features need the second to occur during the few milliseconds in which the first is
  /// under way. Actions at random times rarely do, so many actions instead immediately follow a change of a server's
  /// role, configuration or snapshot (a *major transition*), and are aimed at that server.
  package mutating func run(for duration: Duration, mixing actions: [Action<Server>]) throws {
    let end = now + duration
    var faults = simulation.world.drawFaults()
    // A mostly healthy network lets more requests get far enough to overlap.
    faults.loss /= 2
    faults.delay /= 2
    // Leases require the clock drift to stay within the 10 % that the settings allow. A paused leader may correctly use
    // its lease for a read that arrived during the pause, but the checks cannot tell when that was.
    if simulation.settings.reads.mode == .lease { faults.disturbances.removeAll { $0 == .wrongClock || $0 == .pause } }
    for id in servers { randomizeMachine(of: id) }
    world { $0.setLinks(faults) }

    let enabledActions = actions + Action.faults(faults).filter { _ in chance(0.7) } + [.repair]
    let choices = enabledActions.flatMap { Array(repeating: $0, count: $0.weight) }
    // While a filter is set, all messages that match it are dropped.
    let usesFilters = chance(0.7)
    var filter: MessageFilter?
    while now < end {
      if usesFilters, chance(0.3) { filter = filter == nil ? randomFilter() : nil }
      let interval = Duration.milliseconds(randomNumber(in: 1...120))
      let changedServer = try runToMajorTransition(until: min(end, now + interval), through: filter)
      for _ in 1...randomNumber(in: 1...3) {
        let target = chance(0.7) ? changedServer ?? leader : nil
        let action = choices[randomNumber(in: 0...choices.count - 1)]
        try action.perform(&self, target ?? randomServer())
      }
    }
  }

  /// Runs until a server's role, configuration or snapshot changes, and returns that server. Skips half of these
  /// transitions. Returns nil at `end`.
  private mutating func runToMajorTransition(until end: Instant, through filter: MessageFilter?) throws -> ServerID? {
    if let filter { drop(filter) }
    while let step = try step(until: end) {
      if let filter, step.sent.contains(where: filter.matches) { drop(filter) }
      if step.isMajorTransition, chance(0.5) { return step.server }
    }
    return nil
  }

  private mutating func randomFilter() -> MessageFilter {
    let kind =
      chance(0.5) ? .appendEntries : Message.Kind.allCases[randomNumber(in: 0...Message.Kind.allCases.count - 1)]
    return MessageFilter(kind, to: randomServers(probability: chance(0.4) ? 1 : 0.3))
  }

  /// Gives a server's machine a random disk, clock and state machine speed.
  private mutating func randomizeMachine(of id: ServerID) {
    var disk = MemoryDisk.Faults()
    disk.tearsWrites = chance(0.5)
    disk.forgetsAnyWrite = chance(0.5)
    let rate = Double(randomNumber(in: 95...104)) / 100
    let isSlow = !Server.holdsStateMachine && chance(0.3)
    world { world in
      world.setDiskFaults(disk, of: id)
      world.setClockRate(rate, of: id)
      if isSlow { world.setApplyTime(.zero ... .milliseconds(10), of: id) }
    }
  }
}

/// Random choices from the run's seed.
extension CheckedCluster {
  /// Returns true with the given probability.
  package mutating func chance(_ probability: Double) -> Bool { simulation.world.random.chance(probability) }

  package mutating func randomNumber(in range: ClosedRange<Int>) -> Int {
    Int(simulation.world.random.number(in: Int64(range.lowerBound)...Int64(range.upperBound)))
  }

  package mutating func randomServer() -> ServerID { ServerID(randomNumber(in: 1...servers.count)) }

  /// Returns a random subset of the servers, which includes each one with the given probability.
  package mutating func randomServers(probability: Double) -> ServerSet {
    ServerSet(servers.filter { _ in chance(probability) })
  }
}

// MARK: Faults

extension Action where Server: Reconfigurable {
  /// Returns the faults of a mixed run: those of `mix`, and others that are aimed at a particular server.
  fileprivate static func faults(_ mix: FaultMix) -> [Action] {
    [
      Action(weight: 2) { cluster, _ in
        switch cluster.simulation.world.disturb(mix) {
        case .crash(let id): try cluster.crash(id)
        case .start(let id): try cluster.start(id)
        case nil: break
        }
      },
      Action(weight: 1) { cluster, id in cluster.isolate(id) },
      Action(weight: 1) { cluster, id in
        for server in cluster.chance(0.2) ? cluster.servers : [id] { try cluster.restart(server) }
      },
      Action(weight: 1) { cluster, id in
        let effectCount = cluster.randomNumber(in: 0...8)
        cluster.world { $0.crash(id, afterEffects: effectCount) }
      },
      // An election that the server has no reason to expect. Firing only this timer is safe even with leases.
      Action(weight: 1) { cluster, id in
        guard cluster.isResponsive(id), cluster.simulation.world.deadline(of: .election, at: id) != nil,
          cluster.status(id)?.isSticky == false
        else { return }
        try cluster.fire(.election, of: id)
      },
      // Losing the messages that a server has just sent leaves a new entry, or a new leader, unknown to the others.
      Action(weight: 2) { cluster, id in
        let reachedServers = cluster.randomServers(probability: 0.2)
        for envelope in cluster.simulation.world.inFlight
        where envelope.sender == id && !reachedServers.contains(envelope.receiver) {
          cluster.world { $0.drop(envelope) }
        }
      },
    ]
  }

  /// Restores all links between servers, and starts most of the servers that are down.
  fileprivate static var repair: Action {
    Action(weight: 3) { cluster, _ in
      cluster.reconnect()
      for id in cluster.servers.subtracting(cluster.running) where cluster.chance(0.7) { try cluster.start(id) }
    }
  }
}

// MARK: Requests

extension Action where Server: Reconfigurable {
  /// Proposes a few commands of different sizes.
  package static var propose: Action {
    Action(weight: 8) { cluster, id in
      for _ in 1...cluster.randomNumber(in: 1...3) {
        let padding = Array(repeating: UInt8(ascii: "."), count: cluster.randomNumber(in: 0...20))
        try cluster.propose(command(cluster.coverage.events) + padding, to: id)
      }
    }
  }

  /// Takes a snapshot, whether or not the server has asked for one.
  package static var compact: Action {
    Action(weight: 1) { cluster, id in if cluster.isResponsive(id) { try cluster.compact(id) } }
  }

  /// Requests a random change of the voters, which may be invalid.
  package static var change: Action {
    Action(weight: 6) { cluster, id in
      let change: MembershipChange =
        switch cluster.randomNumber(in: 1...6) {
        case 1, 2: .add(cluster.randomServer())
        case 3: .remove(cluster.randomServer())
        case 4: .remove(id)
        default: .replace(with: cluster.randomServers(probability: 0.6))
        }
      try cluster.change(change, at: id)
    }
  }
}

extension Action where Server: LeadershipTransferring {
  /// Requests a random set of learners.
  package static var setLearners: Action {
    Action(weight: 2) { cluster, id in
      try cluster.change(.setLearners(cluster.randomServers(probability: 0.35)), at: id)
    }
  }

  /// Requests a leadership transfer, with or without a target.
  package static var transfer: Action {
    Action(weight: 3) { cluster, id in
      try cluster.transferLeadership(to: cluster.chance(0.5) ? cluster.randomServer() : nil, at: id)
    }
  }
}

extension Action where Server: Service {
  /// Makes every idle client call the service a few times in a row, with commands from `workload`.
  package static func calls(_ workload: @escaping Workload) -> Action {
    Action(weight: 6) { cluster, _ in
      cluster.setWorkload { client, count, random in random.chance(0.6) ? workload(client, count, &random) : nil }
    }
  }
}

extension Step {
  /// Whether the server gained or lost leadership, changed its configuration or snapshot, or received TimeoutNow.
  fileprivate var isMajorTransition: Bool {
    if case .message(.timeoutNow, _) = event { return true }
    guard isChange, let before, let after else { return false }
    return before.isLeader != after.isLeader || before.configurationIndex != after.configurationIndex
      || before.base != after.base
  }
}
