import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// A service that is handed entries as the course writes them.
extension OtherServices {
  @Test("A follower applies what its leader has committed, and responds to no client", .graded("§8"))
  func follower() {
    lab.inspect {
      var (server, _) = try ServiceServer<Register, ScriptedServer>.boot(
        1, in: Configuration(voters: [1, 2]), settings: Settings(), from: DiskImage())
      let calls: [Request.Call] = [.open, .command([5], in: 1), .command([6], in: 1)]
      let entries = zip(1..., calls).map { number, call in
        Entry(term: 1, .command(LogCommand(Request(number: number, call), at: .zero, limits: SessionLimits()).bytes))
      }
      let request = AppendEntries(term: 1, previous: .origin, entries: entries, commitIndex: 2)
      let responses = server.receive(.appendEntries(request), from: 2).responses
      let replica = server.replica
      try require(
        replica.applied == 2 && replica.machine.value == [5] && responses.isEmpty, .stateMachineSafety,
        """
        S1 follows S2, which has committed two entries: one opens a session, and one has the command [5]. Expected: \
        S1 has applied both, the value is [5], and no client is sent a response. It has applied entries up to \
        \(replica.applied), the value is \(replica.machine.value), and responses are sent: \(responses.count).
        """)
    }
  }
}
