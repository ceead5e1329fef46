// The servers of later lessons support additional playground commands. The last argument of each initializer lets a
// replayed schedule perform the same requests.

import Playground
import Schedules
import Vocabulary

extension Lab where Server: ReplicatedLog {
  /// Creates the harness for a lesson.
  public init(lesson: Int) { self.init(lesson, [.propose], .replicating) }
}

extension Lab where Server: CompactedLog {
  /// Creates the harness for a lesson.
  public init(lesson: Int) { self.init(lesson, [.propose, .compact], .compacting) }
}

extension Lab where Server: Reconfigurable {
  /// Creates the harness for a lesson.
  public init(lesson: Int) { self.init(lesson, [.propose, .compact, .add, .remove], .reconfiguring) }
}

extension Lab where Server: LeadershipTransferring {
  /// Creates the harness for a lesson.
  public init(lesson: Int) { self.init(lesson, [.propose, .compact, .add, .remove, .lead], .transferring) }
}
