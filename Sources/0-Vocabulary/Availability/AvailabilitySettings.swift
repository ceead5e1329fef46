/// Limits that keep a leader from being overrun (from lesson 7 on).
public struct AvailabilitySettings: Hashable, Sendable {
  /// How many bytes of entries may be uncommitted, as `Entry.size` counts them. A leader postpones a command with which
  /// there would be more. If all entries are committed, a command is accepted however large it is.
  public var uncommittedBytes: Int

  /// At most this many bytes of entries that are not committed.
  public init(uncommittedBytes: Int = 1 << 26) {
    self.uncommittedBytes = uncommittedBytes
  }
}
