import Checkers
import LabSuite
import LogReplication
import Membership
import Testing
import Vocabulary

/// Component tests for `ConfigurationHistory`, which tracks the configurations in a server's snapshot and log (§6).
@Suite("Configuration history")
struct ConfigurationHistories {
  // C_old, C_old,new and C_new of a change from {S1, S2, S3} to {S3, S4}.
  private let old = voters([1, 2, 3])
  private let oldAndNew = joint([1, 2, 3], [3, 4])
  private let new = voters([3, 4])

  /// A log from term 1 with C_old,new at index 3 and C_new at index 5.
  private var log: Log {
    Log([
      Entry(term: 1, .noop), Entry(term: 1, .command([1])), Entry(term: 1, .configuration(oldAndNew)),
      Entry(term: 1, .command([2])), Entry(term: 1, .configuration(new)), Entry(term: 1, .command([3])),
    ])
  }

  private func expect(_ found: Configuration, _ expected: Configuration, _ context: String) throws {
    try require(
      found == expected, .safety(.latestConfiguration),
      "\(context). Expected the configuration \(expected), but got \(found).")
  }

  @Test("The latest configuration in the log is current, even if it is uncommitted", .graded("§6"))
  func latest() {
    lab.inspect {
      let history = ConfigurationHistory(old, log)
      try expect(history.current, new, "The log ends with C_new at index 5, followed by a command")
      try require(
        history.index == 5, .convention(.latestConfiguration),
        "Expected the current configuration's index to be 5, but it is \(history.index).")
      try expect(ConfigurationHistory(old, Log()).current, old, "The log is empty")
    }
  }

  @Test("A configuration is rolled back when its entry is truncated", .graded("§6"))
  func truncated() {
    lab.inspect {
      for (lastKept, expected) in tracked(zip(Index(0)..., [old, old, old, oldAndNew, oldAndNew, new])) {
        var history = ConfigurationHistory(old, log)
        var log = log
        log.store([Entry(term: 2, .noop)], after: at(lastKept == .zero ? 0 : 1, lastKept))
        history.update(from: log, after: lastKept)
        try expect(
          history.current, expected,
          """
          The log had C_old,new at index 3 and C_new at index 5. A no-op replaced the entries after index \(lastKept)
          """)

        log.append(Entry(term: 2, .configuration(oldAndNew)))
        history.update(from: log, after: lastKept.next)
        try expect(history.current, oldAndNew, "C_old,new was appended after a truncation")

        history.update(from: log, after: .zero)
        try expect(
          history.current, oldAndNew,
          "The configuration history was updated from the first entry of a log that ends with C_old,new")
      }
    }
  }

  @Test(
    "The configuration at an index is the latest one at or before that index", .graded("§7: as of last included index"))
  func atIndex() {
    lab.inspect {
      let history = ConfigurationHistory(old, log)
      for (index, expected) in tracked(zip(Index(0)..., [old, old, old, oldAndNew, oldAndNew, new, new])) {
        try expect(
          history.configuration(at: index), expected,
          "The log has C_old,new at index 3 and C_new at index 5. The test looked up index \(index)")
      }
    }
  }

  @Test("A snapshot's configuration replaces the configurations that it covers", .graded("§6, §7"))
  func snapshots() {
    lab.inspect {
      for (base, snapshotConfiguration) in tracked(zip(Index(1)...6, [old, old, oldAndNew, oldAndNew, new, new])) {
        // The second log ends with C_new.
        for log in tracked([log, Log(Array(log.entries.prefix(max(5, base.intValue))))]) {
          var history = ConfigurationHistory(old, log)
          let metadata = SnapshotMetadata(last: at(1, base), configuration: snapshotConfiguration)
          let compactedLog = Log(Array(log.entries.dropFirst(base.intValue)), after: at(1, base))
          // `begin` restarts the history from a snapshot's configuration and the log that follows it.
          history.begin(after: metadata, compactedLog)
          let context = "A log that ends at \(log.last) was compacted through index \(base)"
          try expect(history.current, new, context)
          try expect(
            history.configuration(at: base), snapshotConfiguration, "\(context), and the test looked up that index")
          try require(
            history == ConfigurationHistory(snapshotConfiguration, compactedLog), .convention(.latestConfiguration),
            """
            \(context). Expected the history to be the same as when rebuilt from the snapshot and log, but it differs.
            """)

          history.begin(after: SnapshotMetadata(last: at(2, 9), configuration: old), Log(after: at(2, 9)))
          try expect(history.current, old, "Installing a snapshot that ends at 2.9 replaced the log")

          var extendedLog = Log(after: at(2, 9))
          extendedLog.append(Entry(term: 3, .configuration(new)))
          history.update(from: extendedLog, after: 9)
          try expect(
            history.current, new,
            "Installing a snapshot that ends at 2.9 replaced the log, and C_new was appended at index 10")
        }
      }
    }
  }

