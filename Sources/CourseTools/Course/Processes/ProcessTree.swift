import Foundation

/// A process and all of its descendants. `swift test` runs the tests in a separate process group, so signaling its own
/// group does not reach them.
package struct ProcessTree {
  package let root: pid_t

  package init(root: pid_t) { self.root = root }

  /// The root, its children, their children, and so on.
  package var members: [pid_t] {
    var members = [root]
    var next = 0
    while next < members.count {
      members += ProcessStatus.children(of: members[next])
      next += 1
    }
    return members
  }

  /// The resource usage of each member.
  package var statuses: [ProcessStatus] { members.map(ProcessStatus.init) }

  /// Suspends the processes and returns them. A running build could start a compiler after its children were listed.
  private func suspend() -> [pid_t] {
    var suspended: [pid_t] = []
    for _ in 1...10 {
      let running = members.filter { !suspended.contains($0) }
      if running.isEmpty { break }
      running.forEach { kill($0, SIGSTOP) }
      suspended += running
      usleep(2_000)
    }
    return suspended
  }

  /// Sends SIGTERM to the root, so that it can stop its own children. Terminates the whole tree if it does not exit in
  /// time.
  package static func terminateGracefully(_ root: pid_t, within seconds: Int) -> ChildProcess.ExitStatus {
    kill(root, SIGTERM)
    for _ in 0..<seconds * 100 {
      if let exitStatus = ChildProcess.exitStatus(of: root) { return exitStatus }
      usleep(10_000)
    }
    return terminate(root)
  }

  /// Terminates a process and its descendants with SIGTERM, followed by SIGKILL after half a second.
  package static func terminate(_ root: pid_t) -> ChildProcess.ExitStatus {
    let members = ProcessTree(root: root).suspend()
    for signal in [SIGTERM, SIGCONT] { members.forEach { kill($0, signal) } }
    var exitStatus: ChildProcess.ExitStatus?
    for _ in 0..<50 where exitStatus == nil {
      usleep(10_000)
      exitStatus = ChildProcess.exitStatus(of: root)
    }
    // A process may outlive the root that started it.
    members.dropFirst(exitStatus == nil ? 0 : 1).forEach { kill($0, SIGKILL) }
    while exitStatus == nil {
      usleep(10_000)
      exitStatus = ChildProcess.exitStatus(of: root)
    }
    return exitStatus ?? .signalled(SIGKILL)
  }
}
