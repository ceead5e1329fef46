import Checkers
import LessonPlaygrounds
import Playground
import Simulator
import TestTraits
import Testing
import Vocabulary

/// `execute` returns how many times a command ran, which is 0 if it was refused.
@Suite("Lesson 10's playground", .deadline)
struct ShardPlaygroundTests {
  private func makePlayground(servers count: Int) -> Playground<Lesson10Server> {
    .ofLesson(servers: count, seed: 1, trace: Trace(servers: count))
  }

  @Test(
    "the playground's initial commands move shard 1 to group 2 whenever there are two data groups",
    arguments: [[1, 1, 1], [1, 1, 1, 1], [1, 3, 1], [1, 3, 3], [1, 3, 3, 2]])
  func initialCommands(groupSizes: [Int]) throws {
    var playground = makePlayground(servers: groupSizes.reduce(0, +))
    #expect(playground.cluster.groups.map(\.servers.count) == groupSizes)
    for command in try #require(playground.cluster.wording.presentation).setup + ["run 500"] {
      #expect(playground.execute(command) == 1, "\(command)")
    }
    #expect(playground.violation == nil)
    // S1 is the directory, and the servers of group 1 follow it.
    let firstServerOfGroup2 = ServerID(groupSizes[1] + 2)
    #expect(playground.cluster.line(of: firstServerOfGroup2).hasSuffix("Group 2: serving 1 6 7 8 9 10 11"))
  }

  @Test("with fewer than two data groups, the introduction asks for more servers", arguments: [1, 2])
  func tooFewServers(count: Int) {
    var playground = makePlayground(servers: count)
    #expect(playground.execute("bootstrap S1") == 1 && playground.violation == nil)
    // The invitation is the sentence that tells the user what to try.
    #expect(playground.cluster.wording.presentation?.text(for: .invitation)?.hasSuffix("at least 3 servers.") == true)
  }

  @Test(
    "a malformed or impossible command is refused",
    arguments: [
      "move C3 12 1", "move C3 1 3", "move C3 1", "join C3 x", "put C1 a", "get C5 a", "bootstrap S1", "clone S1",
      "publish S1", "fire C1 retry", "fire C9 retry",
    ])
  func refusal(command: String) {
    var playground = makePlayground(servers: 3)
    playground.execute("bootstrap S1")
    #expect(playground.execute(command) == 0)
  }
}
