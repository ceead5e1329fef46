import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// The replicated state.
@Suite("Replicas")
struct Replicas {
  private static let limits = SessionLimits(lifetime: .seconds(10), count: 2, resultSize: 8)

  /// An entry that opens a session.
  private func open(_ index: Index, at time: Duration = .zero, _ limits: SessionLimits = limits) -> CommittedEntry {
    let command = LogCommand(Request(number: 1, .open), at: time, limits: limits)
    return CommittedEntry(Entry(term: 1, .command(command.bytes)), at: index)
  }

  /// An entry with a command.
  private func command(
    _ command: StoreCommand, _ number: UInt64, in session: Index, _ index: Index, at time: Duration = .zero
  ) -> CommittedEntry {
    let request = Request(number: number, .command(command.bytes, in: session))
    let command = LogCommand(request, at: time, limits: Self.limits)
    return CommittedEntry(Entry(term: 1, .command(command.bytes)), at: index)
  }

  private func expect(
    _ answers: [Response.Answer?], _ expected: Response.Answer?, at index: Int, _ property: Property
  ) throws {
    let answer = answers.indices.contains(index - 1) ? answers[index - 1] : nil
    try require(
      answer == expected, isOfStore(answer, expected) ? .store : property,
      """
      The answer to entry \(index) of the \(answers.count) just applied should be \(words(expected)). It is \
      \(words(answer)).
      """)
  }

  /// Whether a value is wrong in a way that no duplicate explains: it is missing, or there is one too many.
  private func isOfStore(_ answer: Response.Answer?, _ expected: Response.Answer?) -> Bool {
    guard case .done(let found)? = answer, case .done(let other)? = expected,
      case .value(let value)? = try? StoreResult(found), case .value(let wanted)? = try? StoreResult(other)
    else { return false }
    return (value == nil) != (wanted == nil)
  }

  @Test("The same command twice in the log is executed once, and both get the result", .graded("thesis §6.3"))
  func duplicates() {
    lab.inspect {
      for isTogether in noted([true, false]) {
        var replica = Replica<Store>()
        let log = [
          open(1), command(.append("a", [1]), 2, in: 1, 2), command(.append("a", [1]), 2, in: 1, 3),
          command(.get("a"), 3, in: 1, 4), command(.append("a", [1]), 2, in: 1, 5), command(.get("a"), 4, in: 1, 6),
        ]
        let answers = isTogether ? replica.apply(log) : log.flatMap { replica.apply([$0]) }
        try expect(answers, .opened(1), at: 1, .sessions)
        try expect(answers, done(.done), at: 2, .exactlyOnce)
        try expect(answers, done(.done), at: 3, .exactlyOnce)
        try expect(answers, done(.value([1])), at: 4, .exactlyOnce)
        try expect(answers, nil, at: 5, .exactlyOnce)
        try expect(answers, done(.value([1])), at: 6, .exactlyOnce)
      }
    }
  }

  @Test(
    "A command whose result is too large is executed once, and its duplicate gets no result", .graded("lesson 6"))
  func largeResults() {
    lab.inspect {
      var replica = Replica<Store>()
      let value = bytes("0123456789")
      let answers = replica.apply([
        open(1), command(.put("a", value), 2, in: 1, 2), command(.get("a"), 3, in: 1, 3),
        command(.get("a"), 3, in: 1, 4), command(.put("a", []), 4, in: 1, 5), command(.get("a"), 3, in: 1, 6),
      ])
      try expect(answers, done(.value(value)), at: 3, .sessions)
      try expect(answers, .resultNotKept, at: 4, .sessions)
      try expect(answers, nil, at: 6, .exactlyOnce)
    }
  }

  @Test("A command of a session that does not exist is not executed", .graded("thesis §6.3"))
  func unknownSession() {
    lab.inspect {
      var replica = Replica<Store>()
      let answers = replica.apply([
        open(1), command(.put("a", [1]), 2, in: 9, 2), command(.get("a"), 2, in: 1, 3),
        command(.put("a", [2]), 3, in: 1, 4, at: .seconds(11)), open(5), command(.get("a"), 2, in: 5, 6),
      ])
      try expect(answers, .expired, at: 2, .sessions)
      try expect(answers, done(.value(nil)), at: 3, .sessions)
      try expect(answers, .expired, at: 4, .sessions)
      try expect(answers, done(.value(nil)), at: 6, .sessions)
    }
  }

