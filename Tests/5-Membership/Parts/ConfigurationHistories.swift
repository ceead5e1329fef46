import Checkers
import LabSuite
import LogReplication
import Membership
import Testing
import Vocabulary

/// Tests of a part: the configurations of a log (§6).
@Suite("The configurations of a log")
struct ConfigurationHistories {
  private let old = voters([1, 2, 3])
  private let both = joint([1, 2, 3], [3, 4])
  private let new = voters([3, 4])

  /// A log of the term 1 with C_old,new at index 3 and C_new at index 5.
  private var log: Log {
    Log([
      Entry(term: 1, .noop), Entry(term: 1, .command([1])), Entry(term: 1, .configuration(both)),
      Entry(term: 1, .command([2])), Entry(term: 1, .configuration(new)), Entry(term: 1, .command([3])),
    ])
  }

  private func expect(_ found: Configuration, _ expected: Configuration, _ story: String) throws {
    try require(found == expected, .latestConfiguration, "\(story). Expected: \(expected). It is \(found).")
  }

  @Test("The latest configuration of the log is in force, committed or not", .graded("§6"))
  func latest() {
    lab.inspect {
      let history = ConfigurationHistory(old, log)
      try expect(history.current, new, "The log ends with C_new at 5 and a command")
      try require(
        history.index == 5, .latestConfiguration, "C_new is at index 5. Expected: that index. It is \(history.index).")
      try expect(ConfigurationHistory(old, Log()).current, old, "The log is empty")
    }
  }

  @Test("A configuration is undone when its entry is truncated", .graded("§6"))
  func truncated() {
    lab.inspect {
      for (kept, expected) in noted(zip(Index(0)..., [old, old, old, both, both, new])) {
        var history = ConfigurationHistory(old, log)
        var log = log
        log.store([Entry(term: 2, .noop)], after: at(kept == .zero ? 0 : 1, kept))
        history.update(from: log, after: kept)
        try expect(
          history.current, expected,
          "C_old,new was at 3 and C_new at 5. A no-op replaced the entries after \(kept)")
        log.append(Entry(term: 2, .configuration(both)))
        history.update(from: log, after: kept.next)
        try expect(history.current, both, "Then C_old,new was appended")
        history.update(from: log, after: .zero)
        try expect(history.current, both, "The log is read again from the beginning")
      }
    }
  }

  @Test("The configuration at an index is the latest up to there", .graded("§7: as of last included index"))
  func atIndex() {
    lab.inspect {
      let history = ConfigurationHistory(old, log)
      for (index, expected) in noted(zip(Index(0)..., [old, old, old, both, both, new, new])) {
        try expect(
          history.configuration(at: index), expected,
          "C_old,new is at 3 and C_new at 5, and the log is looked at up to index \(index)")
      }
    }
  }

  @Test("A snapshot's configuration replaces those of the entries that it replaces", .graded("§6, §7"))
  func snapshots() {
    lab.inspect {
      for (base, first) in noted(zip(Index(1)...6, [old, old, both, both, new, new])) {
        // The second log ends with C_new.
        for log in noted([log, Log(Array(log.entries.prefix(max(5, base.place))))]) {
          var history = ConfigurationHistory(old, log)
          let metadata = SnapshotMetadata(last: at(1, base), configuration: first)
          let shorter = Log(Array(log.entries.dropFirst(base.place)), after: at(1, base))
          history.begin(after: metadata, shorter)
          let story = "A log that ends at \(log.last) was compacted through \(base)"
          try expect(history.current, new, story)
          try expect(history.configuration(at: base), first, "\(story), and is looked at up to there")
          try require(
            history == ConfigurationHistory(first, shorter), .latestConfiguration,
            "\(story). Expected: the configurations are those that a restart finds. They are not.")
          history.begin(after: SnapshotMetadata(last: at(2, 9), configuration: old), Log(after: at(2, 9)))
          try expect(history.current, old, "A leader's snapshot through 2.9 replaced the log")
          var longer = Log(after: at(2, 9))
          longer.append(Entry(term: 3, .configuration(new)))
          history.update(from: longer, after: 9)
          try expect(
            history.current, new, "A leader's snapshot through 2.9 replaced the log, and C_new was appended at 10")
        }
      }
    }
  }

  @Test("A leader's snapshot undoes the configurations after it, which the log no longer holds", .graded("§6, §7"))
  func replaced() {
    lab.inspect {
      var history = ConfigurationHistory(old, log)
      history.begin(after: SnapshotMetadata(last: at(2, 4), configuration: old), Log(after: at(2, 4)))
      try expect(history.current, old, "C_new was at 5. A leader's snapshot through 2.4 replaced the log")
    }
  }

  @Test(
    "A server starts elections by the committed configuration and every later one", .graded("Thesis §4.2.2"))
  func elections() {
    lab.inspect {
      let history = ConfigurationHistory(old, log)
      let cases: [(committed: Index, may: ServerSet)] = [
        (0, [1, 2, 3, 4]), (2, [1, 2, 3, 4]), (3, [1, 2, 3, 4]), (4, [1, 2, 3, 4]), (5, [3, 4]), (6, [3, 4]),
      ]
      for (committed, may) in noted(cases) {
        let found = ServerSet(ServerSet(first: 6).filter { history.mayStartElection($0, committed: committed) })
        try require(
          found == may, .candidacy,
          """
          \(old) was followed by C_old,new at 3 and \(new) at 5, and the log is committed up to \(committed). \
          Expected: \(may) may start elections. \(found) may.
          """)
      }
      let removedBefore = ConfigurationHistory(
        voters([1, 2]), Log([Entry(term: 1, .configuration(voters([2, 3]))), Entry(term: 1, .configuration(new))]))
      let found = ServerSet(ServerSet(first: 6).filter { removedBefore.mayStartElection($0, committed: 1) })
      try require(
        found == [2, 3, 4], .candidacy,
        """
        {S1, S2} was followed by {S2, S3}, which is committed, and by \(new), which is not. Expected: {S2, S3, S4} may \
        start elections. \(found) may.
        """)
      try require(
        !ConfigurationHistory(.none, Log()).mayStartElection(1, committed: 0), .candidacy,
        "S1 belongs to no cluster. Expected: it may not start an election. It may.")
      let learning = Configuration(voters: [1, 2], learners: [7])
      for log in noted([Log(), Log([Entry(term: 1, .configuration(learning))])]) {
        try require(
          !ConfigurationHistory(learning, log).mayStartElection(7, committed: 0), .candidacy,
          "S7 receives the log, and does not vote. Expected: it may not start an election. It may.")
      }
    }
  }

  @Test("Former members of a log's configurations are removed servers", .graded("§6"))
  func removed() {
    lab.inspect {
      let history = ConfigurationHistory(old, log)
      try require(
        history.removed == [1, 2], .changesComplete,
        "\(old) was followed by C_old,new and \(new). Expected as removed: {S1, S2}. They are \(history.removed).")
    }
  }
}
