import Checkers
import LabSuite
import Membership
import Testing
import Vocabulary

/// The component test for `LeaderStickiness`. A server is *sticky* while it ignores RequestVote.
extension Stickiness {
  @Test("A message from the leader makes a server sticky for the minimum election timeout", .graded("§6"))
  func part() {
    lab.inspect {
      let election = ElectionSettings(timeout: .milliseconds(170) ... .milliseconds(400))
      var stickiness = LeaderStickiness(election)
      try require(
        !stickiness.isActive, .convention(.stickiness),
        "Expected isActive to be false before any message from a leader, but it is true.")

      let minimum = Duration.milliseconds(170)
      for message in ["a message", "a second message"] {
        var effects = Effects()
        stickiness.receivedFromLeader(into: &effects)
        try require(
          stickiness.isActive && effects.list == [.arm(.stickiness, minimum...minimum)], .convention(.stickiness),
          """
          Expected \(message) from the leader to leave the server sticky and arm the stickiness timer for \(minimum), \
          the minimum election timeout, but the server is \(stickiness.isActive ? "" : "not ")sticky and the effects \
          are \(effects.list).
          """)
      }

      stickiness.timerFired()
      try require(
        !stickiness.isActive, .convention(.stickiness),
        "Expected isActive to be false after the stickiness timer expired, but it is true.")
    }
  }
}
