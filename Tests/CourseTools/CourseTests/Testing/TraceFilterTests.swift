import Console
import TestTraits
import Testing

@testable import lab

@Suite("Trace filters", .deadline)
struct TraceFilterTests {
  private let trace = [
    "        ms  S1    S2    S3", "     0.000  ^     │     │      S1 starts",
    "    12.500  o─────>     │      t1 RequestVote, log ends at 0.0 S1→S2",
    "    20.000  <─────o     │      t1 vote granted S2→S1",
    "  1300.250  │     │     @      S3's election timer runs out",
  ]

  @Test(
    "lines are filtered by time, server and kind",
    arguments: [
      ("", [1, 2, 3, 4]), ("--from 12.5", [2, 3, 4]), ("--to 20", [1, 2, 3]), ("--from 1 --to 15", [2]),
      ("--server S2", [2, 3]), ("--server s3", [4]), ("--kind requestvote", [2]), ("--kind timer", [4]),
      ("--server S1 --kind vote --from 15", [3]),
    ])
  func filters(options: String, indices: [Int]) throws {
    let arguments = ["1", "A/b"] + options.split(separator: " ").map(String.init)
    let command = try ReplayCommand(parsing: arguments[...])
    #expect(command.filter.lines(of: trace) == [trace[0]] + indices.map { trace[$0] })
  }

  @Test("an invalid time is rejected")
  func rejectsInvalidTime() throws {
    let error = try #require(throws: CommandError.self) {
      try ReplayCommand(parsing: ["1", "A/b", "--from", "soon"][...])
    }
    #expect(error.message.contains("--from 250, not \"soon\""))
  }
}
