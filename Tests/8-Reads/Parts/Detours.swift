import Checkers
import KeyValue
import LabSuite
import Reads
import Testing
import Vocabulary

/// Component tests for `ReadingClient`, which is given code. A detour is a read that the client sends to a server other
/// than the leader, in order to spread the load.
@Suite("Spreading reads", .ungraded)
struct Detours {
  /// A client with an open session, and the requests that it has sent since. S1 is the leader.
  private struct RecordingClient {
    var client: ReadingClient<Store>
    var sent: [(request: Request, server: ServerID)] = []
    var outcomes: [CallOutcome] = []

    init(_ consistency: ReadConsistency = .linearizable) {
      client = ReadingClient(of: [1, 2, 3], consistency: consistency)
      call(put("old"))
      // Request 1 opens the session, whose ID is 7, and request 2 is the write.
      respond(.opened(7), to: 1, from: 1)
      respond(.done([]), to: 2, from: 1)
      sent = []
      outcomes = []
    }

    mutating func call(_ command: [UInt8]) { record(client.call(command)) }

    mutating func timeOut() { record(client.retryTimerFired()) }

    mutating func respond(_ answer: Response.Answer, to number: UInt64, from server: ServerID) {
      record(client.receive(Response(to: number, answer, members: [1, 2, 3], asOf: 1), from: server))
    }

    private mutating func record(_ effects: [ClientEffect]) {
      for case .send(let request, let server) in effects { sent.append((request, server)) }
      for case .report(let outcome) in effects { outcomes.append(outcome) }
    }

    /// Checks the numbers and the receivers of the requests so far.
    func expectRequests(_ expected: [String], _ context: String) throws {
      let actual = sent.map { "#\($0.request.number) to \($0.server)" }
      try require(
        actual == expected, .convention(.followerReads),
        "\(context). Expected the requests \(expected), but got \(actual).")
    }
  }

  @Test("Every attempt of a read carries the client's consistency level, and no write does", .graded("Thesis §6.4"))
  func consistency() {
    lab.inspect {
      for level in tracked([ReadConsistency.linearizable, .stale]) {
        var client = RecordingClient(level)
        for (number, command) in [(3, get), (4, get), (5, put("new"))] as [(UInt64, [UInt8])] {
          client.call(command)
          for _ in 1...3 { client.timeOut() }
          client.respond(.done([]), to: number, from: 1)
        }

        for (request, _) in client.sent {
          let expected = request.number == 5 ? nil : level
          try require(
            request.consistency == expected,
            request.consistency == .stale && expected == .linearizable
              ? .safety(.followerReads) : .convention(.followerReads),
            "Expected \(request) to have the consistency \(expected as Any), but it has \(request.consistency as Any).")
        }
      }
    }
  }

  @Test("A failed detour falls back to the leader once, and late responses change nothing", .graded("Thesis §6.4"))
  func fallback() {
    lab.inspect {
      var client = RecordingClient()
      for command in [get, get, get, put("new")] { client.call(command) }
      client.respond(.done([3]), to: 3, from: 1)
      client.respond(.redirected(to: nil), to: 3, from: 2)
      try client.expectRequests(["#3 to S1", "#4 to S2"], "S2 responded to an earlier request")

      for _ in 1...2 { client.respond(.redirected(to: nil), to: 4, from: 2) }
      try client.expectRequests(["#3 to S1", "#4 to S2", "#4 to S1"], "S2's redirect arrived twice")

      client.respond(.done([4]), to: 4, from: 1)
      client.respond(.done([5]), to: 5, from: 3)
      client.respond(.done([5]), to: 5, from: 3)
      client.timeOut()
      try client.expectRequests(
        ["#3 to S1", "#4 to S2", "#4 to S1", "#5 to S3", "#6 to S1", "#6 to S2"],
        "S3 answered a read, and the write after it timed out at the leader")
      try require(
        client.outcomes == [.done([3]), .done([4]), .done([5])], .convention(.clientRequests),
        "Expected one outcome for each of the three reads, but got \(client.outcomes).")

      var idleClient = RecordingClient()
      for number in [3, 4] as [UInt64] {
        idleClient.call(get)
        idleClient.respond(.done([]), to: number, from: ServerID(Int(number) - 2))
      }
      idleClient.respond(.redirected(to: nil), to: 4, from: 2)
      try idleClient.expectRequests(
        ["#3 to S1", "#4 to S2"], "S2 answered the last read, and then redirected a duplicate of it")
    }
  }

  @Test("A read also goes to the leader until a silent server responds again", .graded("Thesis §6.4"))
  func silence() {
    lab.inspect {
      var client = RecordingClient()
      for number in 3...10 as ClosedRange<UInt64> {
        client.call(get)
        // S2 misses read 4, and answers read 7 after the leader.
        if number == 4 { client.timeOut() }
        if number == 7 { client.respond(.done([]), to: number, from: 1) }
        client.respond(.done([]), to: number, from: number == 4 ? 1 : ServerID(Int(number % 3) + 1))
      }

      // Keep only the reads for which it was S2's turn.
      client.sent.removeAll { $0.request.number % 3 != 1 }
      try client.expectRequests(
        ["#4 to S2", "#4 to S1", "#7 to S2", "#7 to S1", "#10 to S2"], "S2 was silent once and then responded")
    }
  }
}
