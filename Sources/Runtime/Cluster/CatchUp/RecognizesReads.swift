import Persistence
import Vocabulary

#if !WITHOUT_LESSON_8
  import Reads
#endif

/// A server that can tell which commands are reads. They do not wait for a follower to catch up.
package protocol RecognizesReads {
  func isReadOnly(_ command: [UInt8]) -> Bool
}

#if !WITHOUT_LESSON_8 && !OPEN_LESSON_8 && !OPEN_LESSON_3
  extension ReadingServer: RecognizesReads {
    package func isReadOnly(_ command: [UInt8]) -> Bool { service.machine.read(command) != nil }
  }

  extension Durable: RecognizesReads where Server: RecognizesReads {
    package func isReadOnly(_ command: [UInt8]) -> Bool { server.isReadOnly(command) }
  }
#endif

extension ProcessServer {
  /// Whether a request has a command that is not known to be a read.
  func isWrite(_ request: Request) -> Bool {
    guard case .command(let command, _) = request.call else { return false }
    return (self as? any RecognizesReads)?.isReadOnly(command) != true
  }
}
