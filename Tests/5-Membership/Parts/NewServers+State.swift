import Checkers
import LabSuite
import Testing
import Vocabulary

extension NewServers {
  @Test("A half-received snapshot does not outlive its leader", .graded("Figure 13"))
  func leaderIsGone() {
    lab.examine(servers: 1, absent: [1]) { _ in
      try lab.expectDropsHalfSnapshot(lab.start(4, in: .none).server, 4)
    }
  }
}
