import Checkers
import SuiteProtocol
import Vocabulary

#if JUDGE
  import RemoteServer

  /// A server of the code under test. It runs in another process: the grader trusts nothing that runs there.
  package typealias Submitted<Server: RaftServer> = RemoteServer<Server>
#else
  /// A server of the code under test. A grader puts another one in its place, which runs in another process.
  package typealias Submitted<Server: RaftServer> = Server
#endif

/// Where the code under test runs.
enum TestedCode {
  #if JUDGE
    static let isRemote = true

    /// Whether a test reaches the code under test through servers of this kind.
    static func isReached<Server: RaftServer>(through kind: Server.Type) -> Bool { kind is any RemoteKind.Type }

    /// Why no further run is played, or nil.
    static var refusal: Violation? {
      guard Submission.isGivenUp else { return nil }
      return Violation(.termination, "This test was skipped, because three earlier tests ran out of time or memory.")
    }

    /// Plays a run, and returns why the process of the servers failed, if it did. A repetition is played with another
    /// process.
    static func play(isRepetition: Bool, _ run: () -> Void) -> Violation? {
      var limits = ServerProcess.Limits()
      // What is sent to another process and back takes its time, above all on a busy machine.
      limits.end = .now + .seconds(2 * SuiteOptions.current.timeLimit)
      limits.mebibytes = SuiteOptions.current.memoryLimit
      Submission.beginRun(within: limits, isRepetition: isRepetition)
      run()
      return Submission.endRun().map { Violation($0) }
    }
  #else
    static let isRemote = false
    static func isReached<Server: RaftServer>(through kind: Server.Type) -> Bool { true }
    static var refusal: Violation? { nil }

    static func play(isRepetition: Bool, _ run: () -> Void) -> Violation? {
      run()
      return nil
    }
  #endif
}

extension Violation {
  /// Whether the run used up its time or its memory: to play it again would only do so again.
  var isCostly: Bool { property == .termination }

  /// Whether it says enough about a test, so that no further run of it is played.
  var endsTest: Bool { property == .termination || property == .process || property == .determinism }
}

extension Property {
  /// A server handles an event, and that is the end of it.
  fileprivate static let termination = Property(
    "Termination", "Notes/reference/host.md",
    meaning: "A server handles every event quickly and with a moderate amount of memory.",
    advice: "Look for an infinite loop.")
  /// A server does nothing but answer.
  fileprivate static let process = Property(
    "Process", "Notes/reference/host.md",
    meaning: "A server returns from every event without crashing, exiting or tampering with its process.",
    advice: "Check the event that the server was handling.")
}

#if JUDGE
  extension Violation {
    /// What went wrong in the process of the servers.
    fileprivate init(_ failure: SubmissionFailure) {
      let property: Property =
        switch failure {
        case .changeable: .determinism
        case .endless, .memory: .termination
        case .ended, .silent, .nonsense: .process
        }
      self.init(property, "The run \(failure.words)")
    }
  }
#endif
