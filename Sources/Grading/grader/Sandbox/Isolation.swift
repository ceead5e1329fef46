import Console

/// The mechanisms that confine submitted code on a machine. Each grade records them, because the sandbox skips those
/// that are unavailable instead of refusing to run.
struct Isolation: Codable, Equatable, Sendable {
  /// The version of Landlock, which restricts access to files; 0 if the kernel has none.
  let landlock: Int
  /// Whether seccomp filters system calls.
  let filtersSystemCalls: Bool
  /// Whether the process gives up its capabilities, and cannot gain new ones.
  let dropsPrivileges: Bool
  /// Whether the grader can create cgroups. Without them, only polling enforces the limits on memory and processes.
  let controlGroups: Bool

  static let current: Isolation = {
    #if os(Linux)
      Isolation(
        landlock: Landlock.version, filtersSystemCalls: SystemCallFilter.isAvailable, dropsPrivileges: true,
        controlGroups: ControlGroup.isAvailable)
    #else
      Isolation(landlock: 0, filtersSystemCalls: false, dropsPrivileges: false, controlGroups: false)
    #endif
  }()

  var description: String {
    let mechanisms = [
      (landlock > 0, "Landlock \(landlock)"), (filtersSystemCalls, "seccomp"), (dropsPrivileges, "dropped privileges"),
      (controlGroups, "control groups"),
    ].filter(\.0).map(\.1)
    return mechanisms.isEmpty ? "none" : mechanisms.joined(separator: ", ")
  }

  /// A warning about what submitted code can do for lack of Landlock or seccomp; nil if both are available.
  var weakness: String? {
    switch (landlock > 0, filtersSystemCalls) {
    case (true, true): nil
    case (true, false): "This system has no seccomp, so submitted code can open sockets and access other processes"
    case (false, true):
      "This system has no Landlock, so submitted code can \(Self.readRisk). If the component tests count, it can also"
        + " \(Self.writeRisk)"
    case (false, false):
      "This system has no sandbox, so submitted code can use the network and \(Self.readRisk). It can also"
        + " \(Self.writeRisk)"
    }
  }

  private static let readRisk =
    "read all your files, including the solutions, hidden tests and other submissions, and copy them to its feedback"
  private static let writeRisk =
    "write or delete your files, including every student's grade. Grade each submission in its own container"
}
