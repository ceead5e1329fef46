import Vocabulary

/// One step of a demo: an action on the cluster, a caption that explains it, and the condition that ends it.
struct Scene: Sendable {
  let title: String
  /// The section of the paper or thesis that the scene illustrates.
  let section: String
  /// The minimum duration, in simulated time.
  let minDuration: Duration
  /// Acts on the cluster and returns the caption.
  let action: @Sendable (inout DemoCluster) throws -> String
  /// Whether the scene lasts until the user skips it.
  let isInteractive: Bool
  /// The condition that must hold before the next scene begins.
  let isFinished: @Sendable (borrowing DemoCluster) -> Bool

  /// The maximum duration of a scene.
  static let timeout = Duration.seconds(10)

  init(
    _ title: String, _ section: String, for minDuration: Duration, isInteractive: Bool = false,
    until isFinished: @escaping @Sendable (borrowing DemoCluster) -> Bool = { _ in true },
    _ action: @escaping @Sendable (inout DemoCluster) throws -> String
  ) {
    self.title = title
    self.section = section
    self.minDuration = minDuration
    self.isInteractive = isInteractive
    self.action = action
    self.isFinished = isFinished
  }
}
