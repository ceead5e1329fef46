import Membership
import Persistence
import Vocabulary

// `Durable` forwards leadership transfers to the server that it wraps.

extension Durable: LeadershipTransferring where Server: LeadershipTransferring {
  /// Handles an administrator's request to transfer leadership.
  public mutating func transferLeadership(to target: ServerID?) -> (TransferAnswer, [Effect]) {
    handle { server in server.transferLeadership(to: target) }
  }
}
