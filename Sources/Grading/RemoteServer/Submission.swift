import Foundation
import Holes
import ServerHost
import SuiteProtocol
import Synchronization

/// The submitted code that this process tests. It runs in separate processes, one for each server or client type.
///
/// A process is reused across runs and tests until it fails, and hosts all the servers of a cluster. They are isolated
/// from the judge, but not from each other.
package enum Submission {
  /// Identifies the purpose of a process.
  private struct ProcessKey: Hashable {
    let typeName: String
    /// Whether the process repeats runs. Repetitions use a second process, whose hash tables have a different iteration
    /// order.
    let isRepetition: Bool
  }

  private struct State {
    /// The program that hosts the servers, and its arguments. The grader supplies a command that enters the sandbox.
    var command = SuiteOptions.current.serverCommand ?? []
    var processes: [ProcessKey: ServerProcess] = [:]
    var limits = ServerProcess.Limits()
    /// Whether the current run is a repetition.
    var isRepetition = false
  }

  private static let state = Mutex(State())

  /// The path and arguments of the program that hosts the submission's servers.
  static var command: [String] {
    get { state.withLock(\.command) }
    set {
      state.withLock { state in
        state.processes = [:]
        state.command = newValue
      }
    }
  }

  /// Returns the process that hosts a server type, and starts it on first use.
  static func process(hosting typeName: String) -> ServerProcess {
    state.withLock { state in
      let key = ProcessKey(typeName: typeName, isRepetition: state.isRepetition)
      if let process = state.processes[key] { return process }
      do {
        let process = try ServerProcess(state.command, hosting: typeName)
        process.setLimits(state.limits)
        state.processes[key] = process
        return process
      } catch {
        exitWithoutVerdict("cannot start the submission with \(state.command): \(error)")
      }
    }
  }

  /// Begins a run, and discards failed processes so that they are restarted.
  package static func beginRun(within limits: ServerProcess.Limits, isRepetition: Bool) {
    state.withLock { state in
      state.isRepetition = isRepetition
      state.limits = limits
      state.processes = state.processes.filter { $0.value.failure == nil }
      for process in state.processes.values { process.setLimits(limits) }
    }
  }

  /// Whether a process has failed since the run began.
  package static var hasFailed: Bool { state.withLock { $0.processes.values.contains { $0.failure != nil } } }

  /// Ends a run, and records the holes that it reached as if they had been reached in this process. Their names are
  /// untrusted, so only those of the form `1.3` are accepted, and nothing verifies that they were reached.
  ///
  /// - Returns: the failure of a server process, which takes precedence over any rule violation.
  package static func endRun() -> SubmissionFailure? {
    let processes = state.withLock { $0.processes }
    for process in processes.values {
      process.finishReplays()
      for name in process.takeHoles() where name.wholeMatch(of: /\d{1,3}\.\d{1,3}/) != nil { hole(name) }
    }
    let failure = processes.values.lazy.compactMap(\.failure).first
    if case .terminated(let signal?, _) = failure, [SIGKILL, SIGTERM].contains(signal) {
      exitWithoutVerdict("a server was killed")
    }
    return failure
  }

  /// Ends the judge without a verdict, because the machine may be at fault. The exit code is that of a killed process,
  /// whose tests the grader repeats.
  private static func exitWithoutVerdict(_ reason: String) -> Never {
    FileHandle.standardError.write(Data("\(reason)\n".utf8))
    _exit(128 + SIGKILL)
  }
}
