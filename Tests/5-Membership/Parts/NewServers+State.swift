import Checkers
import LabSuite
import Testing
import Vocabulary

extension NewServers {
  @Test("A partially received snapshot is discarded when its leader's term ends", .graded("Figure 13"))
  func leaderIsGone() {
    lab.examine(servers: 1, absent: [1]) { _ in
      try lab.expectDropsHalfSnapshot(lab.start(4, in: .none).server, 4)
    }
  }
}
