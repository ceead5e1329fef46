/// The resource limits for building and testing untrusted code. They include any child processes.
package struct Limits: Codable, Equatable, Sendable {
  /// The time limit for a lab's build, and separately for its tests, in seconds on an `ActivityClock`.
  package var seconds = 300
  /// The maximum size of the compiler's output.
  package var buildOutputMebibytes = 64
  /// The memory limit of a build.
  package var buildMebibytes = 16_384
  /// The memory limit of the tests.
  package var mebibytes = 4096
  /// The maximum amount of data that the tests may write to disk.
  package var diskMebibytes = 1024
  /// The maximum number of concurrent processes.
  package var processes = 64
  /// The maximum number of threads per process.
  package var threads = 1000

  package init() {}

  /// Lowers a build's memory limit to three quarters of `mebibytes`, but not below what any lab needs. A machine that
  /// runs out of memory may kill any process, including the compiler of another submission.
  package func fitting(mebibytes: Int) -> Limits {
    var limits = self
    limits.buildMebibytes = min(buildMebibytes, max(Self.minBuildMebibytes, mebibytes * 3 / 4))
    return limits
  }

  /// Enough memory to build any lab.
  package static let minBuildMebibytes = 4096
}
