import Checkers
import LessonPlaygrounds
import Playground
import Simulator
import SuiteProtocol
import TerminalPlayer
import TestTraits
import Testing
import Vocabulary

@testable import LabSuite
@testable import demo

@Suite("Keyboard controls in the demo and in a replay", .deadline)
struct SharedKeyTests {
  /// What key presses did to a cluster of five. The two runs may elect different leaders, so it names no server.
  struct Outcome: Equatable {
    var running = 5
    /// How many servers the leader can reach, including itself.
    var reachable = 5
    var pauses = 0
    /// How many entries the leader appended to its log.
    var appended = 0
  }

  private static let cases: [(keys: [Key], outcome: Outcome)] = [
    ([.server(2)], Outcome(running: 4)),
    ([.server(2), .server(2)], Outcome()),
    ([.server(9)], Outcome()),
    ([.partition], Outcome(reachable: 2)),
    ([.partition, .partition], Outcome()),
    ([.pauseLeader], Outcome(pauses: 1)),
    ([.propose], Outcome(appended: 1)),
  ]

  @Test("a key has the same effect in both", arguments: cases)
  func sameEffect(keys: [Key], expected: Outcome) throws {
    var demo = try Demo(Scene.tour(of: 2), of: 2, servers: 5, seed: 1)
    try demo.skip()  // Runs the first scene to its end.
    let inDemo = try outcome(of: keys, on: demo) {
      try #require($0.demoCluster.cluster as? Playground<Lesson2Server>).cluster
    }

    let scenario = Scenario<Lesson2Server>(
      test: "Tests/example", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) }
    ) { try $0.awaitLeader() }
    var replay = RunPlayer(scenario, Run(servers: 5, seed: 1), customCommands: [.propose])
    replay.press(.nextScene)  // A replay has one scene, so this runs it to its end.
    let inReplay = try outcome(of: keys, on: replay) { $0.cluster }

    #expect(inDemo == expected)
    #expect(inReplay == expected)
  }

  @Test("the demo's help and the replay describe the keys identically")
  func sameHelp() {
    #expect(String(decoding: PackageResources.help_txt, as: UTF8.self).contains(Key.help))
  }

  private func outcome<Subject: Playable>(
    of keys: [Key], on subject: Subject, cluster: (Subject) throws -> CheckedCluster<Lesson2Server>
  ) throws -> Outcome {
    var subject = subject
    let initialCluster = try cluster(subject)
    let leader = try #require(initialCluster.leader)
    for key in keys { try subject.press(key) }
    let finalCluster = try cluster(subject)
    let network = finalCluster.simulation.world.network
    return Outcome(
      running: finalCluster.running.count,
      reachable: initialCluster.running.count { $0 == leader || !network[leader, $0].isCut },
      pauses: finalCluster.coverage[.pause], appended: finalCluster.log(leader).count - initialCluster.log(leader).count
    )
  }
}