  @Test("An entry that opens a session brings its time, and limits for all sessions", .graded("thesis §6.3"))
  func limits() {
    lab.inspect {
      var replica = Replica<Store>()
      let later = SessionLimits(lifetime: .seconds(2), count: 5, resultSize: 0)
      _ = replica.apply([open(1), open(2, at: .seconds(1))])
      try require(
        replica.sessions.time == .seconds(1), .sessions,
        "A session was opened at 1 s, so that should be the time in the log. It is \(replica.sessions.time).")
      try require(
        replica.sessions.limits == Self.limits, .sessions,
        """
        The limits should be \(Self.limits), as in the entry that opened the session; they are \
        \(replica.sessions.limits).
        """)
      let answers = replica.apply([
        open(3, later), command(.put("a", [1]), 2, in: 1, 4), command(.put("a", [1]), 2, in: 1, 5),
        command(.get("a"), 2, in: 2, 6, at: .seconds(4)),
      ])
      try require(
        replica.sessions.limits == later, .sessions,
        """
        The limits should be \(later), as in the latest entry that opened a session; they are \
        \(replica.sessions.limits).
        """)
      try expect(answers, .resultNotKept, at: 3, .sessions)
      try expect(answers, .expired, at: 4, .sessions)
    }
  }

  @Test("The results that sessions keep are limited in bytes, however many clients there are", .graded("lesson 6"))
  func keptBytes() {
    lab.inspect {
      var replica = Replica<Store>()
      _ = replica.apply([
        open(1), command(.put("short", bytes("1234567")), 2, in: 1, 2),
        command(.put("long", [UInt8](repeating: 7, count: 1000)), 3, in: 1, 3),
      ])
      for session in noted(stride(from: 10, to: 100, by: 3).map({ Index($0) })) {
        let key = session.number % 2 == 0 ? "short" : "long"
        _ = replica.apply([open(session), command(.get(key), 2, in: session, session.next)])
      }
      let size = replica.serialized.count - replica.machine.serialized.count
      try require(
        size <= 150, .sessions,
        "Two sessions that keep eight bytes each should take at most 150 bytes of a snapshot; they take \(size).")
    }
  }

  @Test("Bytes that no service has written do nothing", .graded("lesson 6"))
  func foreignBytes() {
    lab.inspect {
      var replica = Replica<Store>()
      _ = replica.apply([open(1), command(.put("a", [1]), 2, in: 1, 2)])
      let (sessions, machine) = (replica.sessions, replica.machine)
      let time = eight(1), number = eight(3), lifetime = eight(5)
      let foreign: [(bytes: [UInt8], story: String)] = [
        ([], "no bytes"), (time + number, "no kind"), (time + number + [3] + eight(1), "an unknown kind"),
        ([UInt8](repeating: 255, count: 8) + number + [2] + eight(1), "a time before the beginning"),
        ([0, 0, 0, 0, 0, 0, 0, 1] + number + [2] + eight(1), "a time in millions of years"),
        (time + number + [1] + lifetime + eight(4), "limits that end too early"),
        (time + number + [1] + lifetime + eight(4) + eight(6) + [0], "a byte too many"),
        (time + number + [1] + lifetime + eight(0) + eight(6), "no session allowed"),
        (time + number + [1] + [UInt8](repeating: 255, count: 8) + eight(4) + eight(6), "a lifetime below zero"),
      ]
      for (place, story) in noted(foreign.map { $0.story }.enumerated()) {
        let bytes = foreign[place].bytes
        let entry = CommittedEntry(Entry(term: 1, .command(bytes)), at: Index(UInt64(place) + 3))
        let answers = replica.apply([entry])
        try require(
          answers == [nil] && replica.sessions == sessions && replica.machine == machine, .sessions,
          """
          An entry with \(story) should change nothing, and have no answer. The answer is \(words(answers[0])), the \
          sessions \(replica.sessions == sessions ? "are the same" : "have changed"), and the store \
          \(replica.machine == machine ? "is the same" : "has changed").
          """)
      }
      let smallest = SessionLimits(lifetime: .zero, count: 1, resultSize: 0)
      try expect(replica.apply([open(20, smallest)]), .opened(20), at: 1, .sessions)
    }
  }

