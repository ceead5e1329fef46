import Checkers
import LabSuite
import Testing
import Vocabulary

/// A test that depends on the course's design, and so runs only in the lab's guided form.
extension NewServers {
  @Test(
    "A new server discards a former leader's partial snapshot, and a learner stays a learner",
    .graded("Figure 13, thesis §4.2.1"))
  func leaderIsGone() {
    lab.examine(servers: 1, absent: [1]) { _ in
      try lab.expectDiscardsPartialSnapshot(lab.start(4, in: .none).server, 4)
    }
    examineLearners()
  }
}
