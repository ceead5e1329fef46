import Console

/// A compiler's release, and the platform that it compiles for.
package struct CompilerVersion: Codable, Equatable, Sendable {
  /// The release, such as `6.3.1`.
  package let version: String
  /// The target triple, such as `x86_64-unknown-linux-gnu`.
  package let platform: String

  package init(version: String, platform: String) {
    self.version = version
    self.platform = platform
  }

  /// Reads the output of `swift --version`; nil if it names no release.
  package init?(parsing output: String) {
    guard let version = output.firstMatch(of: /Swift version (\d+(?:\.\d+)*)/)?.1 else { return nil }
    let platform = output.firstMatch(of: /Target: (\S+)/)?.1 ?? "an unknown platform"
    self.init(version: String(version), platform: String(platform))
  }

  /// Tells a student that the course is graded with another release; nil if it is graded with this one.
  package var mismatchNotice: String? {
    guard version != Toolchain.pinnedVersion else { return nil }
    return "You have Swift \(version), and this course is graded with \(Toolchain.pinnedVersion). Avoid language"
      + " features that only one of them has."
  }
}

extension Toolchain {
  /// The output of `swift --version`.
  package func versionDescription() throws -> String {
    guard let output = try ChildProcess.output(of: swift, ["--version"]) else {
      throw CommandError.environment("`swift --version` failed")
    }
    return output.trimmed
  }

  /// The version of the compiler on the PATH; nil if there is none that works.
  package static var compilerVersion: CompilerVersion? { try? CompilerVersion(parsing: find().versionDescription()) }
}
