/// How commands that only read are answered (from lesson 8 on).
public struct ReadSettings: Hashable, Sendable {
  /// The ways in which a leader finds out that its state is not old.
  public enum Way: Hashable, Sendable, CaseIterable {
    /// The command goes through the log, like any other (§8).
    case log
    /// A quorum confirms that the server still leads (thesis §6.4).
    case readIndex
    /// The leader relies on its clock: a quorum has promised to elect no other leader for some time (thesis §6.4.1).
    /// Without such a promise a quorum is asked.
    case lease
  }

  /// The way of this server, while it leads.
  public var way: Way
  /// By how many percent two servers' clocks may differ in speed, 0 to 99. A lease is shorter by as much. *If the
  /// clocks differ by more, a lease read can return an old value.*
  public var clockDrift: Int

  /// A quorum is asked, unless told otherwise.
  ///
  /// - Precondition: `clockDrift` is 0 to 99.
  public init(way: Way = .readIndex, clockDrift: Int = 10) {
    precondition((0...99).contains(clockDrift), "clock drift must be 0 to 99 percent, not \(clockDrift)")
    self.way = way
    self.clockDrift = clockDrift
  }
}

/// What a client wants of a command that only reads (from lesson 8 on).
public enum ReadConsistency: Hashable, Sendable {
  /// The result includes every command that was completed before the call. Any server can answer.
  case linearizable
  /// The result is what the server has applied, however long ago that was. It answers at once.
  case stale
}
