import Checkers
import LabSuite
import Membership
import Testing
import Vocabulary

extension Stickiness {
  @Test("Stickiness lasts for the minimum election timeout after a message of the leader", .graded("§6"))
  func part() {
    lab.inspect {
      let election = ElectionSettings(timeout: .milliseconds(170) ... .milliseconds(400))
      var stickiness = LeaderStickiness(election)
      try require(
        !stickiness.isActive, .stickiness, "No message of a leader has arrived. Expected: not sticky. It is sticky.")
      var effects = Effects()
      stickiness.receivedFromLeader(into: &effects)
      let minimum = Duration.milliseconds(170)
      try require(
        stickiness.isActive && effects.list == [.arm(.stickiness, minimum...minimum)], .stickiness,
        """
        A message of the leader arrives. Expected: sticky, and the timer runs for \(minimum), the minimum election \
        timeout. It is \(stickiness.isActive ? "" : "not ")sticky, and the effects are \(effects.list).
        """)
      stickiness.timerFired()
      try require(
        !stickiness.isActive, .stickiness,
        "The minimum election timeout has passed. Expected: not sticky. It is sticky.")
    }
  }
}
