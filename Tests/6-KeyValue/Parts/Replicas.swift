import Checkers
import KeyValue
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Component tests for `Replica`, a server's state machine together with its client sessions.
@Suite("Replicas")
struct Replicas {
  private static let limits = SessionLimits(lifetime: .seconds(10), count: 2, resultSize: 8)

  /// Returns an entry at `index` that opens a session. The session is identified by that index.
  private func openEntry(_ index: Index, at time: Duration = .zero, _ limits: SessionLimits = limits) -> CommittedEntry
  {
    let command = LogCommand(Request(number: 1, .open), at: time, limits: limits)
    return CommittedEntry(Entry(term: 1, .command(command.bytes)), at: index)
  }

  /// Returns an entry at `index` that contains a command, as the request with this number in a session.
  private func entry(
    _ index: Index, _ command: StoreCommand, number: UInt64, in session: Index, at time: Duration = .zero
  ) -> CommittedEntry {
    let request = Request(number: number, .command(command.bytes, in: session))
    let command = LogCommand(request, at: time, limits: Self.limits)
    return CommittedEntry(Entry(term: 1, .command(command.bytes)), at: index)
  }

  /// Checks the answer to one of the entries that were just applied, counting from 1. `result` is the command's true
  /// result, if `expected` omits it because it was too large to cache.
  private func expect(
    _ answers: [Response.Answer?], _ expected: Response.Answer?, at index: Int, withholding result: StoreResult? = nil,
    _ property: Property
  ) throws {
    let answer = answers.indices.contains(index - 1) ? answers[index - 1] : nil
    try require(
      answer == expected,
      .answer(answer, insteadOf: expected, withholding: result, isStoreBug(answer, expected) ? .store : property),
      """
      Expected the answer to entry \(index) of the \(answers.count) just applied to be \(describe(expected)), but got \
      \(describe(answer)).
      """, advice: answer == .resultNotKept || expected == .resultNotKept ? cachingAdvice : nil)
  }

  /// Returns whether exactly one of the two answers contains a value. That points to a bug in the store, not in
  /// duplicate detection.
  private func isStoreBug(_ answer: Response.Answer?, _ expected: Response.Answer?) -> Bool {
    guard case .done(let foundBytes)? = answer, case .done(let expectedBytes)? = expected,
      case .value(let foundValue)? = try? StoreResult(foundBytes),
      case .value(let expectedValue)? = try? StoreResult(expectedBytes)
    else { return false }
    return (foundValue == nil) != (expectedValue == nil)
  }

  @Test("A command that appears twice in the log is executed once and answered twice", .graded("thesis §6.3"))
  func duplicates() {
    lab.inspect {
      for isOneBatch in tracked([true, false]) {
        var replica = Replica<Store>()
        let log = [
          openEntry(1), entry(2, .append("a", [1]), number: 2, in: 1), entry(3, .append("a", [1]), number: 2, in: 1),
          entry(4, .get("a"), number: 3, in: 1), entry(5, .append("a", [1]), number: 2, in: 1),
          entry(6, .get("a"), number: 4, in: 1),
        ]
        let answers = isOneBatch ? replica.apply(log) : log.flatMap { replica.apply([$0]) }
        try expect(answers, .opened(1), at: 1, .sessions)
        try expect(answers, .result(.done), at: 2, .exactlyOnce)
        try expect(answers, .result(.done), at: 3, .exactlyOnce)
        try expect(answers, .result(.value([1])), at: 4, .exactlyOnce)
        try expect(answers, nil, at: 5, .exactlyOnce)
        try expect(answers, .result(.value([1])), at: 6, .exactlyOnce)
      }
    }
  }

  @Test(
    "A duplicate of a command with an oversized result is not executed and gets no result", .graded("lesson 6"))
  func largeResults() {
    lab.inspect {
      var replica = Replica<Store>()
      let value = bytes("0123456789")
      let answers = replica.apply([
        openEntry(1), entry(2, .put("a", value), number: 2, in: 1), entry(3, .get("a"), number: 3, in: 1),
        entry(4, .get("a"), number: 3, in: 1), entry(5, .put("a", []), number: 4, in: 1),
        entry(6, .get("a"), number: 3, in: 1),
      ])
      try expect(answers, .result(.value(value)), at: 3, .sessions)
      try expect(answers, .resultNotKept, at: 4, withholding: .value(value), .sessions)
      try expect(answers, nil, at: 6, .exactlyOnce)
    }
  }

