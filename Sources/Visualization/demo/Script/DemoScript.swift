/// A story that can be played.
enum DemoScript: String, CaseIterable, Sendable {
  /// All acts, in about six seconds of simulated time.
  case all
  /// A leader crashes and restarts.
  case crash
  /// A network partition.
  case partition
  /// Servers are added and removed.
  case change
  /// A bad network, and a crash.
  case storm

  /// The scenes, in order. In the first ones a cluster starts, and in the last one everything works again.
  var scenes: [Scene] { Self.opening + acts + [Self.end] }

  private var acts: [Scene] {
    switch self {
    case .all: Self.crashActs + Self.partitionActs + Self.changeActs + Self.stormActs
    case .crash: Self.crashActs
    case .partition: Self.partitionActs
    case .change: Self.changeActs
    case .storm: Self.stormActs
    }
  }
}
