import Vocabulary

/// A part of a story: an act on the stage, what to see then, and for how long.
struct Scene: Sendable {
  let title: String
  /// The paper's section.
  let section: String
  /// How long the scene lasts at least, in simulated time.
  let length: Duration
  /// Acts on the stage, and returns in a few sentences what there is to see, and why.
  let act: @Sendable (inout DemoCluster) throws -> String
  /// Whether it lasts until the user wants to see the next one.
  let isOpen: Bool
  /// What must hold before the next scene begins.
  let isOver: @Sendable (borrowing DemoCluster) -> Bool

  /// The time within which a scene must end.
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
