import Checkers
import LabSuite
import Simulator
import Testing
import Vocabulary

/// Tests of single steps on a read's path, which pass before the whole path works.
@Suite("Steps of a read")
struct ReadPaths {
  @Test("A read makes the leader send ConfirmLeadership to the other voters", .graded("Thesis §6.4"))
  func request() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.run(for: .milliseconds(100))
      try cluster.sendRead(number: 1, at: leader)
      let asked = ServerSet(cluster.inFlight(.confirmLeadership).map(\.receiver))
      let others = cluster.servers.subtracting([leader])
      try require(
        asked == others, .progress(.readIndex),
        "\(leader) received a read. Expected it to send ConfirmLeadership to \(others), but it asked \(asked).")
    }
  }

  @Test("A voter answers ConfirmLeadership with its term and the request's round", .graded("Thesis §6.4"))
  func confirmation() {
    lab.examine(servers: 3, link: .fifo) { cluster in
      let leader = try cluster.writeOldValueAndAwaitLeader()
      try cluster.run(for: .milliseconds(100))
      try cluster.sendRead(number: 1, at: leader)
      guard let envelope = cluster.inFlight(.confirmLeadership).first,
        case .confirmLeadership(let request) = envelope.message
      else {
        throw Violation(
          .progress(.readIndex), "Expected \(leader) to send ConfirmLeadership for a read, but it did not.")
      }

      try cluster.deliver(.confirmLeadership, from: leader, to: envelope.receiver)
      let expected = Message.confirmLeadershipReply(request.reply(in: cluster.term(leader)))
      let replies = cluster.inFlight(.confirmLeadershipReply).map(\.message)
      try require(
        replies == [expected], .progress(.readIndex),
        "\(envelope.receiver) received ConfirmLeadership. Expected it to send \([expected]), but it sent \(replies).")
    }
  }

  @Test("A leader whose lease nobody has acknowledged does not answer a read at once", .graded("Thesis §6.4.1"))
  func noLease() {
    lab.examine(servers: 3, settings: withLeases, link: .fifo) { cluster in
      try cluster.elect(1, with: [2])
      try cluster.fire(.heartbeat, of: 1)
      let step = try cluster.sendRead(number: 1, at: 1)
      try require(
        step.served.isEmpty, .safety(.lease),
        "No follower has replied to S1 since its election. Expected a read to wait, but S1 answered it.")
    }
  }
}
