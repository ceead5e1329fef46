import Checkers
import SuiteProtocol
import Vocabulary

#if JUDGE
  import RemoteServer
  import Synchronization
  import Testing

  /// A server from the code under test. It runs in a separate process, which the grader does not trust.
  package typealias Submitted<Server: RaftServer> = RemoteServer<Server>
#else
  /// A server from the code under test. The grader's build replaces it with a proxy for a separate process.
  package typealias Submitted<Server: RaftServer> = Server
#endif

/// Abstracts over whether the code under test runs in this process or in a separate one.
enum TestedCode {
  #if JUDGE
    static let isRemote = true

    /// Returns whether this server type is a proxy for the code under test.
    static func isReachable<Server: RaftServer>(through kind: Server.Type) -> Bool {
      kind is any RemoteServerMarker.Type
    }

    /// The tests that exceeded the time or memory limit. As in `lab test`, one with several cases counts once.
    private static let testsOverLimit = Mutex<Set<String?>>([])

    /// The reason to skip the current test's remaining runs, or nil.
    static var skipReason: Violation? {
      guard testsOverLimit.withLock({ $0.count >= 3 || $0.contains(Test.current?.shortName) }) else { return nil }
      return Violation(
        .progress(.termination), "This run was skipped, because earlier runs ran out of time or memory.")
    }

    /// Whether a server's process has failed in the current run.
    static var hasCrashed: Bool { Submission.hasFailed }

    /// Executes a run and returns a violation if the servers' process failed. A repetition uses a different process.
    static func execute(isRepetition: Bool, _ run: () -> Void) -> Violation? {
      var limits = ServerProcess.Limits()
      // Allow extra time for interprocess communication.
      limits.run = .seconds(2 * SuiteOptions.current.timeLimit)
      limits.mebibytes = SuiteOptions.current.memoryLimit
      Submission.beginRun(within: limits, isRepetition: isRepetition)
      run()
      let violation = Submission.endRun().map { Violation($0) }
      if violation?.exceededLimit == true { _ = testsOverLimit.withLock { $0.insert(Test.current?.shortName) } }
      return violation
    }
  #else
    static let isRemote = false
    static let hasCrashed = false
    static func isReachable<Server: RaftServer>(through kind: Server.Type) -> Bool { true }
    static var skipReason: Violation? { nil }

    static func execute(isRepetition: Bool, _ run: () -> Void) -> Violation? {
      run()
      return nil
    }
  #endif
}

extension Violation {
  /// Whether the run exceeded its time or memory limit. Repeating such a run would only exceed the limit again.
  var exceededLimit: Bool { property == .termination }

  /// Whether the servers' separate process ended. In the test's own process, that would have ended the test.
  var isCrash: Bool { property == .termination || property == .process }

  /// Whether the violation keeps the mark at or below the cap for unsafe code; see Notes/reference/marks.md.
  var capsMark: Bool { category == .safety || isCrash && category != .convention }

  /// Whether the violation is conclusive enough to skip the test's remaining runs.
  var endsTest: Bool { isCrash || property == .determinism }
}

extension Property {
  /// Every event handler terminates.
  fileprivate static let termination = Property(
    "Termination", "Notes/reference/host.md",
    meaning: "A server handles every event quickly and with a moderate amount of memory.")
  /// A server does not interfere with its process.
  fileprivate static let process = Property(
    "Process", "Notes/reference/host.md",
    meaning: "A server returns from every event without crashing, exiting or tampering with its process.")
}

#if JUDGE
  extension Violation {
    /// Converts a failure of the servers' process to a violation.
    fileprivate init(_ failure: SubmissionFailure) {
      let property: Property =
        switch failure {
        case .nondeterministic: .determinism
        case .timedOut, .memoryLimitExceeded: .termination
        case .terminated, .pipeClosed, .malformedResponse: .process
        }
      self.init(.progress(property), "The run \(failure.message)")
    }
  }
#endif
