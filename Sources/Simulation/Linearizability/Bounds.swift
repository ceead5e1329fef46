/// The resource limits of a check. If one is exceeded, the verdict is "unknown".
public struct Bounds: Sendable {
  /// The maximum total number of search steps, where a step tries an operation or expands a node. Step counts are the
  /// same on every machine. If nil, the limit is 500,000 plus 10 per operation.
  public var steps: Int?
  /// The approximate memory limit for all searches combined, in bytes.
  public var bytes: Int

  #if hasFeature(Embedded)
    /// Creates resource limits for the browser playground, which has no clock and little memory.
    public init(steps: Int? = nil, bytes: Int = 32 << 20) {
      self.steps = steps
      self.bytes = bytes
    }

    private var isOverdue: Bool { false }
  #else
    /// The real time at which the search stops, or nil for no time limit.
    public var deadline: ContinuousClock.Instant?

    /// Creates resource limits.
    public init(steps: Int? = nil, bytes: Int = 2 << 30, deadline: ContinuousClock.Instant? = nil) {
      self.steps = steps
      self.bytes = bytes
      self.deadline = deadline
    }

    private var isOverdue: Bool { deadline.map { ContinuousClock.now > $0 } ?? false }
  #endif

  /// Returns the step limit for a history with this many operations.
  func steps(for operations: Int) -> Int { steps ?? 500_000 + operations * 10 }

  /// The same bounds without the time limit.
  var withoutDeadline: Bounds { Bounds(steps: steps, bytes: bytes) }

  /// Returns the memory or time limit that a search using `bytes` of memory has exceeded, if any.
  func exceeded(by bytes: Int) -> Limit? {
    if bytes > min(self.bytes, Self.maxBytes) { return .bytes }
    return isOverdue ? .time : nil
  }

  // Above this size, node numbers could overflow 32 bits.
  private static var maxBytes: Int { Int(clamping: Int64(32) << 30) }
}

/// A resource that a search can exhaust.
enum Limit {
  case steps, bytes, time
}
