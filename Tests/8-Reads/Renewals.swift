import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests how often the leader starts a new lease. This is given code, not part of the exercise.
@Suite("Lease renewal", .ungraded)
struct Renewals {
  @Test(
    "Leases have no gaps if a round trip takes less than a quarter of one", .graded("Thesis §6.4.1"),
    arguments: [10, 50, 330, 340, 670, 680, 1000], [10, 336])
  func noGaps(interval: Int, roundTrip: Int) {
    // A lease lasts for 1,350 ms.
    let election = ElectionSettings(
      timeout: .milliseconds(1500) ... .seconds(3), heartbeatInterval: .milliseconds(interval))
    lab.examine(servers: 3, settings: Settings(election: election, reads: ReadSettings(mode: .lease))) { cluster in
      try cluster.fire(.election, of: 1)
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let latency = Duration.milliseconds(roundTrip / 2)
      cluster.world { $0.network.changeAll { $0.latency = latency...latency } }
      try cluster.run(for: .milliseconds(1400))

      for number in 1...200 as ClosedRange<UInt64> {
        try require(
          !cluster.sendRead(number: number, at: leader).served.isEmpty, .convention(.lease),
          """
          A lease lasts for 1,350 ms, heartbeats are \(interval) ms apart, and a round trip takes \(roundTrip) ms. \
          Expected \(leader) to answer every read immediately, but read \(number) had to wait.
          """)
        try cluster.run(for: .milliseconds(13))
      }

      // Every lease began before the partition.
      cluster.isolate(leader)
      try cluster.run(for: .milliseconds(1350))
      try require(
        cluster.sendRead(number: 201, at: leader).served.isEmpty, .safety(.lease),
        "\(leader) has been isolated for 1,350 ms. Expected it to have no lease, but it answered a read.")
    }
  }

  @Test(
    "An expired lease is renewed with the next heartbeat, however late the heartbeats are", .graded("Thesis §6.4.1"))
  func lateHeartbeats() {
    let election = ElectionSettings(heartbeatInterval: .milliseconds(10))
    lab.examine(servers: 3, settings: Settings(election: election, reads: ReadSettings(mode: .lease)), link: .fifo) {
      cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      for number in 1...6 as ClosedRange<UInt64> {
        try cluster.run(for: .milliseconds(100 + 10 * number))
        // Simulate heartbeats that are so late that both of the overlapping leases expire first.
        for timer in [Timer("first lease"), Timer("second lease")]
        where cluster.simulation.world.deadline(of: timer, at: leader) != nil {
          try cluster.fire(timer, of: leader)
        }
        try cluster.run(for: .milliseconds(15))
        try require(
          !cluster.sendRead(number: number, at: leader).served.isEmpty, .convention(.lease),
          "The leases of \(leader) expired before its latest heartbeat. Expected it to have a new one, but it has none."
        )
      }
    }
  }
}
