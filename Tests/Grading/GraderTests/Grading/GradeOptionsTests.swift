import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The options of lab grade", .deadline)
struct GradeOptionsTests {
  private func parse(_ line: String) throws -> GradeOptions {
    try GradeOptions(parsing: line.split(separator: " ").map(String.init))
  }

  @Test("submissions and options can be given in any order")
  func parsesOptions() throws {
    let options = try parse("a.zip --labs 1,3-4 b --seeds 1000000 --seed-base 0 --jobs 256 --cumulative --output g")
    #expect(options.submissions == ["a.zip", "b"] && options.labs.map(\.number) == [1, 3, 4] && options.output == "g")
    #expect(options.seeds == 1_000_000 && options.seedBase == 0 && options.jobs == 256 && options.isCumulative)
    let limits = try parse("a --time-limit 86400 --memory-limit 1048576 --output=b").limits
    #expect((limits.seconds, limits.mebibytes) == (86_400, 1 << 20))
  }

  @Test("a folder supplies the options that a later command omits, and names a different list of labs")
  func inheritsPlan() throws {
    let first = try GradeOptions.sample(
      "--labs 2,9 --seeds 3 --own-seeds --cumulative --time-limit 900 --memory-limit 99")
    let plan = try GradingPlan.sample(for: first)
    var later = try GradeOptions.sample("")
    later.inherit(from: plan, visibility: .hidden)
    #expect(try GradingPlan.sample(for: later, stored: plan) == plan && later.visibility == .hidden)

    var other = try GradeOptions.sample("--labs 1")
    other.inherit(from: plan, visibility: nil)
    let error = #expect(throws: CommandError.self) { try GradingPlan.sample(for: other, course: "y", stored: plan) }
    #expect(error?.message.contains("a different --labs") == true)
  }

  @Test("an optional lab is graded only on request")
  func omitsOptionalLabs() throws {
    #expect(try parse("a --output b").labs.map(\.number) == Array(1...8))
    #expect(try parse("a --output b --labs 3,9").labs.map(\.number) == [3, 9])
  }

  @Test(
    "an invalid option produces a one-line error that lists the valid input",
    arguments: [
      ("", "grade needs submissions"),
      ("--output b", "grade needs submissions"),
      ("a", "grade needs --output"),
      ("a --outptu b", "; did you mean --output?"),
      ("a --output b --labs 99", "a list of labs from 1 to \(Lesson.all.count)"),
      ("a --output b --labs 3-1", "such as 1,3-5, not \"3-1\""),
      ("a --output b --seeds 0", "from 1 to 1000000"),
      ("a --output b --seeds 1000001", "from 1 to 1000000"),
      ("a --output b --seed-base -1", "of at least 0"),
      ("a --output b --jobs 257", "from 1 to 256"),
      ("a --output b --time-limit 86401", "from 1 to 86400"),
      ("a --output b --memory-limit 63", "from 64 to 1048576"),
      ("a --output b --memory-limit 9223372036854775807", "from 64 to 1048576"),
      ("a --output b --shard 2/8", "--shard needs --seed-base"),
      ("a --output b --seed-base 1 --shard 9/8", "such as 2/8, not \"9/8\""),
      ("a --output b --attempts last", "latest, best, all, not \"last\""),
      ("a --output b --visibility hiden", "did you mean hidden?"),
      ("a --output b --archive-limit 0", "from 1 to 4096"),
      ("a --output b --cumulative --cumulative", "given more than once"),
      ("a --output b --format csv", "text or json"),
    ])
  func refusesInvalidOption(line: String, expectedText: String) throws {
    let error = try #require(throws: CommandError.self) { try parse(line) }
    #expect(error.kind == .usage)
    #expect(error.message.contains(expectedText), "\(error.message)")
    #expect(!error.message.contains("\n"))
  }

  @Test("a sandbox policy is unchanged by conversion to and from command-line arguments")
  func policyRoundTrips() throws {
    let policy = SandboxPolicy(writable: ["a"], readable: ["b", "c"], fileMebibytes: 7, cpuSeconds: 9)
    #expect(try SandboxPolicy(policy.arguments) == policy)
    #expect(throws: CommandError.self) { try SandboxPolicy(["--write"]) }
    // `confine` runs the command after `--` in a sandbox.
    #expect(throws: CommandError.self) { try Confinement(parsing: ["confine", "--write", "a"]) }
    #expect(try Confinement(parsing: ["confine", "--write", "a", "--", "ls", "--help"]).command == ["ls", "--help"])
  }
}
