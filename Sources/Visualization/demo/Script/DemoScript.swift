/// A scenario of the demo, selected with `--story`.
enum DemoScript: String, CaseIterable, Sendable {
  /// All scenarios in sequence, in about six seconds of simulated time.
  case all
  /// A leader crashes and restarts.
  case crash
  /// A network partition.
  case partition
  /// Servers are added and removed.
  case change
  /// A leader crashes on an unreliable network.
  case storm

  /// The scenes, in order. The first ones start the cluster, and the last one heals all faults.
  var scenes: [Scene] { Self.opening + mainScenes + [Self.end] }

  private var mainScenes: [Scene] {
    switch self {
    case .all: Self.crashScenes + Self.partitionScenes + Self.membershipScenes + Self.lossyNetworkScenes
    case .crash: Self.crashScenes
    case .partition: Self.partitionScenes
    case .change: Self.membershipScenes
    case .storm: Self.lossyNetworkScenes
    }
  }
}
