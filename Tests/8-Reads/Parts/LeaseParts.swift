import Checkers
import LabSuite
import Reads
import Testing
import Vocabulary

/// Component tests for `LeaderLease` (thesis §6.4.1).
@Suite("Lease bookkeeping")
struct LeaseParts {
  private let threeVoters = Configuration(voters: [1, 2, 3])

  /// Starts a lease with the heartbeat whose request number is `first`, checks its duration, and returns its timer.
  private func beginLease(_ lease: inout LeaderLease, with first: RequestNumber, _ settings: Settings) throws -> Timer {
    var effects = Effects()
    lease.begin(with: first, into: &effects)

    let minimumTimeout = settings.election.minimumTimeout
    let drift = settings.reads.clockDrift
    let expected = minimumTimeout * (100 - drift) / 100
    let isTooLong = effects.list.contains {
      if case .arm(_, let range) = $0 { range.upperBound > expected } else { false }
    }
    guard effects.list.count == 1, case .arm(let timer, expected...expected)? = effects.list.first else {
      throw Violation(
        isTooLong ? .safety(.lease) : .convention(.lease),
        """
        Expected `begin` to arm one timer for \(expected), but its effects were \(effects.list). The minimum election \
        timeout is \(minimumTimeout), and the clock drift is \(drift) %.
        """)
    }
    return timer
  }

  private func expect(_ lease: LeaderLease, isValid expected: Bool, _ context: String) throws {
    try require(
      lease.isValid(for: 1, in: threeVoters) == expected, expected ? .convention(.lease) : .safety(.lease),
      """
      Expected S1's lease to be \(expected ? "valid" : "invalid") \(context), but `isValid` returned \(!expected). The \
      configuration is \(threeVoters).
      """)
  }

  @Test("Consecutive leases use different timers", .graded("Thesis §6.4.1"))
  func timers() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      let timers = try [10, 20, 30].map { try beginLease(&lease, with: $0, withLeases) }
      try require(
        timers[0] != timers[1] && timers[0] == timers[2], .convention(.lease),
        "Expected three consecutive leases to alternate between two timers, but they used \(timers).")
    }
  }

  @Test("No lease starts once a transfer has revoked them", .graded("Thesis §6.4.1"))
  func noRenewal() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      var effects = Effects()
      lease.revoke()
      lease.begin(with: 10, into: &effects)
      try require(
        effects.list.isEmpty, .convention(.lease),
        "Expected `begin` to start no lease after `revoke()`, but its effects are \(effects.list).")
    }
  }

  @Test("A leader that is the only voter has a lease until the lease timer expires", .graded("Thesis §6.4.1"))
  func alone() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      let timer = try beginLease(&lease, with: 10, withLeases)
      try expect(lease, isValid: false, "before any follower has replied")

      let soleVoter = Configuration(voters: [1], learners: [2])
      for expected in [true, false] {
        try require(
          lease.isValid(for: 1, in: soleVoter) == expected, .convention(.lease),
          """
          Expected the lease of the only voter to be \(expected ? "valid before" : "invalid after") its timer expires, \
          but `isValid` returned \(!expected).
          """)
        lease.timerFired(timer)
      }
    }
  }

  @Test(
    "A lease becomes valid when a quorum replies, and stays valid until its timer expires", .graded("Thesis §6.4.1"))
  func life() {
    lab.inspect {
      for drift in tracked([0, 10, 50]) {
        let settings = Settings(reads: ReadSettings(mode: .lease, clockDrift: drift))
        var lease = LeaderLease(settings)
        try expect(lease, isValid: false, "before any lease has begun")
        let timer = try beginLease(&lease, with: 10, settings)
        try expect(lease, isValid: false, "before any follower has replied")

        lease.receivedReply(to: 9, from: 2)
        try expect(lease, isValid: false, "when the lease began with request 10 and S2 replied to request 9")
        lease.receivedReply(to: 12, from: 2)
        try expect(lease, isValid: true, "when the lease began with request 10 and S2 replied to request 12")

        lease.timerFired(timer)
        try expect(lease, isValid: false, "after its timer expired")
        lease.receivedReply(to: 12, from: 3)
        try expect(lease, isValid: false, "when a reply arrives after its timer expired")
      }
    }
  }

  @Test("Consecutive leases overlap", .graded("Thesis §6.4.1"))
  func overlap() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      let firstTimer = try beginLease(&lease, with: 10, withLeases)
      lease.receivedReply(to: 10, from: 2)
      _ = try beginLease(&lease, with: 20, withLeases)
      try expect(lease, isValid: true, "when S2 acknowledged the first lease and a second lease has begun")

      lease.timerFired(firstTimer)
      try expect(lease, isValid: false, "when the first lease has expired and no follower has acknowledged the second")
      lease.receivedReply(to: 20, from: 3)
      try expect(lease, isValid: true, "when the first lease has expired and S3 has acknowledged the second")
    }
  }

  @Test("Each lease needs its own quorum", .graded("Thesis §6.4.1"))
  func quorum() {
    lab.inspect {
      let fiveVoters = Configuration(voters: [1, 2, 3, 4, 5])
      var lease = LeaderLease(withLeases)
      _ = try beginLease(&lease, with: 10, withLeases)
      lease.receivedReply(to: 10, from: 2)
      _ = try beginLease(&lease, with: 20, withLeases)
      lease.receivedReply(to: 12, from: 3)
      try require(
        lease.isValid(for: 1, in: fiveVoters), .convention(.lease),
        """
        Expected S1's lease to be valid after S2 and S3 acknowledged it, but it is invalid. The configuration is \
        \(fiveVoters).
        """)

      lease = LeaderLease(withLeases)
      _ = try beginLease(&lease, with: 10, withLeases)
      lease.receivedReply(to: 10, from: 2)
      _ = try beginLease(&lease, with: 20, withLeases)
      lease.receivedReply(to: 20, from: 2)
      try require(
        !lease.isValid(for: 1, in: fiveVoters), .safety(.lease),
        """
        Expected S1 to have no valid lease when only S2 has acknowledged its two leases, but it has one. The \
        configuration is \(fiveVoters).
        """)
    }
  }

  @Test("After revocation, there is no lease for the rest of the term", .graded("Thesis §6.4.1"))
  func revoked() {
    lab.inspect {
      var lease = LeaderLease(withLeases)
      _ = try beginLease(&lease, with: 10, withLeases)
      lease.receivedReply(to: 10, from: 2)
      lease.revoke()
      try expect(lease, isValid: false, "after `revoke()`, although S2 had acknowledged it")

      var effects = Effects()
      lease.begin(with: 20, into: &effects)
      lease.receivedReply(to: 20, from: 2)
      try expect(lease, isValid: false, "after `revoke()`, even when S2 acknowledges later heartbeats")

      try ExhaustiveChecks.lease()
    } whileOpen: {
      try ExhaustiveChecks.lease()
    }
  }
}