  @Test("Installing a snapshot rolls back the configurations in the discarded log", .graded("§6, §7"))
  func replaced() {
    lab.inspect {
      var history = ConfigurationHistory(old, log)
      history.begin(after: SnapshotMetadata(last: at(2, 4), configuration: old), Log(after: at(2, 4)))
      try expect(
        history.current, old,
        "The log had C_new at index 5. Installing a snapshot that ends at 2.4 replaced the whole log")
    }
  }

  @Test(
    "Voters in the last committed configuration or a later one may start elections", .graded("Thesis §4.2.2"))
  func elections() {
    lab.inspect {
      let history = ConfigurationHistory(old, log)
      let cases: [(committed: Index, eligible: ServerSet)] = [
        (0, [1, 2, 3, 4]), (2, [1, 2, 3, 4]), (3, [1, 2, 3, 4]), (4, [1, 2, 3, 4]), (5, [3, 4]), (6, [3, 4]),
      ]
      for (committed, eligible) in tracked(cases) {
        let found = ServerSet(ServerSet(first: 6).filter { history.mayStartElection($0, committed: committed) })
        try require(
          found == eligible, .convention(.candidacy),
          """
          The initial configuration is \(old). The log has C_old,new at index 3 and \(new) at index 5, and is \
          committed through index \(committed). Expected mayStartElection to be true for \(eligible), but it is true \
          for \(found).
          """)
      }

      let historyWithoutS1 = ConfigurationHistory(
        voters([1, 2]), Log([Entry(term: 1, .configuration(voters([2, 3]))), Entry(term: 1, .configuration(new))]))
      let found = ServerSet(ServerSet(first: 6).filter { historyWithoutS1.mayStartElection($0, committed: 1) })
      try require(
        found == [2, 3, 4], .convention(.candidacy),
        """
        The initial configuration is {S1, S2}. The log has the committed configuration {S2, S3}, followed by the \
        uncommitted \(new). Expected mayStartElection to be true for {S2, S3, S4}, but it is true for \(found).
        """)

      try require(
        !ConfigurationHistory(.none, Log()).mayStartElection(1, committed: 0), .convention(.candidacy),
        "Expected mayStartElection to be false for S1, which has no configuration, but it is true.")

      let withLearner = Configuration(voters: [1, 2], learners: [7])
      for log in tracked([Log(), Log([Entry(term: 1, .configuration(withLearner))])]) {
        try require(
          !ConfigurationHistory(withLearner, log).mayStartElection(7, committed: 0), .convention(.candidacy),
          "Expected mayStartElection to be false for S7, which is a learner, but it is true.")
      }
      try ExhaustiveChecks.history()
    } whileOpen: {
      try ExhaustiveChecks.history()
    }
  }

  @Test("A server counts as removed if it is in an earlier configuration but not in the current one", .graded("§6"))
  func removed() {
    lab.inspect {
      let history = ConfigurationHistory(old, log)
      try require(
        history.removed == [1, 2], .convention(.changesComplete),
        """
        The configuration changed from \(old) to \(new). Expected the removed servers to be {S1, S2}, but got \
        \(history.removed).
        """)
    }
  }
}