  @Test("A command in an unknown or expired session is not executed", .graded("thesis §6.3"))
  func unknownSession() {
    lab.inspect {
      var replica = Replica<Store>()
      let answers = replica.apply([
        openEntry(1), entry(2, .put("a", [1]), number: 2, in: 9), entry(3, .get("a"), number: 2, in: 1),
        entry(4, .put("a", [2]), number: 3, in: 1, at: .seconds(11)), openEntry(5),
        entry(6, .get("a"), number: 2, in: 5),
      ])
      try expect(answers, .expired, at: 2, .sessions)
      try expect(answers, .result(.value(nil)), at: 3, .sessions)
      try expect(answers, .expired, at: 4, .sessions)
      try expect(answers, .result(.value(nil)), at: 6, .sessions)
    }
  }

  @Test("Opening a session advances the log time and sets the limits for all sessions", .graded("thesis §6.3"))
  func limits() {
    lab.inspect {
      var replica = Replica<Store>()
      let newLimits = SessionLimits(lifetime: .seconds(2), count: 5, resultSize: 0)
      _ = replica.apply([openEntry(1), openEntry(2, at: .seconds(1))])
      try require(
        replica.sessions.time == .seconds(1), .convention(.sessions),
        "Expected the log time to be 1 s after a session was opened at 1 s, but it is \(replica.sessions.time).")
      try require(
        replica.sessions.limits == Self.limits, .convention(.sessions),
        """
        Expected the session limits to be \(Self.limits.summary), from the entry that opened the session, but found \
        \(replica.sessions.limits.summary).
        """)

      let answers = replica.apply([
        openEntry(3, newLimits), entry(4, .put("a", [1]), number: 2, in: 1), entry(5, .put("a", [1]), number: 2, in: 1),
        entry(6, .get("a"), number: 2, in: 2, at: .seconds(4)),
      ])
      try require(
        replica.sessions.limits == newLimits, .convention(.sessions),
        """
        Expected the session limits to be \(newLimits.summary), from the latest entry that opened a session, but found \
        \(replica.sessions.limits.summary).
        """)
      try expect(answers, .resultNotKept, at: 3, withholding: .done, .sessions)
      try expect(answers, .expired, at: 4, .sessions)
    }
  }

  @Test("An entry that is not a valid service entry has no effect", .graded("lesson 6"))
  func foreignBytes() {
    lab.inspect {
      var replica = Replica<Store>()
      _ = replica.apply([openEntry(1), entry(2, .put("a", [1]), number: 2, in: 1)])
      let sessions = replica.sessions
      let machine = replica.machine

      // An entry is a timestamp, a request number and a kind. Kind 1 opens a session, and kind 2 is a command.
      let time = uint64(1)
      let number = uint64(3)
      let lifetime = uint64(5)
      let malformed: [(bytes: [UInt8], defect: String)] = [
        ([], "no bytes"), (time + number, "no kind"), (time + number + [3] + uint64(1), "an unknown kind"),
        ([UInt8](repeating: 255, count: 8) + number + [2] + uint64(1), "a negative timestamp"),
        ([0, 0, 0, 0, 0, 0, 0, 1] + number + [2] + uint64(1), "a timestamp millions of years in the future"),
        (time + number + [1] + lifetime + uint64(4), "truncated limits"),
        (time + number + [1] + lifetime + uint64(4) + uint64(6) + [0], "a trailing byte"),
        (time + number + [1] + lifetime + uint64(0) + uint64(6), "a limit of zero sessions"),
        (time + number + [1] + [UInt8](repeating: 255, count: 8) + uint64(4) + uint64(6), "a negative lifetime"),
      ]
      for (offset, defect) in tracked(malformed.map { $0.defect }.enumerated()) {
        let bytes = malformed[offset].bytes
        let entry = CommittedEntry(Entry(term: 1, .command(bytes)), at: Index(UInt64(offset) + 3))
        let answers = replica.apply([entry])
        try require(
          answers == [nil] && replica.sessions == sessions && replica.machine == machine, .convention(.sessions),
          """
          Expected an entry with \(defect) to have no answer and change nothing, but the answer is \
          \(describe(answers[0])), the sessions \(replica.sessions == sessions ? "are unchanged" : "have changed"), \
          and the store \(replica.machine == machine ? "is unchanged" : "has changed").
          """, advice: "What does `apply` do with an entry that `LogCommand` cannot decode?")
      }

      let smallestLimits = SessionLimits(lifetime: .zero, count: 1, resultSize: 0)
      try expect(replica.apply([openEntry(20, smallestLimits)]), .opened(20), at: 1, .sessions)
    }
  }

