import Vocabulary

/// One step of a demo: an action on the cluster, a caption that explains it, and the condition that ends it.
struct Scene: Sendable {
  let title: String
  /// The section of the paper or thesis that the scene illustrates.
  let section: String
  /// The minimum duration, in simulated time.
  let length: Duration
  /// Acts on the cluster and returns the caption.
  let act: @Sendable (inout DemoCluster) throws -> String
  /// Whether the scene lasts until the user skips it.
  let isOpen: Bool
  /// The condition that must hold before the next scene begins.
  let isOver: @Sendable (borrowing DemoCluster) -> Bool

  /// The maximum duration of a scene.
  static let patience = Duration.seconds(10)

  init(
    _ title: String, _ section: String, for length: Duration, isOpen: Bool = false,
    until isOver: @escaping @Sendable (borrowing DemoCluster) -> Bool = { _ in true },
    _ act: @escaping @Sendable (inout DemoCluster) throws -> String
  ) {
    self.title = title
    self.section = section
    self.length = length
    self.isOpen = isOpen
    self.act = act
    self.isOver = isOver
  }
}
