import Vocabulary

/// The kinds and rates of faults in a run.
///
/// Each run draws its own mix, in which about half of the fault kinds are disabled (swarm testing). Some bugs appear
/// only when one fault is frequent, and others only when another fault is absent.
public struct FaultMix: Hashable, Sendable {
  /// A fault that is injected at random intervals.
  public enum Disturbance: Hashable, Sendable, CaseIterable {
    case crash, restart, pause, isolation, partition, oneWayCut, flapping, slowLink, wrongClock, mending
  }

  /// The probability that a message is lost.
  public var loss = 0.0
  /// The probability that a message arrives twice.
  public var duplication = 0.0
  /// The probability that a message is delayed significantly.
  public var delay = 0.0
  /// The disturbances that are enabled.
  public var disturbances: [Disturbance] = []
  /// The time between two disturbances.
  public var interval: ClosedRange<Duration> = .milliseconds(20) ... .milliseconds(500)

  /// Creates a mix without faults.
  public init() {}
}

extension World {
  /// Draws a random fault mix for this run.
  public mutating func drawFaults() -> FaultMix {
    var mix = FaultMix()
    if random.chance(0.5) { mix.loss = Double(random.below(40)) / 100 }
    if random.chance(0.5) { mix.duplication = Double(random.below(60)) / 100 }
    if random.chance(0.5) { mix.delay = Double(random.below(40)) / 100 }
    mix.disturbances = FaultMix.Disturbance.allCases.filter { _ in random.chance(0.5) }
    return mix
  }

  /// Sets the loss, duplication and delay rates of all links.
  public mutating func setLinks(_ mix: FaultMix) {
    network.changeAll { link in
      link.loss = mix.loss
      link.duplication = mix.duplication
      link.delay = mix.delay
    }
    note("message fault rates: loss \(mix.loss), duplication \(mix.duplication), delay \(mix.delay)")
  }

  /// Draws the time until the next disturbance.
  public mutating func drawInterval(in mix: FaultMix) -> Duration {
    .nanoseconds(random.nanoseconds(in: mix.interval))
  }

  /// A disturbance that the caller must perform, because the world does not own the servers.
  public enum ServerFault: Hashable, Sendable {
    /// Crash the server.
    case crash(ServerID)
    /// Restart the server.
    case start(ServerID)
  }

  /// Injects a random disturbance. A crash or restart is returned for the caller to perform.
  public mutating func disturb(_ mix: FaultMix) -> ServerFault? {
    guard let disturbance = random.element(of: mix.disturbances) else { return nil }
    switch disturbance {
    case .crash: return randomServer(of: running).map { .crash($0) }
    case .restart: return randomServer(of: servers.subtracting(running)).map { .start($0) }
    default: disturbEnvironment(disturbance)
    }
    return nil
  }

  private mutating func disturbEnvironment(_ disturbance: FaultMix.Disturbance) {
    guard let victim = randomServer(of: servers) else { return }
    let others = servers.subtracting([victim])
    switch disturbance {
    case .pause: pause(victim, for: .milliseconds(random.number(in: 10...1000)))
    case .isolation: isolate(victim)
    case .partition:
      let side = servers.reduce(into: ServerSet()) { if random.chance(0.5) { $0.insert($1) } }
      partition(side, from: servers.subtracting(side))
    case .oneWayCut: random.chance(0.5) ? cut(from: [victim], to: others) : cut(from: others, to: [victim])
    case .flapping: changeLink(of: victim) { $0.flapping = .milliseconds(100) }
    case .slowLink: changeLink(of: victim) { $0.latency = .milliseconds(20) ... .milliseconds(200) }
    case .wrongClock: setClockRate(Double(random.number(in: 5...20)) / 10, of: victim)
    case .mending: reconnect(from: servers, to: servers)
    case .crash, .restart: break
    }
  }

  private mutating func changeLink(of victim: ServerID, _ change: (inout Link) -> Void) {
    guard let other = randomServer(of: servers.subtracting([victim])) else { return }
    change(&network[victim, other])
    note("the link from \(victim) to \(other) degrades")
  }

  private mutating func randomServer(of group: ServerSet) -> ServerID? {
    random.element(of: Array(group))
  }
}
