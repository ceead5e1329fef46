import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// A test that gives the service entries in the course's `LogCommand` format, and so applies only to the guided form.
extension OtherServices {
  @Test("A follower applies committed entries and sends no responses", .graded("§8"))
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
      // The replica is the server's state machine together with its sessions.
      let replica = server.replica
      try require(
        replica.applied == 2 && replica.machine.value == [5] && responses.isEmpty,
        replica.machine.value == [6] ? .safety(.stateMachineSafety) : .progress(.stateMachineSafety),
        """
        Expected the follower S1 to apply 2 entries, reach the value [5] and send no responses, but it applied \
        \(replica.applied), has the value \(replica.machine.value) and sent \(responses.count). The first committed \
        entry opens a session, and the second contains the command [5].
        """)
    }
  }
}
