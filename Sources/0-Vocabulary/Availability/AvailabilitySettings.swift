/// Limits that protect a leader from overload (lesson 7 and later).
public struct AvailabilitySettings: Hashable, Sendable {
  /// The maximum total size of uncommitted entries, in bytes as measured by `Entry.size`. The leader postpones a
  /// command that would exceed the limit. If all entries are committed, it accepts a command of any size.
  public var uncommittedBytes: Int

  /// Creates availability settings. The default limit is 64 MiB.
  public init(uncommittedBytes: Int = 1 << 26) {
    self.uncommittedBytes = uncommittedBytes
  }
}
