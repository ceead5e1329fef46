/// Where a check failed. All sites compare as equal, so that a violation is identified only by what happened.
package struct CheckSite: Hashable, Sendable {
  package let path: String
  package let line: Int
  /// The return addresses of the calls that led to the check, innermost first, if the test harness records them.
  package private(set) var callers: [UInt] = []

  package init(path: String, line: Int) {
    self.path = path
    self.line = line
  }

  /// Creates the site of a check that is failing now.
  init(file: StaticString, line: Int) {
    #if hasFeature(Embedded)
      // A web page shows no sites, and must not contain the paths of the machine that built it.
      self.init(path: "", line: 0)
    #else
      self.init(path: file.description, line: line)
      callers = CheckHooks.callers?() ?? []
    #endif
  }

  package static func == (one: CheckSite, other: CheckSite) -> Bool { true }

  package func hash(into hasher: inout Hasher) {}
}

/// Lets the test harness observe checks. It sets the hooks only in a process that runs one test at a time.
@usableFromInline
package enum CheckHooks {
  /// Called whenever `require` succeeds.
  @usableFromInline nonisolated(unsafe) package static var passed: (() -> Void)?
  /// Returns the return addresses on the current thread's stack.
  nonisolated(unsafe) package static var callers: (() -> [UInt])?
}
