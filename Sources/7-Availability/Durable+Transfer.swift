import Membership
import Persistence
import Vocabulary

// A durable server hands its leadership over as the inner server does.

extension Durable: LeadershipTransferring where Server: LeadershipTransferring {
  /// Handles an administrator's request to transfer the leadership.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    handle { server in server.transferLeadership(to: target) }
  }
}
