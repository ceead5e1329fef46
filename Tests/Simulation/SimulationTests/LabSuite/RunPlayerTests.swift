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

/// Tests the player with which a user steps through a failed run and takes control of its cluster.
@Suite("Interactive playback of a test run", .deadline)
struct RunPlayerTests {
  /// The player of a run that fails after a leader has committed a command.
  private func player() -> RunPlayer<ReplicatingServer> {
    let scenario = Scenario<ReplicatingServer>(
      test: "Tests/example", absent: [], makeCluster: { CheckedCluster(of: $0.servers, seed: $0.seed, trace: $1) }
    ) { cluster in
      try cluster.awaitLeader()
      try cluster.commit(command("x"))
      throw Violation(.coverage, "This scenario fails.")
    }
    return RunPlayer(scenario, Run(servers: 3, seed: 1), customCommands: [.propose])
  }

  @Test("playback runs to the end and shows why the test failed")
  func playsToEnd() {
    var player = player()
    let output = player.execute("")
    #expect(output.contains("This scenario fails."))
    #expect(output.contains("S1 ") && output.contains(" leader "))
    #expect(player.prompt.contains("event"))
  }

  @Test("the full-screen player plays to the failure, and keys switch to manual control and back")
  func keys() {
    var player = player()
    func screen() -> String { player.render(at: Pace(), in: .standard).map(\.text).joined(separator: "\n") }
    // This key jumps to the last event, and from there to the first.
    for _ in 1...2 { player.press(.nextScene) }
    #expect(screen().contains("event 1 of"))
    player.play(for: .seconds(60))
    #expect(screen().contains("This scenario fails.") && !screen().contains("?"))
    #expect(player.render(at: Pace(), in: .standard).count == 24)

    player.press(.back)
    let screenBeforeCrash = screen()
    player.press(.server(2))
    #expect(screen().contains("manual control") && screen().contains("S2 crashes"))
    let promptAfterCrash = player.prompt
    player.play(for: .milliseconds(100))
    #expect(player.prompt != promptAfterCrash)
    player.press(.back)
    #expect(screen() == screenBeforeCrash)
  }

  @Test("the user can take control after any event and then return to the test's run")
  func manualControl() throws {
    var player = player()
    let outputAtEvent7 = player.execute("to 7")
    #expect(!outputAtEvent7.contains("This scenario fails."))

    // A digit crashes or restarts that server, "p" proposes a command, "c" partitions or heals the network, and "w"
    // pauses the leader.
    #expect(player.execute("2").contains("S2 crashes"))
    #expect(player.prompt.contains("manual control"))
    #expect(player.execute("2").contains("S2 starts"))
    #expect(player.execute("run 1000").contains(" leader "))
    #expect(player.execute("p").contains("a client proposes"))
    #expect(player.execute("c").contains("the network is partitioned"))
    #expect(player.execute("c").contains("all faults are healed"))
    #expect(player.execute("w").contains("is paused"))

    #expect(player.execute("no-such-command") == "That command is unknown, or not possible in the current state.")
    #expect(player.execute("to 0").contains("an event from 1 to"))
    #expect(player.execute("to 7") == outputAtEvent7)
  }
}
