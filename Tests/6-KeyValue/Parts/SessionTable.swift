import Checkers
import KeyValue
import LabSuite
import Testing
import Vocabulary

/// Component tests for `Sessions`. `keep(_:of:in:)` records that the request with a number was executed in a session,
/// and caches its result.
@Suite("Session table")
struct SessionTable {
  private let limits = SessionLimits(lifetime: .seconds(10), count: 3, resultSize: 4)

  /// Opens a session with `limits`.
  private func open(_ index: Index, in sessions: inout Sessions) {
    _ = sessions.open(at: index, limits: limits)
    sessions.checkFields(
      ["`limits`": limits, "`lastUse` of session \(index)": sessions.time], after: "`open` at index \(index)")
  }

  /// Advances the log time to a later time.
  private func advance(_ sessions: inout Sessions, to time: Duration) {
    sessions.advance(to: time)
    sessions.checkFields(["the log time": time], after: "`advance` to that time")
  }

  /// Checks how `sessions` classifies the request with this number. `context` describes the state for the failure
  /// message.
  private func expect(
    _ sessions: Sessions, _ expected: Sessions.DuplicateCheck, number: UInt64, in session: Index, _ context: String,
    _ property: Property = .exactlyOnce
  ) throws {
    func describe(_ check: Sessions.DuplicateCheck) -> String {
      if case .duplicate(let result?) = check { return "duplicate(result: \(result))" }
      return "\(check)"
    }
    let found = sessions.check(number, in: session)
    let uncached = Sessions.DuplicateCheck.duplicate(result: nil)
    let check: Check =
      switch (found, expected) {
      case (.new, .duplicate), (.duplicate(_?), .new), (.duplicate(_?), .duplicate(_?)): .safety(property)
      case (.new, .outdated) where number > 0: .safety(property)
      case (.outdated, .new), (.outdated, .duplicate): .progress(property)
      default: .convention(property)
      }
    try require(
      found == expected, check,
      """
      Expected request \(number) in session \(session) to be \(describe(expected)) \(context), but `check` returned \
      \(describe(found)).
      """, advice: found == uncached || expected == uncached ? cachingAdvice : nil)
  }

  @Test("The log time is the latest timestamp of any entry", .graded("thesis §6.3"))
  func time() {
    lab.inspect {
      var sessions = Sessions()
      for (time, expected) in tracked([(5, 5), (15, 15), (3, 15), (15, 15), (16, 16)]) {
        sessions.advance(to: .seconds(time))
        try require(
          sessions.time == .seconds(expected), .convention(.sessions),
          """
          Expected the log time to be \(expected) s after an entry with timestamp \(time) s, but it is \
          \(sessions.time).
          """)
      }
    }
  }

  @Test("A session is identified by its entry's index, and the session count is limited", .graded("thesis §6.3"))
  func opening() {
    lab.inspect {
      var sessions = Sessions()
      for (index, expected) in tracked([(5, 1), (6, 2), (9, 3), (10, 3), (12, 3)] as [(Index, Int)]) {
        let opened = sessions.open(at: index, limits: limits)
        try require(
          opened == index, .convention(.sessions),
          "Expected the entry at index \(index) to open session \(index), but it opened session \(opened).")
        try require(
          sessions.count == expected, .convention(.sessions),
          "Expected a session count of \(expected) after opening session \(index), but it is \(sessions.count).")
      }
      try require(
        sessions.limits == limits, .convention(.sessions),
        "Expected the limits from the entries, \(limits.summary), but found \(sessions.limits.summary).")
    }
  }

  @Test("A new session accepts any request number except 0", .graded("thesis §6.3"))
  func firstNumbers() {
    lab.inspect {
      var sessions = Sessions()
      open(5, in: &sessions)
      for number in tracked([1, 2, 7, .max] as [UInt64]) {
        try expect(sessions, .new, number: number, in: 5, "before the session's first command")
      }
      try expect(sessions, .outdated, number: 0, in: 5, "before the session's first command")
      try expect(sessions, .expired, number: 1, in: 4, "because the session was never opened", .sessions)
    }
  }

  @Test("A session accepts each request number only once", .graded("thesis §6.3"))
  func numbers() {
    lab.inspect {
      var sessions = Sessions()
      open(5, in: &sessions)
      sessions.keep([7], of: 1, in: 5)
      try expect(sessions, .duplicate(result: [7]), number: 1, in: 5, "after request 1 returned 7")
      try expect(sessions, .new, number: 2, in: 5, "after request 1 was executed")

      sessions.keep([8], of: 4, in: 5)
      try expect(sessions, .duplicate(result: [8]), number: 4, in: 5, "after request 4 returned 8")
      try expect(sessions, .outdated, number: 1, in: 5, "after request 4 was executed")
      try expect(sessions, .outdated, number: 3, in: 5, "after requests 1 and 4 were executed")
      try expect(sessions, .new, number: 5, in: 5, "after request 4 was executed")
    }
  }