  @Test("The number of entries applied at once does not affect the result", .graded("§2"))
  func batches() {
    lab.inspect {
      let log = [
        openEntry(1, at: .seconds(1)), openEntry(2, at: .seconds(2)),
        entry(3, .put("a", [1]), number: 2, in: 1, at: .seconds(3)),
        // Whether session 1 or session 2 is evicted depends on whether session 1's command was executed first.
        openEntry(4, at: .seconds(3)), entry(5, .append("a", [2]), number: 3, in: 1, at: .seconds(3)),
        entry(6, .append("a", [3]), number: 2, in: 2, at: .seconds(3)),
        entry(7, .append("a", [4]), number: 2, in: 4, at: .seconds(4)),
        entry(8, .append("a", [5]), number: 4, in: 1, at: .seconds(13)),
        entry(9, .get("a"), number: 3, in: 4, at: .seconds(14)),
        entry(10, .append("a", [7]), number: 5, in: 1, at: .seconds(14)),
        // A session's last use is the time of the command's own entry.
        entry(11, .append("a", [8]), number: 6, in: 1, at: .seconds(15)),
        entry(12, .get("a"), number: 4, in: 4, at: .seconds(16)),
        CommittedEntry(Entry(term: 1, .noop), at: 13), CommittedEntry(Entry(term: 1, .command([1, 2, 3])), at: 14),
      ]

      var batched = Replica<Store>()
      let expected = batched.apply(log)
      for splitIndex in tracked(1..<log.count) {
        var replica = Replica<Store>()
        let found = replica.apply(Array(log[..<splitIndex])) + replica.apply(Array(log[splitIndex...]))
        try require(
          replica == batched && found == expected, .safety(.sessions),
          """
          Expected the same state and answers when the entries are split after index \(splitIndex), but the \
          \(found == expected ? "states" : "answers") differ.
          """)
      }

      try require(
        batched.applied == 14, .convention(.stateMachineSafety),
        "Expected the last applied index to be 14, but it is \(batched.applied).",
        advice: "An entry counts as applied even if it has no valid command.")
      try require(
        batched.machine["a"] == [1, 2, 4, 5, 7, 8], .convention(.sessions),
        "Expected the value of \"a\" to be [1, 2, 4, 5, 7, 8], but it is \(batched.machine["a"] ?? []).")

      for seed in tracked(1...200 as ClosedRange<UInt64>) { try expectBatchingHasNoEffect(randomLog(seed: seed)) }
    }
  }

  /// Returns a log of sessions and appends, with many duplicates, changing limits, and few advances of the log time.
  private func randomLog(seed: UInt64) -> [CommittedEntry] {
    var random = Random(seed: seed)
    var time = Duration.zero
    var sessions: [Index] = []
    return (1...12 as ClosedRange<UInt64>).map { number in
      let index = Index(number)
      if random.chance(0.15) { time += .seconds(6) }
      guard random.chance(0.8), let session = random.element(of: Array(sessions.suffix(3))) else {
        sessions.append(index)
        let limits = SessionLimits(
          lifetime: .seconds(10), count: 2 + Int(random.below(2)), resultSize: Int(random.below(3)))
        return openEntry(index, at: time, limits)
      }
      return entry(index, .append("a", [UInt8(number)]), number: 1 + random.below(3), in: session, at: time)
    }
  }

