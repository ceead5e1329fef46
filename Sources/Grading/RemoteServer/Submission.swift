import Foundation
import Holes
import ServerHost
import SuiteProtocol
import Synchronization

/// The code that the tests of this process are played with. It runs in processes of its own, one for each kind of
/// server.
package enum Submission {
  /// What a process is for.
  private struct Role: Hashable {
    let kind: String
    /// Whether runs are repeated with it. Then it is another process, in which hash tables have another order.
    let isRepetition: Bool
  }

  private struct State {
    /// The program that holds the servers, and its arguments.
    var command = SuiteOptions.current.serverCommand ?? []
    var processes: [Role: ServerProcess] = [:]
    var limits = ServerProcess.Limits()
    /// Whether the present run is a repetition.
    var isRepetition = false
    /// How many runs used up all their time or memory. No test plays more than one of them.
    var costlyRuns = 0
  }

  private static let state = Mutex(State())

  /// The submission itself: the program that holds its servers, by its path, and its arguments.
  static var command: [String] {
    get { state.withLock(\.command) }
    set {
      state.withLock { state in
        state.processes = [:]
        state.command = newValue
      }
    }
  }

  /// After so many runs that used up their time or their memory no further one is played.
  private static let enoughCostlyRuns = 3

  /// Whether no further run is to be played.
  package static var isGivenUp: Bool { state.withLock { $0.costlyRuns >= enoughCostlyRuns } }

  /// The process that holds servers of a kind. It is started when it is first needed.
  static func process(holding kind: String) -> ServerProcess {
    state.withLock { state in
      let role = Role(kind: kind, isRepetition: state.isRepetition)
      if let process = state.processes[role] { return process }
      do {
        let process = try ServerProcess(state.command, holding: kind)
        process.setLimits(state.limits)
        state.processes[role] = process
        return process
      } catch {
        fatalError("the submission cannot be started with \(state.command): \(error)")
      }
    }
  }

  /// A run begins: a process that has failed is replaced by a new one.
  package static func beginRun(within limits: ServerProcess.Limits, isRepetition: Bool) {
    state.withLock { state in
      state.isRepetition = isRepetition
      state.limits = limits
      state.processes = state.processes.filter { $0.value.failure == nil }
      for process in state.processes.values { process.setLimits(limits) }
    }
  }

  /// A run ends. The holes that it reached are noted as if it had reached them here.
  ///
  /// - Returns: what is wrong with the servers, if their rules were not even asked for.
  package static func endRun() -> SubmissionFailure? {
    let processes = state.withLock { $0.processes }
    for process in processes.values {
      process.finishRehearsals()
      for name in process.takeHoles() where name.wholeMatch(of: /\d{1,3}\.\d{1,3}/) != nil { hole(name) }
    }
    let failure = processes.values.lazy.compactMap(\.failure).first
    if failure?.isCostly == true { state.withLock { $0.costlyRuns += 1 } }
    return failure
  }
}
