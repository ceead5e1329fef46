// The Playground module lets a user or a script control a simulated cluster with text commands, such as `deliver S1 S2`
// or `fire S1 election`.
//
// `Playground` parses each line into a `PlaygroundCommand` and applies it to a `CheckedCluster`, which checks Raft's
// invariants after every event. The module imports no lesson, so the caller supplies each lesson-specific command, such
// as `propose`, as an `Ability`.
//
// Start with `execute(_:times:)` below, then read PlaygroundCommand.swift.

import Checkers
import Holes
import Simulator
import Vocabulary

/// An interactive cluster. It executes one command at a time and checks the cluster's rules after every event.
///
/// The same seed and commands produce the same run, whether in a browser or in a test.
public struct Playground<Server: RaftServer>: Sendable {
  /// The simulated cluster.
  public package(set) var cluster: CheckedCluster<Server>
  private let abilities: [Ability<Server>]
  /// The first rule violation, if any. After a violation the playground executes no more commands.
  public private(set) var violation: Violation?

  /// Creates a playground with servers S1 through S`count`. All servers are initially down.
  ///
  /// - Precondition: `count` is in the range 1 to 64.
  ///
  /// - Parameters:
  ///   - trace: the trace that stores or records the events.
  ///   - clients: the clients of the service, if the servers offer one.
  ///   - abilities: the additional commands that these servers support.
  public init(
    servers count: Int, seed: UInt64, trace: Trace, settings: Settings = .forPlay, clients: [Server.Client] = [],
    abilities: [Ability<Server>] = []
  ) {
    let cluster = CheckedCluster<Server>(of: count, settings: settings, seed: seed, trace: trace)
    self.init(on: cluster, clients: clients, abilities: abilities)
  }

  /// Creates a playground whose servers the viewer displays as `wording` says. It checks `rules` as well as Raft's.
  package init(
    servers count: Int, seed: UInt64, trace: Trace, wording: Wording, rules: [RuleGroup<Server>] = [],
    clients: [Server.Client] = [],
    abilities: [Ability<Server>] = []
  ) {
    let group = RaftGroup(ServerSet(first: count))
    let cluster = CheckedCluster<Server>(
      groups: [group], rules: rules, wording: wording, settings: .forPlay, seed: seed, trace: trace)
    self.init(on: cluster, clients: clients, abilities: abilities)
  }

  /// Creates a playground on a new cluster, which may have several groups or other rules than Raft's.
  package init(on cluster: CheckedCluster<Server>, clients: [Server.Client], abilities: [Ability<Server>]) {
    self.init(from: cluster, abilities: abilities)
    cluster.trace?.recording?.add(orders: verbs)
    cluster.trace?.recording?.add(
      actions: abilities.flatMap { $0.buttons },
      commands: abilities.compactMap { ability in ability.sentence.map { (ability.verb, $0) } }, clients: clients.count)
    self.cluster.simulation.add(clients)
  }

  /// Creates a playground that continues from an existing cluster.
  public init(from cluster: CheckedCluster<Server>, abilities: [Ability<Server>]) {
    self.cluster = cluster
    self.cluster.end = nil
    self.abilities = abilities
  }

  /// Lets the run continue if a server breaks a convention. Safety and progress are still checked.
  public mutating func ignoreConventions() { cluster.conventions = .ignored }

  /// Executes a command up to `times` times, stopping when it is no longer possible. Returns the number of executions.
  ///
  /// `Notes/reference/pages.md` lists the commands.
  @discardableResult
  public mutating func execute(_ text: String, times: Int = 1) -> Int {
    guard let command = PlaygroundCommand(text, verbs: verbs) else { return 0 }
    return execute(command, times: times)
  }

  /// Executes a parsed command up to `times` times, and returns the number of executions.
  package mutating func execute(_ command: PlaygroundCommand, times: Int = 1) -> Int {
    var done = 0
    while done < times, violation == nil, cluster.canApply(command, abilities) {
      apply(command)
      noteHoles()
      done += 1
    }
    return done
  }

  /// Executes a command if it is possible, and returns the server's reply, if any.
  ///
  /// Unlike `execute`, it throws a violation to the caller instead of recording it.
  @discardableResult
  package mutating func perform(_ command: PlaygroundCommand) throws(Violation) -> String? {
    cluster.canApply(command, abilities) ? try cluster.apply(command, abilities) : nil
  }

  /// The names of the additional commands that these servers support.
  public var verbs: [String] { abilities.filter { !$0.isSetting }.map { $0.verb } }

  /// Runs the next event and returns its step. Returns nil after a rule violation.
  public mutating func next() -> Step? {
    guard violation == nil else { return nil }
    do throws(Violation) {
      return try cluster.step(until: .distantFuture)
    } catch {
      violation = error
      return nil
    }
  }

  private mutating func apply(_ command: PlaygroundCommand) {
    do throws(Violation) {
      _ = try cluster.apply(command, abilities)
    } catch {
      violation = error
      cluster.trace?.recording?.fail(with: error)
    }
  }

  /// Adds a note to the trace for each unfilled hole that the run has reached.
  private mutating func noteHoles() {
    for hole in Holes.reached { cluster.simulation.world.note("hole \(hole) is still open") }
    Holes.forget()
  }
}

extension Settings {
  /// Settings with one entry per message and small snapshot chunks, so that a viewer can follow each of them.
  public static let forPlay = Settings(
    replication: ReplicationSettings(batch: ReplicationSettings.Batch(entries: 1)),
    snapshots: SnapshotSettings(chunkSize: 16))
}
