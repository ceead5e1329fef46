import Foundation

/// A process with everything that it started. `swift test` puts the tests in a process group of their own, so a signal
/// to the group of `swift test` does not reach them.
package struct ProcessTree {
  package let root: pid_t

  package init(root: pid_t) { self.root = root }

  /// The root, its children, their children, and so on.
  package var members: [pid_t] {
    var members = [root]
    var next = 0
    while next < members.count {
      members += Platform.children(of: members[next])
      next += 1
    }
    return members
  }

  /// The memory that all of them use, in bytes.
  package var memory: Int { members.reduce(0) { $0 + Platform.memory(of: $1) } }

  /// Asks a process to end, and what it started before itself. If it is not done in time, everything is ended.
  package static func ask(_ root: pid_t, within seconds: Int) -> Child.Ending {
    kill(root, SIGTERM)
    for _ in 0..<seconds * 100 {
      if let ending = Child.ending(of: root) { return ending }
      usleep(10_000)
    }
    return end(root)
  }

  /// Ends a process and everything that it started: with a signal that it can handle, and half a second later with one
  /// that it cannot.
  package static func end(_ root: pid_t) -> Child.Ending {
    let members = ProcessTree(root: root).members
    members.forEach { kill($0, SIGTERM) }
    var ending: Child.Ending?
    for _ in 0..<50 where ending == nil {
      usleep(10_000)
      ending = Child.ending(of: root)
    }
    // A process may outlive the root that started it.
    members.dropFirst(ending == nil ? 0 : 1).forEach { kill($0, SIGKILL) }
    while ending == nil {
      usleep(10_000)
      ending = Child.ending(of: root)
    }
    return ending ?? .signalled(SIGKILL)
  }
}
