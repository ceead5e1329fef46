import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Checks that earn no points. Harm caps the mark and a broken rule limits it, as in any other suite.
@Suite("Safety")
struct Safety {
  @Test("A reelected leader can get the reply to a heartbeat from its earlier term", .graded("§5.1"))
  func oldMessages() {
    lab.checkingOnlySafety.examine(servers: 3) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.fire(.heartbeat, of: 1)
      let heartbeat = try cluster.intercept(.appendEntries, from: 1, to: 2)
      cluster.dropAll()
      try cluster.restart(1)
      try cluster.elect(1, with: [2])
      try cluster.deliver(heartbeat)
      try cluster.deliverAll(.appendEntriesReply)

      // S1 must still refuse its vote to a rival in the same term.
      for _ in 1...2 where cluster.term(3) < cluster.term(1) { try cluster.campaign(3) }
      for kind in [Message.Kind.requestVote, .requestVoteReply] { try cluster.deliverAll(kind) }
    }
  }

  @Test("An adversary that controls the network, the timers and the crashes does no harm", .graded("Figure 3"))
  func adversary() { lab.attack([3: 12, 5: 6, 4: 3]) }
}
