import Checkers
import LabSuite
import Testing
import Vocabulary

/// `resetPeers` gives up Raft's guarantees on purpose, so no run can show that it is at fault for harm.
extension Lab where Server: Reconfigurable {
  /// Checks that a forced configuration gets a new term, even if the log has no entry from the current one.
  package func inspectTermOfReset(at location: SourceLocation = #_sourceLocation) {
    inspect(at: location) {
      let cases: [(vote: ServerID?, configuration: Configuration)] = [
        (nil, Configuration(voters: [1, 2, 3, 4, 5])),
        (1, Configuration(groups: [[1, 2, 3], [4, 5]])),
        (4, Configuration(voters: [4, 5])),
      ]
      for (vote, configuration) in cases {
        let log = [Entry(term: 1, .configuration(configuration))]
        let disk = DiskImage(savedState: PersistentState(term: 4, vote: vote, entries: log))
        var server = try start(4, in: .none, from: disk).server
        // It has lost its leader, and cannot win an election.
        _ = server.timerFired(.election)
        let term = server.status.term
        _ = server.resetPeers(to: [4, 5])
        guard let entry = server.persistent.entries.dropFirst().first else { continue }
        try require(
          entry.term > term, .safety(.logMatching),
          """
          S4 is in term \(term), and its log ends at 1.1. Expected resetPeers to append the configuration in a new \
          term, but it used term \(entry.term), in which another server may have put an entry at that index.
          """)
      }
    }
  }
}
