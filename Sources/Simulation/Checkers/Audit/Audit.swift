import Simulator
import Vocabulary

/// Additional checks for the randomized runs of lessons 5 to 8, which follow every request from its arrival to its
/// outcome and record which features met in the run.
///
/// These checks are optional (`CheckedCluster.audit`), because they assume that servers exchange only their own
/// messages, keep their disks, and have clocks that are good enough for leases. Many scripted tests break those
/// assumptions on purpose.
package struct Audit: Sendable {
  /// A server's immediate reply to a request, which a `Step` does not contain.
  enum Reply {
    case proposal(Proposal)
    case change(ChangeAnswer)
    case transfer(TransferAnswer)
  }

  /// The combinations of feature and situation that have occurred.
  package private(set) var combinations = Combinations()
  private var admin: AdminRules
  private var clients: ClientRules

  /// Creates the checks for a cluster of `lesson`'s servers.
  package init(lesson: Int, servers: Int, settings: Settings) {
    admin = AdminRules(servers: servers, settings: settings, hasAvailability: lesson >= 7)
    clients = ClientRules(servers: servers)
  }

  /// The servers that have accepted a membership change or a transfer, and have not reported its outcome.
  package var owingOutcome: ServerSet { admin.owingOutcome }

  /// Returns the linearizable reads that a server has received since it started, and has not responded to.
  package func unansweredReads(at id: ServerID) -> [ReadID] { clients.unansweredReads[id.number - 1] }

  /// Checks a step that `logs` has already seen.
  mutating func check(_ step: Step, _ reply: Reply?, logs: LogRules, in world: World) throws(Violation) {
    let isTransferring = admin.isTransferring(step.server)
    let features = Feature.all(in: step, reply) + (try clients.check(step, committed: logs.committed.count))
    try admin.check(step, reply, logs: logs, isWaiting: world.isWaiting(step.server))
    guard !features.isEmpty else { return }
    let situations = Situation.all(at: step, logs: logs, running: world.running, isTransferring: isTransferring)
    combinations.record(features, in: situations)
  }
}

extension LogRules {
  /// Returns whether a server has committed an entry from its current term.
  func hasCommittedInTerm(_ server: ServerView) -> Bool {
    let count = server.commitIndex.place
    return count > 0 && count <= committed.count && committed[count - 1].term == server.term
  }
}
