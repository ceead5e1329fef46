import Checkers
import Playground
import Simulator
import Vocabulary

/// The keys that act on the cluster. The demo and the replay of a test both use this mapping.
extension Key {
  /// The help for these keys. The demo's `help.txt` repeats it, and a test compares the two.
  package static let help = """
      1 to 9     crash or restart that server
      c          partition the network with the leader in the minority, or heal it
      w          pause the leader for two election timeouts
      p          submit a command
    """

  /// Returns the command that this key is bound to, given the cluster's current state.
  ///
  /// - Parameter command: the value that `p` proposes.
  /// - Returns: nil if the key does not act on the cluster, or has nothing to act on, such as `w` without a leader.
  package func playgroundCommand<Server>(in cluster: CheckedCluster<Server>, proposing command: String)
    -> PlaygroundCommand?
  {
    switch self {
    case .server(let number):
      guard let id = ServerID(exactly: number) else { return nil }
      return cluster.running.contains(id) ? .crash(id, afterEffects: nil) : .start(id, holding: [])
    case .partition: return cluster.isPartitioned ? .heal : cluster.minorityPartition
    case .pauseLeader: return cluster.leader.map { .pause($0) }
    case .propose: return cluster.leader.map { .request("propose", $0, value: command) }
    case .pause, .step, .faster, .slower, .nextScene, .quit, .back, .commandPrompt: return nil
    }
  }
}

extension CheckedCluster {
  /// Whether any link between two servers is cut.
  package var isPartitioned: Bool {
    let network = simulation.world.network
    return servers.contains { one in servers.contains { $0 != one && network[one, $0].isCut } }
  }

  /// The voters of the latest committed configuration, or of the initial one.
  package var committedVoters: ServerSet {
    for entry in committed.reversed() {
      if case .configuration(let configuration) = entry.content { return configuration.voters }
    }
    return simulation.configuration.voters
  }

  /// Cuts off the largest minority that contains the leader, together with half of the clients. Without a leader, the
  /// first voter takes its place.
  fileprivate var minorityPartition: PlaygroundCommand? {
    let voters = committedVoters
    guard voters.count > 1, let first = leader ?? voters.min() else { return nil }
    let followers = voters.subtracting([first]).prefix(max(0, (voters.count - 1) / 2 - 1))
    let clients = simulation.clients.ids
    return .partition(ServerSet([first] + followers), with: Array(clients.prefix((clients.count + 1) / 2)))
  }
}
