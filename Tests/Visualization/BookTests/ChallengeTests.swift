import Challenges
import Checkers
import Console
import Course
import CourseTestSupport
import Playground
import Simulator
import TestTraits
import Testing

@testable import book

/// In a challenge, the reader wins by making servers with a deliberate flaw violate a safety rule. A move is a
/// playground command. `ChallengePageTests` runs the challenges in a browser.
@Suite("Challenges", .deadline, .serialized)
struct ChallengeTests {
  private static let names = Flaw.all.map(\.name)

  private func challenge(_ name: String) throws -> Playgrounds.Challenge {
    try #require(BookTests.challenges.get().first { $0.name == name })
  }

  /// Runs the setup and then the moves, all of which must be possible. `execute` returns how often a command ran.
  private func runChallenge(
    _ name: String, _ moves: [String] = [], isFaulty: Bool = true
  ) throws -> Playground<AnyServer> {
    let challenge = try challenge(name)
    let flaw = try #require(Flaw.named(name))
    let seed = try #require(UInt64(challenge.seed))
    var playground = flaw.playground(isFaulty: isFaulty, servers: challenge.count, seed: seed, trace: nil)
    for command in challenge.setup + moves { try #require(playground.execute(command) == 1, "\(name): \(command)") }
    return playground
  }

  @Test("each challenge file has a flaw, and each flaw a challenge file")
  func pairs() throws { #expect(try BookTests.challenges.get().map(\.name).sorted() == Self.names.sorted()) }

  @Test("the solution wins with its last move, and does not win against the correct servers", arguments: names)
  func solution(name: String) throws {
    let solution = try challenge(name).solution
    #expect((5...20).contains(solution.count))
    #expect(try runChallenge(name, solution).violation?.category == .safety)
    var correct = try runChallenge(name, isFaulty: false)
    for command in solution + ["heal", "run 1000"] { correct.execute(command) }
    #expect(correct.violation == nil)
  }

  @Test("letting time pass does not win, and neither does delivering everything", arguments: names)
  func waiting(name: String) throws {
    for firstCommand in ["run 1", "deliver all"] {
      var playground = try runChallenge(name)
      for command in [firstCommand, "run 2000", "get C1", "read S1", "run 500"] { playground.execute(command) }
      #expect(playground.violation == nil)
    }
  }

  @Test("a leader without a committed entry is not yet a win, but either way of losing the entry is")
  func lostEntry() throws {
    let name = "3-early-reply"
    let electionMoves = try challenge(name).solution.dropLast() + ["deliver S2 S3", "deliver S3 S2"]
    let playground = try runChallenge(name, Array(electionMoves))
    #expect(playground.cluster.status(2)?.isLeader == true && playground.violation == nil)

    let afterDelivery = try runChallenge(name, electionMoves + ["lose S2 S1", "deliver S2 S1"])
    #expect(afterDelivery.violation?.property == .leaderCompleteness)
    let afterCrash = try runChallenge(name, electionMoves + ["crash S1", "deliver all"])
    #expect(afterCrash.violation?.property == .stateMachineSafety)
  }

  @Test("losing an entry that was never committed is not a win, and neither is a read that overlaps the write")
  func harmless() throws {
    let overwritten = try runChallenge("2-figure-8", ["lose all", "fire S2 election", "deliver all"])
    #expect(overwritten.cluster.log(1).map(\.term) == [1, 2] && overwritten.violation == nil)
    let election = ["isolate S1", "fire S2 election", "deliver all"]
    #expect(
      try runChallenge("8-local-read", election + ["put C1 x", "read S1", "fire C1 retry", "deliver all"]).violation
        == nil)
  }

  @Test("random moves never win against the correct servers, and never make a faulty one trap", arguments: names)
  func randomMoves(name: String) throws {
    let solution = try challenge(name).solution
    var commands: [String] = []
    for id in ["S1", "S2", "S3"] {
      commands += ["crash", "start", "start", "propose", "read"].map { "\($0) \(id) x" }
      commands += ["election", "heartbeat", "stickiness"].map { "fire \(id) \($0)" }
      commands += ["deliver all", "fire C1 retry", "get C1"]
      for sender in ["S1", "S2", "S3", "C1"] {
        commands += ["deliver", "deliver", "copy", "lose"].map { "\($0) \(sender) \(id)" }
      }
    }
    for isFaulty in [false, true] {
      let initialState = try runChallenge(name, isFaulty: isFaulty)
      for seed in 0..<20 {
        var playground = initialState
        var random = Random(seed: UInt64(seed))
        for command in solution.prefix(seed % solution.count) { playground.execute(command) }
        for _ in 0..<150 { playground.execute(commands[Int(random.below(UInt64(commands.count)))]) }
        guard let violation = playground.violation else { continue }
        #expect(isFaulty && violation.category == .safety, "seed \(seed)")
      }
    }
  }

  @Test("URLs of format 1 still win, including other schedules than the stored solutions")
  func links() throws {
    let fixture = try Checkout.repository.text(of: "Tests/Visualization/ViewerTests/Fixtures/challenge-links-1.txt")
    let links = fixture.matches(of: /challenge=(.+)&v=1&moves=(.+)/)
    #expect(links.count == 12)
    for link in links {
      let moves = link.2.split(separator: ".").map { String($0).replacing("-", with: " ") }
      #expect(try runChallenge(String(link.1), moves).violation?.category == .safety)
    }
  }

  @Test(
    "an incomplete challenge file is refused with its path and the cause",
    arguments: [
      ("## Hint 2", "## Tip", "## Hint 2"), ("easy", "simple", "easy, medium or hard"), ("- Controls", "-", "Controls"),
      ("Election Safety", "Safety", "a known rule"), ("hole 1.5", "there", "a hole or a type"),
      ("Lesson 1", "Lesson 2", "its lesson's number"), ("> ", "", "commands"),
    ])
  func invalid(old: String, new: String, cause: String) throws {
    let path = "\(Lesson.challengeFolder)/1-old-vote.md"
    let text = try Checkout.repository.text(of: path).replacing(old, with: new)
    let error = try #require(throws: CommandError.self) {
      try ChallengeFile(path: path, text: text, markdown: Markdown(references: References()))
    }
    #expect(error.message.hasPrefix(path) && error.message.contains(cause))
  }
}
