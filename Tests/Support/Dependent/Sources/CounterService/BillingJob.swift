import KeyValue
import Vocabulary

/// The leader's background job, which bills each increment once.
///
/// One step reads the unbilled amount, and the next step proposes it. A real job would do slow work in between, such as
/// looking up prices. The amount stays correct only as long as no other leader bills, so the job proposes it only in
/// the term in which it read the counter.
public struct BillingJob: Sendable {
  /// The amount that the job has read and not yet proposed.
  public private(set) var pendingAmount: Int?
  /// The term in which the job opened its session and read `pendingAmount`.
  private var term = Term.zero
  /// The state machine executes commands only within a session, so the job needs one, like a client.
  private var session = Index.zero
  private var requestNumber: UInt64 = 0
  /// The index of the job's latest entry.
  private var lastIndex = Index.zero
  private let limits: SessionLimits

  /// Creates a job for a server with these settings.
  public init(_ settings: Settings) { limits = settings.service.sessions }

  /// Advances the job by one step. `propose` appends an entry to the server's log if it is the leader of the term.
  public mutating func step(on server: CounterServer, propose: ([UInt8], Term) throws -> Proposal?) rethrows {
    if let amount = pendingAmount {
      pendingAmount = nil
      try submit(.command(CounterCommand.bill(amount).bytes, in: session), in: term, with: propose)
      return
    }
    let status = server.status
    let replica = server.replica
    // Once the job's own entry is applied, so is every earlier bill, including those of previous leaders.
    guard status.isLeader, status.term != term || replica.applied >= lastIndex else { return }
    if status.term != term || replica.sessions.check(requestNumber + 1, in: session) == .expired {
      if try submit(.open, in: status.term, with: propose) {
        term = status.term
        session = lastIndex
      }
    } else if replica.machine.count > replica.machine.billed {
      pendingAmount = replica.machine.count - replica.machine.billed
    }
  }

  /// Proposes a request, and returns whether the server accepted it.
  @discardableResult
  private mutating func submit(
    _ call: Request.Call, in term: Term, with propose: ([UInt8], Term) throws -> Proposal?
  ) rethrows -> Bool {
    requestNumber += 1
    // The time zero leaves the log time, which expires sessions, unchanged.
    let entry = LogCommand(Request(number: requestNumber, call), at: .zero, limits: limits)
    guard case .accepted(let position)? = try propose(entry.bytes, term) else { return false }
    lastIndex = position.index
    return true
  }
}
