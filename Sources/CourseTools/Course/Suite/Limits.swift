/// What a build of code that is not trusted, and its tests with everything that they start, may use.
package struct Limits: Codable, Equatable, Sendable {
  /// How long a lab may take to build, and as long again to be tested, in seconds.
  package var seconds = 300
  /// How much the compiler may write about a build.
  package var buildOutputMebibytes = 64
  /// How much memory a build may use.
  package var buildMebibytes = 16_384
  /// How much memory the tests may use.
  package var mebibytes = 4096
  /// How much the tests may write to the disk.
  package var diskMebibytes = 1024
  /// How many processes may run at a time.
  package var processes = 64
  /// How many threads one process may have.
  package var threads = 1000

  package init() {}

  /// The same limits, but for a build no more memory than most of this, as long as that is enough for any lab: a
  /// machine without memory ends any program, also the compiler of another submission.
  package func fitting(mebibytes: Int) -> Limits {
    var limits = self
    limits.buildMebibytes = min(buildMebibytes, max(Self.enoughMebibytes, mebibytes * 3 / 4))
    return limits
  }

  /// So much memory is enough to build any lab.
  package static let enoughMebibytes = 4096
}
