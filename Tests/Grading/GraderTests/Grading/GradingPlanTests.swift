import Console
import TestTraits
import Testing

@testable import Course
@testable import grader

@Suite("The grading plan", .deadline)
struct GradingPlanTests {
  /// The plan for these command-line flags. `stored` is the plan that the grade folder already has.
  private func makePlan(_ flags: String, course: String = "x", stored: GradingPlan? = nil) throws -> GradingPlan {
    try GradingPlan.sample(for: .sample(flags), course: course, stored: stored)
  }

  @Test(
    "a list of lab numbers and ranges is parsed",
    arguments: [("1", [1]), ("1-3", [1, 2, 3]), ("5,1-2", [1, 2, 5]), ("1-6", [1, 2, 3, 4, 5, 6])])
  func parsesLabList(text: String, numbers: [Int]) throws {
    #expect(try Lesson.list(text).map(\.number) == numbers)
  }

  @Test("an invalid list of labs is rejected", arguments: ["", "0", "99", "3-1", "1-", "a", "1,,2", "1-2-3"])
  func refusesLists(text: String) {
    #expect(throws: CommandError.self) { try Lesson.list(text) }
  }

  @Test("seeds are chosen once and stored with the grades")
  func keepsSeeds() throws {
    let plan = try makePlan("--labs 1")
    #expect(plan.seedBase >= 1_000_000)
    #expect(try makePlan("--labs 1", stored: plan) == plan)
  }

  @Test("a higher time limit keeps the stored plan, and with it the stored grades")
  func raisesTimeLimit() throws {
    let plan = try makePlan("")
    #expect(try makePlan("--time-limit 900", stored: plan) == plan)
  }

  @Test("grades from a different plan are not overwritten")
  func refusesDifferentPlan() throws {
    let plan = try makePlan("--labs 1 --seed-base 7")
    #expect(throws: CommandError.self) {
      try makePlan("--labs 1 --seed-base 8", stored: plan)
    }
    #expect(throws: CommandError.self) {
      try makePlan("--labs 2", stored: plan)
    }
    #expect(throws: CommandError.self) {
      try makePlan("--labs 1", course: "y", stored: plan)
    }
  }

  @Test("a lab builds on the reference solutions, and with --cumulative also on the student's earlier labs")
  func choosesTargets() throws {
    // A target is one build of a lab, named after its number and whose earlier labs it uses.
    let defaultPlan = try makePlan("--labs 1-2")
    #expect(defaultPlan.targets.map(\.name) == ["1-reference", "2-reference"])
    let cumulativePlan = try makePlan("--labs 1-2 --cumulative")
    #expect(cumulativePlan.targets.map(\.name) == ["1-reference", "2-reference", "2-own"])
    #expect(cumulativePlan.targets.last?.submittedLessons.map(\.number) == [1, 2])
  }

  @Test(
    "a changed option is reported by name",
    arguments: [
      ("--seeds 9", "different --seeds"), ("--time-limit 60", "different --time-limit"),
      ("--own-seeds", "different --own-seeds"),
    ])
  func namesDifferences(option: String, expectedText: String) throws {
    let flags = "--labs 1 --seed-base 7"
    let plan = try makePlan(flags)
    let error = #expect(throws: CommandError.self) {
      try makePlan("\(flags) \(option)", stored: plan)
    }
    #expect(error?.message.contains(expectedText) == true, "\(error?.message ?? "")")
  }

  @Test("with --own-seeds, each student gets different seeds that stay the same across attempts")
  func givesOwnSeeds() throws {
    let plan = try makePlan("--seed-base 7 --own-seeds")
    let seeds = ["alice", "bob"].map { plan.seedBase(for: Attempt(student: $0)) }
    #expect(Set(seeds).count == 2 && !seeds.contains(7))
    #expect(seeds[0] == plan.seedBase(for: Attempt(student: "alice", isLate: true, number: 3)))
    let planWithSharedSeeds = try makePlan("--seed-base 7")
    #expect(planWithSharedSeeds.seedBase(for: Attempt(student: "alice")) == 7)
  }
}
