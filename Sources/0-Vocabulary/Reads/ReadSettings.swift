/// Settings for read-only commands (lesson 8).
public struct ReadSettings: Hashable, Sendable {
  /// A method by which a leader ensures that a read is not stale.
  public enum Mode: Hashable, Sendable, CaseIterable {
    /// The read goes through the log like any other command (§8).
    case log
    /// A quorum confirms that the server is still the leader (thesis §6.4).
    case readIndex
    /// The leader relies on a lease: a period during which a quorum has promised not to elect another leader (thesis
    /// §6.4.1). Without a valid lease, it falls back to `readIndex`.
    ///
    /// *No server's minimum election timeout may be shorter than the leader's.* The real cluster checks this, and uses
    /// `readIndex` instead of relying on such a server.
    case lease
  }

  /// The method that this server uses when it is the leader.
  public var mode: Mode
  /// The maximum difference in clock rate between two servers, in percent (0 to 99). Leases are shortened by this
  /// percentage. *If clocks drift by more, a lease read can return a stale value.*
  public var clockDrift: Int

  /// Creates read settings. The default method is `readIndex`.
  ///
  /// - Precondition: `clockDrift` is in the range 0 to 99.
  public init(mode: Mode = .readIndex, clockDrift: Int = 10) {
    precondition((0...99).contains(clockDrift), "clock drift must be 0 to 99 percent, not \(clockDrift)")
    self.mode = mode
    self.clockDrift = clockDrift
  }
}

/// The consistency level that a client requests for a read-only command (lesson 8).
public enum ReadConsistency: Hashable, Sendable {
  /// The result reflects every command that completed before the call began. Any server can serve the read.
  case linearizable
  /// The server responds immediately from its applied state, which may be arbitrarily stale.
  case stale
}
