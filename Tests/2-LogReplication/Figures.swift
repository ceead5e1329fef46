import Checkers
import LabSuite
import LogReplication
import SafetyScenarios
import Simulator
import Testing
import Vocabulary

/// Reproduces Figures 7 and 8 of the paper. The `scenarios` are in Tests/SafetyScenarios, because later labs run them
/// too.
@Suite("Figures 7 and 8")
struct Figures {
  /// `follower` selects one of the figure's logs (a) to (f).
  @Test(
    "Figure 7: the leader repairs each follower's log", .graded("§5.3, Figure 7"), arguments: 0..<6)
  func figure7(follower: Int) { scenarios.figure7(follower: follower) }

  @Test("Figure 7: the leader repairs all six followers concurrently", .graded("§5.3, Figure 7"))
  func figure7Together() { scenarios.figure7Together() }

  @Test(
    "Figure 8 (c), (d): an entry from an earlier term can be overwritten even if a majority stores it",
    .graded("§5.4.2, Figure 8"))
  func figure8Lost() { scenarios.figure8Lost() }

  @Test(
    "Figure 8 (e): committing an entry from the leader's term also commits all earlier entries",
    .graded("§5.4.2, Figure 8"))
  func figure8Kept() { scenarios.figure8Kept() }
}
