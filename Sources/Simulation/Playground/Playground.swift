import Checkers
import Holes
import Simulator
import Vocabulary

/// A cluster for a person to play with: it takes one order at a time, and every rule is checked after every event.
///
/// The same seed and the same orders give the same run, in a browser and in a test.
public struct Playground<Server: RaftServer>: Sendable {
  /// The cluster that is played with.
  public package(set) var cluster: CheckedCluster<Server>
  private let abilities: [Ability<Server>]
  /// The rule that was broken. Then nothing goes on.
  public private(set) var violation: Violation?

  /// A cluster of servers S1 to S`count`, all of which are down.
  ///
  /// - Precondition: `count` is 1 to 64.
  ///
  /// - Parameters:
  ///   - trace: keeps or records what happens.
  ///   - clients: the clients of the service, if the servers offer one.
  ///   - abilities: what these servers can be asked for besides.
  public init(
    servers count: Int, seed: UInt64, trace: Trace, settings: Settings = .forPlay, clients: [Server.Client] = [],
    abilities: [Ability<Server>] = []
  ) {
    self.abilities = abilities
    trace.recording?.add(orders: abilities.map { $0.verb })
    cluster = CheckedCluster(of: count, settings: settings, seed: seed, trace: trace)
    cluster.simulation.add(clients)
  }

  /// A cluster that is under way, and goes on from where it is.
  public init(from cluster: CheckedCluster<Server>, abilities: [Ability<Server>]) {
    self.cluster = cluster
    self.cluster.end = nil
    self.abilities = abilities
  }

  /// Carries out an order this many times, or until it cannot be carried out. Returns how often it was.
  ///
  /// `Notes/reference/pages.md` lists the orders.
  @discardableResult
  public mutating func execute(_ text: String, times: Int = 1) -> Int {
    guard let order = PlaygroundCommand(text) else { return 0 }
    return execute(order, times: times)
  }

  /// The former name of `execute(_:times:)`.
  @available(*, deprecated, renamed: "execute(_:times:)")
  @discardableResult
  public mutating func obey(_ text: String, times: Int = 1) -> Int { execute(text, times: times) }

  /// Carries out a parsed order this many times, or until it cannot be carried out. Returns how often it was.
  package mutating func execute(_ order: PlaygroundCommand, times: Int = 1) -> Int {
    var done = 0
    while done < times, violation == nil, cluster.canApply(order, abilities) {
      apply(order)
      noteHoles()
      done += 1
    }
    return done
  }

  /// Carries out an order if that is possible now, and returns the server's answer if there is one.
  ///
  /// Unlike `execute`, it throws a violation to the caller instead of recording it.
  @discardableResult
  package mutating func perform(_ order: PlaygroundCommand) throws(Violation) -> String? {
    cluster.canApply(order, abilities) ? try cluster.apply(order, abilities) : nil
  }

  /// The first words of the orders that only these servers understand.
  public var verbs: [String] { abilities.map { $0.verb } }

  /// Lets the next event happen, and returns what happened. Nil if a rule was broken.
  public mutating func next() -> Step? {
    guard violation == nil else { return nil }
    do throws(Violation) {
      return try cluster.step(until: .distantFuture)
    } catch {
      violation = error
      return nil
    }
  }

  private mutating func apply(_ order: PlaygroundCommand) {
    do throws(Violation) {
      _ = try cluster.apply(order, abilities)
    } catch {
      violation = error
      cluster.trace?.recording?.fail(with: error)
    }
  }

  /// Says when the run reaches a part of the student's code that is still to be written.
  private mutating func noteHoles() {
    for hole in Holes.reached { cluster.simulation.world.note("hole \(hole) is still open") }
    Holes.forget()
  }
}

extension Settings {
  /// Messages hold one entry each, and snapshots come in small chunks, so that a person sees each of them on its way.
  public static let forPlay = Settings(
    replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1)),
    snapshots: SnapshotSettings(chunkSize: 16))
}
