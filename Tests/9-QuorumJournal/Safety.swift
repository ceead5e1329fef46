import LabSuite
import Testing

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
@Suite("Safety")
struct Safety {
  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("HDFS-3077"))
  func adversary() { lab.attack([3: 30]) }
}
