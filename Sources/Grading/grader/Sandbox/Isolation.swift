import Console

/// The mechanisms that confine submitted code on a machine. Each grade records them.
struct Isolation: Codable, Equatable, Sendable {
  /// The version of Landlock, which restricts access to files; 0 if the kernel has none.
  let landlock: Int
  /// Whether seccomp filters system calls.
  let filtersSystemCalls: Bool
  /// Whether the process gives up its capabilities, and cannot gain new ones.
  let dropsPrivileges: Bool
  /// Whether control groups enforce the limits on memory and processes, which are otherwise polled.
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

  /// What submitted code can do here that it could not in the full sandbox.
  var weakness: String? {
    switch (landlock > 0, filtersSystemCalls) {
    case (true, true): nil
    case (true, false): "This system has no seccomp, so submitted code can open sockets and access other processes"
    case (false, true): "This system has no Landlock, so submitted code can read files, including the solutions"
    case (false, false): "This system has no sandbox, so submitted code can read and write files, and forge its grade"
    }
  }
}
