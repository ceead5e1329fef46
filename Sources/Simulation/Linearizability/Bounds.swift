/// How much a check may spend. Beyond that, its verdict is "unknown".
public struct Bounds: Sendable {
  /// How many steps all searches together may take: operations that they try, and nodes that they expand. It is the
  /// same number on every machine. Nil stands for half a million and ten for each operation: about a second.
  public var steps: Int?
  /// How many bytes of memory all searches together may take, about.
  public var bytes: Int
  /// The latest moment, by the machine's clock, at which a search may go on.
  public var deadline: ContinuousClock.Instant?

  /// At most this many steps and bytes, and no later than `deadline`.
  public init(steps: Int? = nil, bytes: Int = 2 << 30, deadline: ContinuousClock.Instant? = nil) {
    self.steps = steps
    self.bytes = bytes
    self.deadline = deadline
  }

  /// The steps for a history of this many operations.
  func steps(for operations: Int) -> Int { steps ?? 500_000 + operations * 10 }

  /// The same bounds, without a limit of time.
  var withoutDeadline: Bounds { Bounds(steps: steps, bytes: bytes) }

  /// The limit of memory or time that a search of this many bytes has reached.
  func exceeded(by bytes: Int) -> Limit? {
    if bytes > min(self.bytes, Self.maxBytes) { return .bytes }
    if let deadline, ContinuousClock.now > deadline { return .time }
    return nil
  }

  // Beyond this, 32 bits would not be enough to number the nodes.
  private static var maxBytes: Int { 32 << 30 }
}

/// What a search has run out of.
enum Limit {
  case steps, bytes, time
}
