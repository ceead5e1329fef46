import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The grading plan", .deadline)
struct GradingPlanTests {
  private let tools = GradingPlan.Tools(compiler: "Swift", sandbox: 7)

  private func options(_ line: String) throws -> GradeOptions {
    try GradeOptions(parsing: line.split(separator: " ").map(String.init))
  }

  @Test(
    "a list of lab numbers and ranges is parsed",
    arguments: [("1", [1]), ("1-3", [1, 2, 3]), ("5,1-2", [1, 2, 5]), ("1-6", [1, 2, 3, 4, 5, 6])])
  func listsLabs(text: String, numbers: [Int]) throws {
    #expect(try Lesson.list(text).map(\.number) == numbers)
  }

  @Test("an invalid list of labs is rejected", arguments: ["", "0", "99", "3-1", "1-", "a", "1,,2", "1-2-3"])
  func refusesLists(text: String) {
    #expect(throws: CommandError.self) { try Lesson.list(text) }
  }

  @Test("seeds are chosen once and stored with the grades")
  func keepsSeeds() throws {
    let options = try options("a --output b --labs 1")
    let plan = try GradingPlan(for: options, course: "x", tools: tools, stored: nil)
    #expect(plan.seedBase >= 1_000_000)
    #expect(try GradingPlan(for: options, course: "x", tools: tools, stored: plan) == plan)
  }

  @Test("a higher time limit keeps the stored plan, and with it the stored grades")
  func raisesTimeLimit() throws {
    let plan = try GradingPlan(for: options("a --output b"), course: "x", tools: tools, stored: nil)
    #expect(
      try GradingPlan(for: options("a --output b --time-limit 900"), course: "x", tools: tools, stored: plan) == plan)
  }

  @Test("grades from a different plan are not overwritten")
  func refusesOthers() throws {
    let plan = try GradingPlan(
      for: try options("a --output b --labs 1 --seed-base 7"), course: "x", tools: tools, stored: nil)
    #expect(throws: CommandError.self) {
      try GradingPlan(for: try options("a --output b --labs 1 --seed-base 8"), course: "x", tools: tools, stored: plan)
    }
    #expect(throws: CommandError.self) {
      try GradingPlan(for: try options("a --output b --labs 2"), course: "x", tools: tools, stored: plan)
    }
    #expect(throws: CommandError.self) {
      try GradingPlan(for: try options("a --output b --labs 1"), course: "y", tools: tools, stored: plan)
    }
  }

  @Test("a lab builds on the reference solutions, and with --cumulative also on the student's earlier labs")
  func choosesStacks() throws {
    let alone = try GradingPlan(for: try options("a --output b --labs 1-2"), course: "x", tools: tools, stored: nil)
    #expect(alone.targets.map(\.name) == ["1-reference", "2-reference"])
    let both = try GradingPlan(
      for: try options("a --output b --labs 1-2 --cumulative"), course: "x", tools: tools, stored: nil)
    #expect(both.targets.map(\.name) == ["1-reference", "2-reference", "2-own"])
    #expect(both.targets.last?.submittedLessons.map(\.number) == [1, 2])
  }

  @Test(
    "a changed option is reported by name",
    arguments: [
      ("--seeds 9", "different --seeds"), ("--time-limit 60", "different --time-limit"),
      ("--parts", "different --parts"),
      ("--own-seeds", "different --own-seeds"),
    ])
  func namesDifferences(option: String, words: String) throws {
    let line = "a --output b --labs 1 --seed-base 7"
    let plan = try GradingPlan(for: try options(line), course: "x", tools: tools, stored: nil)
    let problem = #expect(throws: CommandError.self) {
      try GradingPlan(for: try options("\(line) \(option)"), course: "x", tools: tools, stored: plan)
    }
    #expect(problem?.message.contains(words) == true, "\(problem?.message ?? "")")
  }

  @Test("with --own-seeds, each student gets different seeds that stay the same across attempts")
  func givesOwnSeeds() throws {
    let plan = try GradingPlan(
      for: try options("a --output b --seed-base 7 --own-seeds"), course: "x", tools: tools, stored: nil)
    let seeds = ["alice", "bob"].map { plan.seedBase(for: Attempt(student: $0)) }
    #expect(Set(seeds).count == 2 && !seeds.contains(7))
    #expect(seeds[0] == plan.seedBase(for: Attempt(student: "alice", isLate: true, number: 3)))
    let shared = try GradingPlan(for: try options("a --output b --seed-base 7"), course: "x", tools: tools, stored: nil)
    #expect(shared.seedBase(for: Attempt(student: "alice")) == 7)
  }
}