  /// Checks that applying a log in one call is the same as applying its entries one by one.
  private func expectBatchingHasNoEffect(_ log: [CommittedEntry]) throws {
    var batched = Replica<Store>()
    var unbatched = Replica<Store>()
    let found = batched.apply(log)
    let expected = log.flatMap { unbatched.apply([$0]) }

    let commands = log.compactMap { if case .command(let bytes) = $0.content { LogCommand(bytes) } else { nil } }
    let requests = commands.map {
      if case .command(_, let session) = $0.call { "#\($0.number) of session \(session)" } else { "open" }
    }
    try require(
      batched == unbatched && found == expected,
      batched.machine == unbatched.machine ? .safety(.sessions) : .safety(.exactlyOnce),
      """
      Expected the same state and answers whether these entries are applied in one call or one by one, but they \
      differ: \(requests.joined(separator: ", ")).
      """)
  }

  @Test("Commands that are committed together are executed as one batch", .graded("lesson 6"))
  func together() {
    lab.inspect {
      var replica = Replica<Register>()
      let log =
        [openEntry(1), openEntry(2)] + (1...2).map { entry(Index($0 + 2), .get("a"), number: 2, in: Index($0)) }
      let answers = replica.apply(log)
      try require(
        replica.machine.batches == [2], .convention(.stateMachineSafety),
        """
        Two clients' commands were committed together. Expected them to be executed as one batch of 2, but the batch \
        sizes are \(replica.machine.batches).
        """,
        advice: "Pass consecutive new commands to the state machine in a single call where possible.")

      // Each session caches the result of its own command.
      let retryAnswers = replica.apply((1...2).map { entry(Index($0 + 4), .get("a"), number: 2, in: Index($0)) })
      for ordinal in 1...2 { try expect(retryAnswers, answers[ordinal + 1], at: ordinal, .exactlyOnce) }
    }
  }

  /// Returns the eight-byte encoding of a number, as used in entries and snapshots.
  private func uint64(_ number: UInt8) -> [UInt8] { [number, 0, 0, 0, 0, 0, 0, 0] }

  @Test("The formats of entries and snapshots are stable", .graded("lesson 6"))
  func format() {
    lab.inspect {
      let limits = SessionLimits(lifetime: .milliseconds(10), count: 11, resultSize: 12)
      let opening = LogCommand(Request(number: 3, .open), at: .milliseconds(4), limits: limits)
      var encoding = header(time: 4, number: 3, kind: 1)
      addLimits(to: &encoding)
      try expect(opening.bytes, encoding, "a session-opening entry")

      let command = LogCommand(Request(number: 5, .command([7, 8], in: 1)), at: .milliseconds(6), limits: limits)
      encoding = header(time: 6, number: 5, kind: 2)
      encoding.add("the session", uint64(1))
      encoding.add("the command", [7, 8])
      try expect(command.bytes, encoding, "a command entry")

      try expect(sampleReplica(with: limits).serialized, sampleSnapshot, "a snapshot")
    }
  }

  /// Returns the fields with which every entry begins.
  private func header(time: UInt8, number: UInt8, kind: UInt8) -> Encoding {
    var header = Encoding()
    header.add("the timestamp", uint64(time))
    header.add("the request number", uint64(number))
    header.add("the kind", [kind])
    return header
  }

  private func addLimits(to encoding: inout Encoding) {
    encoding.add("the session lifetime", uint64(10))
    encoding.add("the maximum number of sessions", uint64(11))
    encoding.add("the maximum result size", uint64(12))
  }

  /// Returns a replica in which session 1 has executed a put, and session 3 has executed nothing.
  private func sampleReplica(with limits: SessionLimits) -> Replica<Store> {
    let early = Duration.milliseconds(4)
    let late = Duration.milliseconds(6)
    var replica = Replica<Store>()
    _ = replica.apply([openEntry(1, at: early, limits), entry(2, .put("a", [9]), number: 5, in: 1)])
    _ = replica.apply([openEntry(3, at: late, limits)])
    checkSetup(
      replica.machine.count == 1 && replica.machine["a"] == [9],
      """
      Expected the store to contain only a = [9] after `apply` with a put, but a is \
      \(replica.machine["a"]?.description ?? "missing") and the number of keys is \(replica.machine.count).
      """)
    replica.sessions.checkFields(
      [
        "`limits`": limits, "the log time": late, "the list of sessions": [1, 3] as [Index],
        "`number` of session 1": 5, "`result` of session 1": StoreResult.done.bytes, "`lastUse` of session 1": early,
        "`number` of session 3": 0, "`result` of session 3": "nil", "`lastUse` of session 3": late,
      ], after: "`apply` with three entries (open session 1 at 4 ms, put as its request 5, open session 3 at 6 ms)")
    return replica
  }