  /// A number as the eight bytes of an entry or a snapshot.
  private func eight(_ number: UInt8) -> [UInt8] { [number, 0, 0, 0, 0, 0, 0, 0] }

  @Test("Entries and snapshots have the bytes that servers have on their disks already", .graded("lesson 6"))
  func format() {
    lab.inspect {
      let limits = SessionLimits(lifetime: .milliseconds(10), count: 11, resultSize: 12)
      let opening = LogCommand(Request(number: 3, .open), at: .milliseconds(4), limits: limits)
      try expect(opening.bytes, eight(4) + eight(3) + [1] + eight(10) + eight(11) + eight(12), "An entry for a session")
      let command = LogCommand(Request(number: 5, .command([7, 8], in: 1)), at: .milliseconds(6), limits: limits)
      try expect(command.bytes, eight(6) + eight(5) + [2] + eight(1) + [7, 8], "An entry with a command")
      var replica = Replica<Store>()
      _ = replica.apply([open(1, at: .milliseconds(4), limits), self.command(.put("a", [9]), 5, in: 1, 2)])
      _ = replica.apply([open(3, at: .milliseconds(6), limits)])
      try expect(
        replica.serialized,
        eight(10) + eight(11) + eight(12) + eight(6) + eight(2) + eight(1) + eight(5) + eight(4) + [1] + eight(1) + [3]
          + eight(3) + eight(0) + eight(6) + [0] + [1, 0, 0, 0, 97, 1, 0, 0, 0, 9], "A snapshot")
    }
  }

  private func expect(_ found: [UInt8], _ expected: [UInt8], _ story: String) throws {
    try require(
      found == expected, .serviceSnapshot,
      "\(story) should be the bytes \(expected). It is \(found).",
      advice: "Compare the order and the sizes of the fields with the documented format.")
  }

  @Test("How many entries are applied at once makes no difference", .graded("§2"))
  func batches() {
    lab.inspect {
      let log = [
        open(1, at: .seconds(1)), open(2, at: .seconds(2)), command(.put("a", [1]), 2, in: 1, 3, at: .seconds(3)),
        // Whether session 1 or session 2 ends depends on whether session 1 was used before.
        open(4, at: .seconds(3)), command(.append("a", [2]), 3, in: 1, 5, at: .seconds(3)),
        command(.append("a", [3]), 2, in: 2, 6, at: .seconds(3)),
        command(.append("a", [4]), 2, in: 4, 7, at: .seconds(4)),
        command(.append("a", [5]), 4, in: 1, 8, at: .seconds(13)),
        command(.get("a"), 3, in: 4, 9, at: .seconds(14)),
        command(.append("a", [7]), 5, in: 1, 10, at: .seconds(14)),
        // A use counts from the time of its own entry on.
        command(.append("a", [8]), 6, in: 1, 11, at: .seconds(15)), command(.get("a"), 4, in: 4, 12, at: .seconds(16)),
        CommittedEntry(Entry(term: 1, .noop), at: 13), CommittedEntry(Entry(term: 1, .command([1, 2, 3])), at: 14),
      ]
      var whole = Replica<Store>()
      let expected = whole.apply(log)
      for cut in noted(1..<log.count) {
        var replica = Replica<Store>()
        let found = replica.apply(Array(log[..<cut])) + replica.apply(Array(log[cut...]))
        try require(
          replica == whole && found == expected, .sessions,
          """
          The same entries, divided after index \(cut), should give the same state and answers. The \
          \(found == expected ? "states" : "answers") differ.
          """)
      }
      try require(
        whole.applied == 14, .stateMachineSafety, "The last applied index should be 14; it is \(whole.applied).")
      try require(
        whole.machine["a"] == [1, 2, 4, 5, 7, 8], .sessions,
        "The value of a should be [1, 2, 4, 5, 7, 8]; it is \(whole.machine["a"] ?? []).")
    }
  }

