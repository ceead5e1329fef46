import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// What the service keeps of its clients.
@Suite("Session table")
struct SessionTable {
  private let limits = SessionLimits(lifetime: .seconds(10), count: 3, resultSize: 4)

  private func expect(
    _ sessions: Sessions, _ expected: Sessions.DuplicateCheck, _ number: UInt64, in session: Index, _ story: String,
    _ property: Property = .exactlyOnce
  ) throws {
    let found = sessions.check(number, in: session)
    try require(
      found == expected, property,
      "\(story), number \(number) of session \(session) should be \(expected). It is \(found).")
  }

  @Test("The time in the log is the latest time of all entries", .graded("thesis §6.3"))
  func time() {
    lab.inspect {
      var sessions = Sessions()
      for (time, expected) in noted([(5, 5), (15, 15), (3, 15), (15, 15), (16, 16)]) {
        sessions.advance(to: .seconds(time))
        try require(
          sessions.time == .seconds(expected), .sessions,
          "After an entry of \(time) s the time in the log should be \(expected) s; it is \(sessions.time).")
      }
    }
  }

  @Test("An entry opens the session of its index, and there are at most as many as allowed", .graded("thesis §6.3"))
  func opening() {
    lab.inspect {
      var sessions = Sessions()
      for (index, expected) in noted([(5, 1), (6, 2), (9, 3), (10, 3), (12, 3)] as [(Index, Int)]) {
        let opened = sessions.open(at: index, limits: limits)
        try require(
          opened == index, .sessions, "The entry at index \(index) should open session \(index), not \(opened).")
        try require(
          sessions.count == expected, .sessions,
          "After session \(index) was opened the number of sessions should be \(expected); it is \(sessions.count).")
      }
      try require(
        sessions.limits == limits, .sessions,
        "The limits should be \(limits), as in the entries; they are \(sessions.limits).")
    }
  }

  @Test("Before the first command of a session every number is new, except 0", .graded("thesis §6.3"))
  func firstNumbers() {
    lab.inspect {
      var sessions = Sessions()
      _ = sessions.open(at: 5, limits: limits)
      for number in noted([1, 2, 7, .max] as [UInt64]) {
        try expect(sessions, .new, number, in: 5, "Before the first command")
      }
      try expect(sessions, .outdated, 0, in: 5, "Before the first command")
      try expect(sessions, .expired, 1, in: 4, "If no entry opened it", .sessions)
    }
  }

  @Test("A number is new once", .graded("thesis §6.3"))
  func numbers() {
    lab.inspect {
      var sessions = Sessions()
      _ = sessions.open(at: 5, limits: limits)
      sessions.keep([7], of: 1, in: 5)
      try expect(sessions, .duplicate(result: [7]), 1, in: 5, "After number 1 with result 7")
      try expect(sessions, .new, 2, in: 5, "After number 1")
      sessions.keep([8], of: 4, in: 5)
      try expect(sessions, .duplicate(result: [8]), 4, in: 5, "After number 4 with result 8")
      try expect(sessions, .outdated, 1, in: 5, "After number 4")
      try expect(sessions, .outdated, 3, in: 5, "After number 4, which followed number 1")
      try expect(sessions, .new, 5, in: 5, "After number 4")
    }
  }

  @Test(
    "Sessions are independent of each other, and one that no entry opened does not exist", .graded("thesis §6.3"))
  func others() {
    lab.inspect {
      var sessions = Sessions()
      _ = sessions.open(at: 1, limits: limits)
      _ = sessions.open(at: 2, limits: limits)
      sessions.keep([7], of: 9, in: 1)
      try expect(sessions, .new, 1, in: 2, "After number 9 of session 1")
      try expect(sessions, .expired, 1, in: 3, "If no entry opened it", .sessions)
      sessions.keep([1], of: 1, in: 3)
      try expect(sessions, .expired, 1, in: 3, "After a result for a session that does not exist", .sessions)
      try require(sessions.count == 2, .sessions, "There should be 2 sessions; there are \(sessions.count).")
    }
  }

