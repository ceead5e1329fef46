import KeyValue
import Persistence
import Vocabulary

#if !WITHOUT_LESSON_4
  import Snapshots
#endif
#if !WITHOUT_LESSON_5
  import Membership
#endif

// `lab cluster` builds a student's cluster without the later lessons, which may be missing, or need components that a
// lab in open form does not have. These are the declarations that the host would otherwise get from them.

#if WITHOUT_LESSON_4
  extension Durable: CompactedLog where Server: CompactedLog {}
#endif

#if WITHOUT_LESSON_5
  extension Durable: Reconfigurable where Server: Reconfigurable {
    /// The wrapped server's fixed configuration.
    public var configuration: Configuration { server.configuration }
    /// Always zero, because the configuration is not stored in the log.
    public var configurationIndex: Index { .zero }
    /// Refuses the change.
    public func change(_ change: MembershipChange) -> (ChangeAnswer, [Effect]) { (.refused(.unchanged), []) }
    /// Refuses the change.
    public func resetPeers(to voters: ServerSet) -> (ChangeAnswer, [Effect]) { (.refused(.unchanged), []) }
  }
#endif

#if WITHOUT_LESSON_7
  extension Durable: LeadershipTransferring where Server: LeadershipTransferring {
    /// Refuses the transfer.
    public func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) { (.refused(.noCandidate), []) }
  }
#endif

#if WITHOUT_LESSON_8
  /// A state machine with read-only commands.
  public protocol ReadableMachine: StateMachine {
    /// Returns the result of a read-only command, or nil for any other command.
    func read(_ command: [UInt8]) -> [UInt8]?
  }
#endif
