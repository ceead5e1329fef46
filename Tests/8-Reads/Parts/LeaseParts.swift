import Checkers
import LabSuite
import Reads
import Testing
import Vocabulary

/// Tests of a part: for how long no other server can lead (thesis §6.4.1).
@Suite("The parts of a lease")
struct LeaseParts {
  private let three = Configuration(voters: [1, 2, 3])

  /// Begins a lease, and returns its timer.
  private func begin(_ lease: inout LeaderLease, with first: RequestNumber, _ settings: Settings) throws -> Timer {
    var effects = Effects()
    lease.begin(with: first, into: &effects)
    let (least, drift) = (settings.election.minimumTimeout, settings.reads.clockDrift)
    let expected = least * (100 - drift) / 100
    guard effects.list.count == 1, case .arm(let timer, expected...expected)? = effects.list.first else {
      throw Violation(
        .lease,
        """
        The minimum election timeout is \(least), and clocks differ by up to \(drift) %. A lease begins. Expected: \
        one timer, of \(expected). The effects: \(effects.list).
        """)
    }
    return timer
  }

  private func expect(_ lease: LeaderLease, _ expected: Bool, _ story: String) throws {
    try require(
      lease.isValid(for: 1, in: three) == expected, .lease,
      "S1 leads \(three). \(story). Expected: its lease is \(expected ? "" : "not ")valid. It says the opposite.")
  }

  @Test("A lease that begins before the last one ends has a timer of its own", .graded("Thesis §6.4.1"))
  func timers() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      let timers = try [10, 20, 30].map { try begin(&lease, with: $0, withLeases) }
      try require(
        timers[0] != timers[1] && timers[0] == timers[2], .lease,
        "Three leases begin, one after the other. Expected: two timers take turns. They are \(timers).")
    }
  }

  @Test("A leader that is a quorum by itself has a lease until the timer runs out", .graded("Thesis §6.4.1"))
  func alone() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      let timer = try begin(&lease, with: 10, withLeases)
      try expect(lease, false, "A lease has begun, and no follower has replied")
      let one = Configuration(voters: [1], learners: [2])
      for expected in [true, false] {
        try require(
          lease.isValid(for: 1, in: one) == expected, .lease,
          """
          S1 is the only voter, and its lease \(expected ? "has begun" : "has ended"). Expected: it is \
          \(expected ? "" : "not ")valid. It says the opposite.
          """)
        lease.timerFired(timer)
      }
    }
  }

  @Test(
    "A lease begins with the replies of a quorum, and ends with its timer", .graded("Thesis §6.4.1"))
  func life() {
    lab.inspect {
      for drift in noted([0, 10, 50]) {
        let settings = Settings(reads: ReadSettings(way: .lease, clockDrift: drift))
        var lease = LeaderLease(settings)
        try expect(lease, false, "No lease has begun")
        let timer = try begin(&lease, with: 10, settings)
        try expect(lease, false, "A lease has begun, and no follower has replied")
        lease.receivedReply(to: 9, from: 2)
        try expect(lease, false, "A lease begins with request 10, and S2 replies to request 9")
        lease.receivedReply(to: 12, from: 2)
        try expect(lease, true, "A lease begins with request 10, and S2 replies to request 12")
        lease.timerFired(timer)
        try expect(lease, false, "The lease's timer has run out")
        lease.receivedReply(to: 12, from: 3)
        try expect(lease, false, "The lease's timer has run out, and a late reply arrives")
      }
    }
  }

  @Test("The next lease begins before the last one ends", .graded("Thesis §6.4.1"))
  func overlap() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      let first = try begin(&lease, with: 10, withLeases)
      lease.receivedReply(to: 10, from: 2)
      _ = try begin(&lease, with: 20, withLeases)
      try expect(lease, true, "S2 has replied in the first lease, and the second has begun")
      lease.timerFired(first)
      try expect(lease, false, "The first lease has ended, and no follower has replied in the second")
      lease.receivedReply(to: 20, from: 3)
      try expect(lease, true, "The first lease has ended, and S3 has replied in the second")
    }
  }

  @Test("Each lease needs a quorum of its own", .graded("Thesis §6.4.1"))
  func quorum() {
    lab.inspect {
      let five = Configuration(voters: [1, 2, 3, 4, 5])
      var lease = LeaderLease(withLeases)
      _ = try begin(&lease, with: 10, withLeases)
      lease.receivedReply(to: 10, from: 2)
      _ = try begin(&lease, with: 20, withLeases)
      lease.receivedReply(to: 12, from: 3)
      try require(
        lease.isValid(for: 1, in: five), .lease,
        "S1 leads \(five). S2 and S3 have replied in one lease. Expected: it is valid. It is not.")
      lease = LeaderLease(withLeases)
      _ = try begin(&lease, with: 10, withLeases)
      lease.receivedReply(to: 10, from: 2)
      _ = try begin(&lease, with: 20, withLeases)
      lease.receivedReply(to: 20, from: 2)
      try require(
        !lease.isValid(for: 1, in: five), .lease,
        "S1 leads \(five). S2 has replied in two leases, and no other server has. Expected: none is valid. One is.")
    }
  }

  @Test("After a transfer was accepted there is no lease in this term", .graded("Thesis §6.4.1"))
  func revoked() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      _ = try begin(&lease, with: 10, withLeases)
      lease.receivedReply(to: 10, from: 2)
      lease.revoke()
      try expect(lease, false, "S2 has replied, and the lease was revoked")
      var effects = Effects()
      lease.begin(with: 20, into: &effects)
      lease.receivedReply(to: 20, from: 2)
      try expect(lease, false, "The lease was revoked, and S2 replies to later heartbeats")
    }
  }
}