  @Test("A session ends by the time in the log, which does not go back", .graded("thesis §6.3"))
  func expiry() {
    lab.inspect {
      var sessions = Sessions()
      sessions.advance(to: .seconds(5))
      _ = sessions.open(at: 1, limits: limits)
      _ = sessions.open(at: 2, limits: limits)
      sessions.advance(to: .seconds(15))
      try expect(sessions, .new, 1, in: 1, "Idle for exactly ten seconds", .sessions)
      sessions.keep([], of: 1, in: 1)
      sessions.advance(to: .seconds(3))
      try require(
        sessions.time == .seconds(15), .sessions,
        "The time in the log is 15 s, and should still be after an entry of 3 s. It is \(sessions.time).")
      sessions.advance(to: .seconds(16))
      try expect(sessions, .new, 2, in: 1, "Used a second ago", .sessions)
      try expect(sessions, .expired, 1, in: 2, "Idle for eleven seconds", .sessions)
      sessions.advance(to: .seconds(3600))
      try require(
        sessions.count == 0, .sessions,
        "After an hour without commands there should be 0 sessions, not \(sessions.count)."
      )
    }
  }

  @Test("When there are too many, the session ends that was idle for longest", .graded("thesis §6.3"))
  func limit() {
    lab.inspect {
      var sessions = Sessions()
      for index in noted(1...3 as ClosedRange<UInt64>) {
        sessions.advance(to: .seconds(Int(index)))
        _ = sessions.open(at: Index(index), limits: limits)
      }
      sessions.keep([], of: 1, in: 1)
      _ = sessions.open(at: 4, limits: limits)
      try require(
        sessions.count == 3, .sessions, "There should be 3 sessions, as allowed; there are \(sessions.count).")
      try expect(sessions, .expired, 1, in: 2, "Idle for longest when a fourth was opened", .sessions)
      try expect(sessions, .new, 2, in: 1, "Used at the present time", .sessions)
      _ = sessions.open(at: 5, limits: limits)
      try expect(sessions, .expired, 1, in: 1, "Used when session 3 was opened, and opened before it", .sessions)
      for index in noted(6...12 as ClosedRange<Index>) {
        _ = sessions.open(at: index, limits: limits)
        try expect(
          sessions, .expired, 1, in: Index(index.number - 3), "Opened first of three that are idle since 3 s", .sessions
        )
      }
    }
  }

  @Test("The limits are those of the latest entry that opened a session", .graded("thesis §6.3"))
  func newLimits() {
    lab.inspect {
      var sessions = Sessions()
      for index in noted(1...3 as ClosedRange<UInt64>) {
        sessions.advance(to: .seconds(Int(index)))
        _ = sessions.open(at: Index(index), limits: limits)
      }
      _ = sessions.open(at: 4, limits: SessionLimits(lifetime: .seconds(1), count: 2, resultSize: 0))
      try require(
        sessions.count == 2, .sessions,
        "From now on 2 sessions are allowed, so their number should be 2; it is \(sessions.count).")
      try expect(sessions, .expired, 1, in: 2, "Idle since 2 s when two sessions became too many", .sessions)
      try expect(sessions, .new, 1, in: 3, "Idle since 3 s when two sessions became too many", .sessions)
      sessions.keep([1], of: 1, in: 4)
      try expect(sessions, .duplicate(result: nil), 1, in: 4, "After a result of one byte, of which zero are kept")
      sessions.advance(to: .milliseconds(4500))
      try require(
        sessions.count == 0, .sessions,
        "Sessions last for one second from now on; after one and a half there are \(sessions.count), not 0.")
    }
  }

  @Test("A result that is too large is not kept, but its command counts", .graded("lesson 6"))
  func largeResults() {
    lab.inspect {
      var sessions = Sessions()
      _ = sessions.open(at: 1, limits: limits)
      sessions.keep([1, 2, 3, 4], of: 1, in: 1)
      try expect(sessions, .duplicate(result: [1, 2, 3, 4]), 1, in: 1, "After a result of four bytes", .sessions)
      sessions.keep([1, 2, 3, 4, 5], of: 2, in: 1)
      try expect(sessions, .duplicate(result: nil), 2, in: 1, "After a result of five bytes, one too many", .sessions)
      try expect(sessions, .outdated, 1, in: 1, "After number 2, whose result was too large")
      sessions.advance(to: .seconds(9))
      sessions.keep([1, 2, 3, 4, 5], of: 3, in: 1)
      sessions.advance(to: .seconds(18))
      try expect(sessions, .new, 4, in: 1, "Nine seconds after a command with a result that was too large", .sessions)
    }
  }
}
