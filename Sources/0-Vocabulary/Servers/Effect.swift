/// An action that a server asks its host to perform.
///
/// The host performs an event's effects in order, and the server can crash between any two of them. Any state that a
/// message depends on must therefore be written and synced before the `send` effect.
public enum Effect: Hashable, Sendable {
  /// Send a message. It may arrive late, more than once, or never.
  case send(Message, to: ServerID)
  /// Arm or restart a timer. The host picks a random duration from the range.
  case arm(Timer, ClosedRange<Duration>)
  /// Cancel a timer.
  case disarm(Timer)
  /// Apply a committed entry to the state machine (lesson 2 and later).
  case apply(Entry, at: Index)
  /// Write to the disk. Until the next `sync`, a crash may undo all or part of the write (lesson 3 and later).
  case write(DiskWrite)
  /// Make all earlier writes durable (lesson 3 and later).
  case sync
  /// Replace the state machine's state with a snapshot, once all earlier entries are applied (lesson 4 and later).
  case restore(Snapshot)
  /// Take a snapshot of the state machine once it has applied the entry at this index. The host passes the snapshot to
  /// `compact`, either immediately or later (lesson 4 and later).
  case takeSnapshot(through: Index)
  /// Report the outcome of an accepted membership change to the administrator (lesson 5 and later).
  case announce(ChangeOutcome)
  /// Report the outcome of an accepted leadership transfer to the administrator (lesson 7 and later).
  case reportTransfer(TransferOutcome)
  /// Send a response to a client (lesson 6 and later).
  case respond(Response, to: ClientID)
}
