import Checkers
import LogReplication
import Playground
import Simulator
import SuiteProtocol
import TerminalPlayer
import TestTraits
import Testing
import Vocabulary

@testable import LabSuite

/// A person plays with the run of a test, line by line.
@Suite("Interactive playback of a test run", .deadline)
struct RunPlayerTests {
  /// The player of a run that fails after a leader has committed a command.
  private func player() -> RunPlayer<ReplicatingServer> {
    let scenario = Scenario<ReplicatingServer>(
      test: "Tests/example", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) }
    ) { cluster in
      try cluster.awaitLeader()
      try cluster.commit(command("x"))
      throw Violation(.coverage, "This story fails.")
    }
    return RunPlayer(scenario, Run(servers: 3, seed: 1), customCommands: [.propose])
  }

  @Test("playback runs to the end and shows why the test failed")
  func ending() {
    var player = player()
    let end = player.execute("")
    #expect(end.contains("This story fails."))
    #expect(end.contains("S1 ") && end.contains(" leader "))
    #expect(player.prompt.contains("event"))
  }

  @Test("the demo player plays to the failure, and keys switch to manual control and back")
  func keys() {
    var player = player()
    func picture() -> String { player.render(at: Pace(), in: .standard).map(\.text).joined(separator: "\n") }
    for _ in 1...2 { player.press(.nextScene) }
    #expect(picture().contains("event 1 of"))
    player.play(for: .seconds(60))
    #expect(picture().contains("This story fails.") && !picture().contains("?"))
    #expect(player.render(at: Pace(), in: .standard).count == 24)
    player.press(.back)
    let before = picture()
    player.press(.server(2))
    #expect(picture().contains("manual control") && picture().contains("S2 crashes"))
    let crashed = player.prompt
    player.play(for: .milliseconds(100))
    #expect(player.prompt != crashed)
    player.press(.back)
    #expect(picture() == before)
  }

  @Test("the user can take control after any event and then return to the test's run")
  func taking() throws {
    var player = player()
    let beginning = player.execute("to 7")
    #expect(!beginning.contains("This story fails."))
    #expect(player.execute("2").contains("S2 crashes"))
    #expect(player.prompt.contains("manual control"))
    #expect(player.execute("2").contains("S2 starts"))
    #expect(player.execute("run 1000").contains(" leader "))
    #expect(player.execute("p").contains("a client proposes"))
    #expect(player.execute("c").contains("the network is partitioned"))
    #expect(player.execute("c").contains("all faults are healed"))
    #expect(player.execute("w").contains("is paused"))
    #expect(player.execute("dance") == "That command is unknown, or not possible in the current state.")
    #expect(player.execute("to 0").contains("an event from 1 to"))
    #expect(player.execute("to 7") == beginning)
  }
}