  @Test("Commands that are committed together are executed together", .graded("lesson 6"))
  func together() {
    lab.inspect {
      var replica = Replica<Register>()
      let log = [open(1), open(2)] + (1...2).map { command(.get("a"), 2, in: Index($0), Index($0 + 2)) }
      let answers = replica.apply(log)
      try require(
        replica.machine.batches == [2], .stateMachineSafety,
        """
        Two clients' commands are committed at once, and should be executed in one batch of 2. The batches have the \
        sizes \(replica.machine.batches).
        """,
        advice: "Which commands can be passed to the state machine in one call?")
      // Each session keeps the result of its own command.
      let again = replica.apply((1...2).map { command(.get("a"), 2, in: Index($0), Index($0 + 4)) })
      for place in 1...2 { try expect(again, answers[place + 1], at: place, .exactlyOnce) }
    }
  }

  @Test("A replica that begins with a snapshot goes on like the others, with all sessions", .graded("§7"))
  func snapshots() {
    lab.inspect {
      let before = [open(1), open(2, at: .seconds(1)), command(.append("a", [1]), 7, in: 1, 3, at: .seconds(5))]
      let after = [
        command(.append("a", [1]), 7, in: 1, 4, at: .seconds(5)),
        command(.append("a", [2]), 2, in: 2, 5, at: .seconds(12)),
        command(.append("a", [3]), 6, in: 1, 6, at: .seconds(2)), command(.get("a"), 8, in: 1, 7, at: .seconds(12)),
        command(.put("a", bytes("0123456789")), 9, in: 1, 8), command(.get("a"), 10, in: 1, 9),
        command(.get("a"), 10, in: 1, 10),
      ]
      var whole = Replica<Store>()
      _ = whole.apply(before)
      var restored = try replica(restoredFrom: whole)
      let expected = whole.apply(after)
      let found = restored.apply(after)
      for place in 1...after.count { try expect(found, expected[place - 1], at: place, .serviceSnapshot) }
      try require(
        restored.serialized == whole.serialized, .serviceSnapshot,
        "After the same entries a restored replica and the original should have equal bytes. They differ.",
        advice: "Do the bytes depend on the order of a Dictionary or a Set?")
      try expect(found, done(.value([1])), at: 4, .exactlyOnce)
      _ = try replica(restoredFrom: whole)
    }
  }

  /// A replica that a snapshot of another one is restored to.
  private func replica(restoredFrom other: Replica<Store>) throws -> Replica<Store> {
    var replica = Replica<Store>()
    let last = LogPosition(term: 1, index: other.applied)
    try replica.restore(Snapshot(SnapshotMetadata(last: last, configuration: .none), data: other.serialized))
    try require(
      replica == other, .serviceSnapshot,
      """
      A replica that was restored from a snapshot at index \(other.applied) should equal the original. It has applied \
      up to \(replica.applied), its sessions \(replica.sessions == other.sessions ? "are equal" : "differ"), and its \
      store \(replica.machine == other.machine ? "is equal" : "differs").
      """)
    return replica
  }

  @Test("A snapshot that cannot be read changes nothing", .graded("§7"))
  func unreadable() {
    lab.inspect {
      var replica = Replica<Store>()
      _ = replica.apply([open(1), command(.put("a", [1]), 2, in: 1, 2)])
      let good = replica.serialized
      _ = replica.apply([open(3), command(.put("a", [2]), 3, in: 1, 4)])
      let before = replica
      for data in noted([[], [1, 2, 3], Array(good.dropLast()), good + [9]]) {
        let snapshot = Snapshot(
          SnapshotMetadata(last: LogPosition(term: 1, index: 9), configuration: .none), data: data)
        let isRefused = (try? replica.restore(snapshot)) == nil
        try require(
          isRefused, .serviceSnapshot,
          "\(data.count) bytes that are not a snapshot should be refused; they are restored.",
          advice: "Is every error in reading the sessions and the state machine passed on?")
        try require(
          replica == before, .serviceSnapshot,
          """
          \(data.count) bytes that are not a snapshot were refused, and should change nothing. The replica has \
          changed.
          """,
          advice: "Is a part of the state replaced before the whole snapshot is read?")
      }
    }
  }
}
