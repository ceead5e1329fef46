import Console
import Foundation
import Synchronization

@testable import raft

/// The output of a command that succeeded, or the error of one that failed.
enum CommandResult: Equatable {
  case done(String)
  case error(CommandError)
}

/// Runs a `raft` admin command on its own thread, because it blocks while the test runs the servers.
final class BackgroundCommand: Sendable {
  private let result = Mutex<CommandResult?>(nil)
  private let output = Mutex("")

  init(_ arguments: [String]) {
    Thread.detachNewThread { [self] in
      let terminal = Terminal { [self] text, _ in
        if !text.contains("Retrying: ") { output.withLock { $0 += text } }
      }
      let outcome: CommandResult
      do {
        try AdminSubcommand(arguments).run(on: terminal)
        outcome = .done(output.withLock { $0 })
      } catch {
        outcome = .error(error as? CommandError ?? .environment("\(error)"))
      }
      result.withLock { $0 = outcome }
    }
  }

  var outcome: CommandResult? { result.withLock { $0 } }
}
