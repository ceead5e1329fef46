/// What a server asks of its host.
///
/// The host performs the effects of an event in order, and a crash can fall between any two of them. So what a message
/// promises must be on the disk by effects before its `send`.
public enum Effect: Hashable, Sendable {
  /// Send a message. It may arrive late, more than once, or never.
  case send(Message, to: ServerID)
  /// Start the timer, or restart it, with a duration that the host draws from the range.
  case arm(Timer, ClosedRange<Duration>)
  /// Stop the timer.
  case disarm(Timer)
  /// Apply a committed entry to the state machine (from lesson 2 on).
  case apply(Entry, at: Index)
  /// Write to the disk. Until the next `sync` a crash may undo it, in whole or in part (from lesson 3 on).
  case write(DiskWrite)
  /// Make all writes before it durable (from lesson 3 on).
  case sync
  /// Replace the state machine's state by a snapshot, after everything before it is applied (from lesson 4 on).
  case restore(Snapshot)
  /// Take a snapshot of the state machine, after everything before it is applied; the entry at this index is the last.
  /// The host returns it through `compact`, now or later (from lesson 4 on).
  case takeSnapshot(through: Index)
  /// Report the outcome of the membership change that this server accepted to the administrator (from lesson 5 on).
  case announce(ChangeOutcome)
  /// Report the outcome of the leadership transfer that this server accepted to the administrator (from lesson 7 on).
  case reportTransfer(TransferOutcome)
  /// Send a response to a client (from lesson 6 on).
  case respond(Response, to: ClientID)
}
