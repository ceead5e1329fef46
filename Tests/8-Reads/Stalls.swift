import Checkers
import LabSuite
import Reads
import Simulator
import Testing
import Vocabulary

/// Tests that the given code does not leave a read waiting forever while a majority is healthy.
@Suite("Stalls", .ungraded)
struct Stalls {
  /// A server keeps at most two requests waiting, and answers further ones with "busy".
  private let twoPendingRequests = Settings(service: ServiceSettings(pendingRequests: 2))

  @Test(
    "A follower or learner that is cut off redirects its reads", .graded("Thesis §6.4"), arguments: [false, true])
  func cutOff(isLearner: Bool) {
    lab.examine(servers: 4, voters: [1, 2, 3], settings: twoPendingRequests, covering: .partition) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.change(.setLearners([4]), at: leader)
      try cluster.run(for: .milliseconds(300))
      let server = isLearner ? 4 : ServerID(leader.number % 3 + 1)

      cluster.isolate(server)
      for number: UInt64 in [1, 2] { try cluster.sendRead(number: number, at: server) }
      // The server's limit on waiting reads has been reached when it notices that the heartbeats have stopped.
      try cluster.run(for: .milliseconds(200))
      try cluster.sendRead(number: 3, at: server)
      try cluster.run(for: .milliseconds(20))
      try cluster.expectRedirected(3, "\(server) has had no message from a leader for 200 ms")

      try cluster.run(for: .milliseconds(1100))
      for number: UInt64 in [1, 2] { try cluster.expectRedirected(number, "\(server) has been cut off for over 1.2 s") }

      cluster.reconnect()
      try cluster.run(for: .milliseconds(100))
      try cluster.sendRead(number: 4, at: server)
      try cluster.expectRead(
        number: 4, at: server, returns: "old", .followerReads, within: .milliseconds(100), "The partition has healed")
    }
  }

  @Test("Reads do not expire at a follower that keeps answering them", .graded("Thesis §6.4"))
  func steadyLoad() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      // A read takes 8 ms, so some read is always waiting.
      for number in 1...400 as ClosedRange<UInt64> {
        try cluster.sendRead(number: number, at: follower)
        try cluster.run(for: .milliseconds(5))
      }

      let failedRead = cluster.responses(to: reader).first { !$0.response.answer.isResult }
      try require(
        failedRead == nil, .convention(.followerReads),
        "Expected every read at \(follower) to return a value, but one got \(describe(failedRead?.response.answer)).")
    }
  }

  @Test("A client does not wait for a busy follower", .graded("Thesis §6.4"))
  func busyFollower() {
    lab.examine(servers: 3, settings: twoPendingRequests, link: .fifo, covering: .partition) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      cluster.world { $0.cut(from: [follower], to: [leader]) }
      for number: UInt64 in [1, 2] { try cluster.sendRead(number: number, at: follower) }
      for _ in 1...3 { try cluster.expectCompletion(of: get, within: .milliseconds(90)) }
    }
  }

  @Test("A leader that cannot confirm reads keeps a bounded number of them", .graded("Thesis §6.4"))
  func boundedLeader() {
    lab.examine(servers: 3, settings: twoPendingRequests, link: .fifo) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      let follower = ServerID(leader.number % 3 + 1)
      for number in 1...20 as ClosedRange<UInt64> {
        let request = ReadIndex(term: cluster.term(leader), read: ReadID(client: reader, number: number))
        try cluster.inject(.readIndex(request), from: follower, to: leader)
      }

      var replyCount = 0
      let end = cluster.now + .milliseconds(100)
      while let step = try cluster.step(until: end) {
        replyCount += step.sent.count { $0.message.kind == .readIndexReply }
      }
      try require(
        replyCount == 6, .convention(.limits),
        "Expected \(leader) to keep 6 of 20 ReadIndex requests, two for each member, but it answered \(replyCount).")
    }
  }
}

extension Cluster {
  /// Checks that a read got exactly one answer: a redirect without a leader hint.
  fileprivate func expectRedirected(_ number: UInt64, _ context: String) throws {
    try require(
      answers(to: number) == [.redirected(to: nil)], .convention(.callsComplete),
      """
      \(context). Expected it to redirect read \(number) once, without a hint, but got \(describe(answers(to: number))).
      """)
  }
}