  @Test("Sessions expire by log time, which never moves backward", .graded("thesis §6.3"))
  func expiry() {
    lab.inspect {
      var sessions = Sessions()
      advance(&sessions, to: .seconds(5))
      open(1, in: &sessions)
      open(2, in: &sessions)
      advance(&sessions, to: .seconds(15))
      try expect(sessions, .new, number: 1, in: 1, "after the session was idle for exactly its lifetime", .sessions)

      sessions.keep([], of: 1, in: 1)
      sessions.advance(to: .seconds(3))
      try require(
        sessions.time == .seconds(15), .convention(.sessions),
        "Expected the log time to stay at 15 s after an entry with timestamp 3 s, but it is \(sessions.time).")

      advance(&sessions, to: .seconds(16))
      try expect(sessions, .new, number: 2, in: 1, "one second after the session was used", .sessions)
      try expect(
        sessions, .expired, number: 1, in: 2, "after the session was idle for longer than its lifetime", .sessions)

      advance(&sessions, to: .seconds(3600))
      try require(
        sessions.count == 0, .convention(.sessions),
        "Expected no sessions after an hour without commands, but found \(sessions.count)."
      )
    }
  }

  @Test("The least recently used session is evicted when there are too many", .graded("thesis §6.3"))
  func limit() {
    lab.inspect {
      var sessions = Sessions()
      for index in tracked(1...3 as ClosedRange<UInt64>) {
        advance(&sessions, to: .seconds(Int(index)))
        open(Index(index), in: &sessions)
      }

      sessions.keep([], of: 1, in: 1)
      open(4, in: &sessions)
      try require(
        sessions.count == 3, .convention(.sessions),
        "Expected 3 sessions, the maximum allowed, but found \(sessions.count).")
      try expect(sessions, .expired, number: 1, in: 2, "because that session was the least recently used", .sessions)
      try expect(sessions, .new, number: 2, in: 1, "because that session was just used", .sessions)

      open(5, in: &sessions)
      try expect(
        sessions, .expired, number: 1, in: 1, "because that session has the lowest index among equally idle sessions",
        .sessions
      )
      for index in tracked(6...12 as ClosedRange<Index>) {
        open(index, in: &sessions)
        try expect(
          sessions, .expired, number: 1, in: Index(index.number - 3),
          "because that session has the lowest index among equally idle sessions", .sessions
        )
      }
    }
  }

  @Test("The latest entry that opened a session determines the session limits", .graded("thesis §6.3"))
  func newLimits() {
    lab.inspect {
      var sessions = Sessions()
      for index in tracked(1...3 as ClosedRange<UInt64>) {
        advance(&sessions, to: .seconds(Int(index)))
        open(Index(index), in: &sessions)
      }

      _ = sessions.open(at: 4, limits: SessionLimits(lifetime: .seconds(1), count: 2, resultSize: 0))
      try require(
        sessions.count == 2, .convention(.sessions),
        "Expected 2 sessions after the limit was lowered to 2, but found \(sessions.count).")
      try expect(sessions, .expired, number: 1, in: 2, "because lowering the limit evicts that session", .sessions)
      try expect(
        sessions, .new, number: 1, in: 3, "because lowering the limit evicts only less recently used sessions",
        .sessions)

      sessions.keep([1], of: 1, in: 4)
      try expect(
        sessions, .duplicate(result: nil), number: 1, in: 4, "after a one-byte result with a size limit of zero")

      advance(&sessions, to: .milliseconds(4500))
      try require(
        sessions.count == 0, .convention(.sessions),
        "Expected no sessions after 1.5 s with the lifetime lowered to 1 s, but found \(sessions.count).")
    }
  }

  @Test("An oversized result is not cached, but its command is still recorded", .graded("lesson 6"))
  func largeResults() {
    lab.inspect {
      var sessions = Sessions()
      open(1, in: &sessions)
      sessions.keep([1, 2, 3, 4], of: 1, in: 1)
      try expect(
        sessions, .duplicate(result: [1, 2, 3, 4]), number: 1, in: 1, "after a result exactly at the size limit",
        .sessions)

      sessions.keep([1, 2, 3, 4, 5], of: 2, in: 1)
      try expect(
        sessions, .duplicate(result: nil), number: 2, in: 1, "after a result one byte over the size limit", .sessions)
      try expect(sessions, .outdated, number: 1, in: 1, "after request 2 returned an oversized result")

      advance(&sessions, to: .seconds(9))
      sessions.keep([1, 2, 3, 4, 5], of: 3, in: 1)
      advance(&sessions, to: .seconds(18))
      try expect(sessions, .new, number: 4, in: 1, "nine seconds after a command with an oversized result", .sessions)
    }
  }

  @Test(
    "Sessions are independent, and exist only after they are opened", .graded("thesis §6.3"))
  func others() {
    lab.inspect {
      var sessions = Sessions()
      open(1, in: &sessions)
      open(2, in: &sessions)
      sessions.keep([7], of: 9, in: 1)
      try expect(sessions, .new, number: 1, in: 2, "after request 9 was executed in session 1")
      try expect(sessions, .expired, number: 1, in: 3, "because the session was never opened", .sessions)
      sessions.keep([1], of: 1, in: 3)
      try expect(
        sessions, .expired, number: 1, in: 3, "after `keep` was called for that nonexistent session", .sessions)
      try require(sessions.count == 2, .convention(.sessions), "Expected 2 sessions, but found \(sessions.count).")

      try ExhaustiveChecks.sessions()
    } whileOpen: {
      // While some of the lab's holes are still unfilled, check the calls that do not depend on them.
      try ExhaustiveChecks.sessions()
    }
  }
}