  /// The snapshot of `sampleReplica`.
  private var sampleSnapshot: Encoding {
    var snapshot = Encoding()
    addLimits(to: &snapshot)
    snapshot.add("the log time", uint64(6))
    snapshot.add("the number of sessions", uint64(2))
    snapshot.add("the identifier of session 1", uint64(1))
    snapshot.add("the request number of session 1", uint64(5))
    snapshot.add("the last use of session 1", uint64(4))
    snapshot.add("the cached result of session 1", [1] + uint64(1) + [3])
    snapshot.add("the identifier of session 3", uint64(3))
    snapshot.add("the request number of session 3", uint64(0))
    snapshot.add("the last use of session 3", uint64(6))
    snapshot.add("the cached result of session 3", [0])
    snapshot.add("the state machine", [1, 0, 0, 0, 97, 1, 0, 0, 0, 9])
    return snapshot
  }

  private func expect(_ found: [UInt8], _ expected: Encoding, _ subject: String) throws {
    try require(
      found == expected.bytes, .convention(.serviceSnapshot),
      "The encoding of \(subject) is wrong. \(expected.difference(from: found)?.text ?? "")",
      advice: "Compare the order and sizes of the fields with the documented format.")
  }

  @Test("The space used by cached results is bounded, regardless of the number of clients", .graded("lesson 6"))
  func keptBytes() {
    lab.inspect {
      var replica = Replica<Store>()
      _ = replica.apply([
        openEntry(1), entry(2, .put("short", bytes("1234567")), number: 2, in: 1),
        entry(3, .put("long", [UInt8](repeating: 7, count: 1000)), number: 3, in: 1),
      ])
      for session in tracked(stride(from: 10, to: 100, by: 3).map({ Index($0) })) {
        let key = session.number % 2 == 0 ? "short" : "long"
        _ = replica.apply([openEntry(session), entry(session.next, .get(key), number: 2, in: session)])
      }
      checkSetup(
        replica.sessions.count == 2,
        "Expected 2 sessions after `apply` opened 31 with a limit of 2, but found \(replica.sessions.count).")
      checkSetup(
        replica.sessions.value(of: "`result` of session 97") == "nil",
        "Expected session 97 to exist with no cached result after `apply` with its get of an oversized value.")

      let size = replica.serialized.count - replica.machine.serialized.count
      try require(
        size <= 150, .convention(.sessions),
        """
        Expected two sessions with results of at most 8 bytes to take at most 150 bytes in a snapshot, but they take \
        \(size).
        """, advice: "A snapshot needs only the current sessions, each with at most one cached result.")
    }
  }

  @Test("A replica restored from a snapshot has all sessions and behaves like the original", .graded("§7"))
  func snapshots() {
    lab.inspect {
      let earlierEntries = [
        openEntry(1), openEntry(2, at: .seconds(1)), entry(3, .append("a", [1]), number: 7, in: 1, at: .seconds(5)),
      ]
      let laterEntries = [
        entry(4, .append("a", [1]), number: 7, in: 1, at: .seconds(5)),
        entry(5, .append("a", [2]), number: 2, in: 2, at: .seconds(12)),
        entry(6, .append("a", [3]), number: 6, in: 1, at: .seconds(2)),
        entry(7, .get("a"), number: 8, in: 1, at: .seconds(12)),
        entry(8, .put("a", bytes("0123456789")), number: 9, in: 1), entry(9, .get("a"), number: 10, in: 1),
        entry(10, .get("a"), number: 10, in: 1),
      ]
      var original = Replica<Store>()
      _ = original.apply(earlierEntries)
      original.sessions.checkFields(
        [
          "`limits`": Self.limits, "the list of sessions": [1, 2] as [Index], "`number` of session 1": 7,
          "`lastUse` of session 1": Duration.seconds(5), "`lastUse` of session 2": Duration.seconds(1),
        ], after: "`apply` with three entries (open session 1, open session 2 at 1 s, request 7 of session 1 at 5 s)")

      var restored = try replica(restoredFrom: original)
      let expected = original.apply(laterEntries)
      let found = restored.apply(laterEntries)
      for ordinal in 1...laterEntries.count {
        try expect(found, expected[ordinal - 1], at: ordinal, .serviceSnapshot)
      }
      try require(
        restored.serialized == original.serialized, .convention(.serviceSnapshot),
        """
        Expected a restored replica and the original to serialize identically after applying the same entries, but \
        \(restored == original ? "equal replicas have different bytes" : difference(of: restored, from: original)).
        """,
        advice: restored == original
          ? "Check whether the bytes depend on the iteration order of a Dictionary or Set." : nil)
      try expect(found, .expired, at: 2, .sessions)
      try expect(found, .result(.value([1])), at: 4, .exactlyOnce)
      _ = try replica(restoredFrom: original)

      try expectRandomStatesAreRestored()
    }
  }

