import KeyValue
import Vocabulary

#if !WITHOUT_LESSON_8
  import Reads
#endif

/// A server that can try a command on a copy of its state machine. A lab in open form cannot.
package protocol PreviewsCommands {
  /// Returns a slow function that computes by how many bytes a request would enlarge the snapshot. Returns nil unless
  /// the request is a valid write that the server has neither appended nor applied.
  func growth(through request: Request, from client: ClientID) -> (@Sendable () -> Int)?
}

extension StateMachine {
  /// The bytes by which a command would enlarge the snapshot.
  package func growth(through command: [UInt8]) -> Int {
    var copy = self
    _ = copy.apply([command])
    return copy.serialized.count - serialized.count
  }
}

#if !OPEN_LESSON_3 && !OPEN_LESSON_6
  extension ServiceServer: PreviewsCommands {
    package func growth(through request: Request, from client: ClientID) -> (@Sendable () -> Int)? {
      guard case .command(let command, let session) = request.call, !pending.contains(client, number: request.number),
        replica.sessions.check(request.number, in: session) == .new, machine.validationError(for: command) == nil,
        (machine as? any ReadableMachine)?.read(command) == nil
      else { return nil }
      return { [machine] in machine.growth(through: command) }
    }
  }
#endif
