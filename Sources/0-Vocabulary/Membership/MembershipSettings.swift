/// How membership changes are made (§6; thesis, chapter 4).
public struct MembershipSettings: Hashable, Sendable {
  /// In how many steps a change is made.
  public enum Method: Hashable, Sendable {
    /// In two, with a joint configuration in between (§6): any servers may be added and removed in one change.
    case jointConsensus
    /// In one: a single server may be added or removed, so that any two majorities still overlap (thesis §4.1).
    case singleServer
  }

  /// In how many steps a change is made.
  public var method: Method
  /// In how many rounds a new server must catch up with the leader's log (thesis §4.2.1).
  public var rounds: Int
  /// For how many heartbeats a new server may get no further than it has been, until the change is given up, and for
  /// how many a removed server is still replicated to after the change is committed.
  public var patience: Int

  /// Changes by this method and with these limits.
  public init(method: Method = .jointConsensus, rounds: Int = 10, patience: Int = 20) {
    self.method = method
    self.rounds = rounds
    self.patience = patience
  }
}