  /// Checks that a snapshot restores the state after each entry of some random logs.
  private func expectRandomStatesAreRestored() throws {
    for seed in tracked(1...30 as ClosedRange<UInt64>) {
      var original = Replica<Store>()
      for entry in randomLog(seed: seed) {
        _ = original.apply([entry])
        _ = try replica(restoredFrom: original)
      }
    }
  }

  /// Restores a new replica from a snapshot of `other`, and checks that the two are equal.
  private func replica(restoredFrom other: Replica<Store>) throws -> Replica<Store> {
    var replica = Replica<Store>()
    let last = LogPosition(term: 1, index: other.applied)
    try replica.restore(Snapshot(SnapshotMetadata(last: last, configuration: .none), data: other.serialized))
    try require(
      replica == other,
      replica.machine == other.machine ? .convention(.serviceSnapshot) : .safety(.serviceSnapshot),
      """
      Expected a replica restored from a snapshot at index \(other.applied) to equal the original, but \
      \(difference(of: replica, from: other)).
      """)
    return replica
  }

  /// Describes the first part that differs between two unequal replicas.
  private func difference(of replica: Replica<Store>, from original: Replica<Store>) -> String {
    func parts(of replica: Replica<Store>) -> [(name: String, value: String)] {
      replica.sessions.fields + [
        ("the store's value of \"a\"", replica.machine["a"]?.description ?? "missing"),
        ("the store's number of keys", "\(replica.machine.count)"), ("the last applied index", "\(replica.applied)"),
      ]
    }
    // Compare the sessions first. A replica that has lost them also has the default limits, which is only a symptom.
    let name = "the list of sessions"
    let foundList = replica.sessions.value(of: name)
    let expectedList = original.sessions.value(of: name)
    if foundList != expectedList { return "\(name) is \(foundList) instead of \(expectedList)" }
    for (found, expected) in zip(parts(of: replica), parts(of: original)) where found != expected {
      return "\(found.name) is \(found.value) instead of \(expected.value)"
    }
    if replica.machine != original.machine { return "the store differs" }
    return "a property that you added to `\(replica.sessions == original.sessions ? "Replica" : "Sessions")` differs"
  }

  @Test("A malformed snapshot leaves the replica unchanged", .graded("§7"))
  func unreadable() {
    lab.inspect {
      var replica = Replica<Store>()
      _ = replica.apply([openEntry(1), entry(2, .put("a", [1]), number: 2, in: 1)])
      let validData = replica.serialized
      _ = replica.apply([openEntry(3), entry(4, .put("a", [2]), number: 3, in: 1)])
      let original = replica

      for data in tracked([[], [1, 2, 3], Array(validData.dropLast()), validData + [9]]) {
        let snapshot = Snapshot(
          SnapshotMetadata(last: LogPosition(term: 1, index: 9), configuration: .none), data: data)
        let isRefused = (try? replica.restore(snapshot)) == nil
        try require(
          isRefused, .safety(.serviceSnapshot),
          "Expected `restore` to throw on a malformed snapshot of \(data.count) bytes, but it succeeded.",
          advice: "Propagate every error from decoding the sessions and the state machine.")
        try require(
          replica == original, .convention(.serviceSnapshot),
          """
          Expected the replica to be unchanged after rejecting a malformed snapshot of \(data.count) bytes, but \
          \(difference(of: replica, from: original)).
          """,
          advice: "Decode the whole snapshot before replacing any state.")
      }
    }
  }
}
