import Checkers
import Course
import CourseTestSupport
import Foundation
import LessonPlaygrounds
import Simulator
import TestTraits
import Testing
import Vocabulary

@testable import TerminalPlayer
@testable import demo

/// A lesson's tour is the series of scenes that demonstrates its features. The demo prints a note for each notable
/// event.
@Suite("The demo of a lesson", .deadline)
struct LessonTests {
  private static let lessons = Lesson.all(with: .demo).map(\.number)

  private func tour(of lesson: Int, servers: Int = 5, seed: UInt64 = 1) throws -> Demo {
    try Demo(Scene.tour(of: lesson), of: lesson, servers: servers, seed: seed)
  }

  @Test(
    "every lesson's tour passes with every cluster size", arguments: lessons, TestSize.choose(quick: 4...5, full: 3...7)
  )
  func tours(lesson: Int, servers: Int) throws {
    var demo = try tour(of: lesson, servers: servers, seed: 5)
    var limit = LoopLimit(demo.scenes.count)
    while !demo.isFinished {
      try limit.check()
      #expect(demo.caption.wrapped(to: 78).lines.count <= 3, "\(demo.scene.title)")
      try demo.skip()
    }
    let cluster = demo.demoCluster.cluster
    #expect(Verdict(on: cluster).passed)
    #expect(cluster.coverage[.electedLeader] > 2)
    #expect(cluster.log(1).isEmpty == (lesson == 1))
    // The first 13 columns show the time.
    let overlongNotes = demo.demoCluster.notes.filter { $0.text.count > Size.standard.columns - 13 }
    #expect(overlongNotes.map(\.text) == [])
  }

  @Test("a rejoining server deposes the leader unless it uses PreVote", arguments: lessons)
  func rejoiningServer(lesson: Int) throws {
    var demo = try tour(of: lesson)
    try demo.skip { $0.scene.title == "The follower rejoins" }
    let leader = try #require(demo.demoCluster.cluster.leader)
    let term = try #require(demo.demoCluster.cluster.status(leader)).term
    try demo.skip()
    let newLeaderStatus = try #require(demo.demoCluster.cluster.leader.flatMap { demo.demoCluster.cluster.status($0) })
    let hasPreVote = try LessonServers(lesson: lesson).features.contains(.preVote)
    #expect((newLeaderStatus.term == term) == hasPreVote)
  }

  @Test("lesson 7's tour transfers leadership to the chosen server")
  func transfer() throws {
    var demo = try tour(of: 7)
    try demo.skip { $0.scene.title == "Leadership is transferred" }
    let oldLeader = try #require(demo.demoCluster.cluster.leader)
    let followers = demo.demoCluster.cluster.servers.intersection(demo.demoCluster.members).subtracting([oldLeader])
    try demo.skip()
    #expect(demo.demoCluster.cluster.leader == followers.max())
  }

  @Test("clients that reach only the old leader read nothing until the network heals")
  func staleRead() throws {
    var demo = try tour(of: 8)
    try demo.skip { $0.scene.title.contains("readers") }
    let partitionTime = demo.demoCluster.cluster.now
    try demo.skip()
    let healTime = demo.demoCluster.cluster.now
    try demo.skip(until: \.isFinished)
    // C1 and C2 are on the old leader's side.
    let minorityCalls = demo.demoCluster.cluster.calls.filter {
      $0.client.number <= 2 && $0.start > partitionTime && $0.start < healTime
    }
    #expect(!minorityCalls.isEmpty)
    #expect(minorityCalls.allSatisfy { $0.end.map { $0 > healTime } ?? true })
  }

  @Test("a key press interrupts the script, which resumes at the next scene")
  func userInterruptsScript() throws {
    var demo = try Demo(.crash, servers: 5, seed: 3)
    try demo.skip()
    let leader = try #require(demo.demoCluster.cluster.leader)
    try demo.performUserAction { try $0.press(.server(leader.number)) }
    #expect(demo.scene.title == "Your turn" && !demo.demoCluster.cluster.running.contains(leader))
    try demo.play(for: .seconds(30))
    #expect(demo.scene.title == "Your turn" && demo.demoCluster.cluster.leader != leader)
    try demo.performUserAction { try $0.press(.partition) }
    #expect(demo.demoCluster.cluster.isPartitioned)
    try demo.skip()
    #expect(demo.scene.title == "Clients write and read" && !demo.demoCluster.cluster.isPartitioned)
    #expect(demo.demoCluster.cluster.running.contains(leader))
    try demo.skip(until: \.isFinished)
    #expect(Verdict(on: demo.demoCluster.cluster).passed)
  }

  @Test("the key for an unknown server is ignored, and the key that pauses the leader requires one")
  func keysWithoutEffect() throws {
    var player = Player(try Demo(.crash, servers: 5, seed: 3), at: Pace(), hasColours: false)
    try player.press(.server(9))
    #expect(player.content.scene.title == "The servers start")
    try player.press(.pauseLeader)
    #expect(player.content.demoCluster.notes.last?.text == "there is no leader to pause")
  }

  @Test("the next scene still works after the user crashes the leader")
  func scenesAfterCrashes() throws {
    var demo = try Demo(.crash, servers: 5, seed: 3)
    try demo.skip { $0.sceneIndex == 2 }
    for (title, expectedCaption) in [
      ("The leader crashes", "the leader, is down"), ("The server restarts", "nothing to restart"),
    ] {
      let leader = try #require(demo.demoCluster.cluster.leader)
      try demo.performUserAction { try $0.press(.server(leader.number)) }
      try demo.skip()
      #expect(demo.scene.title == title)
      #expect(demo.caption.contains(expectedCaption), "\(demo.caption)")
      var limit = LoopLimit(100_000)
      while demo.demoCluster.cluster.leader == nil {
        try limit.check()
        try demo.step()
      }
    }
  }

  @Test("the p key starts a call if a client is idle")
  func calls() throws {
    var demo = try Demo([.interactive], of: 6, servers: 5, seed: 1)
    #expect(Frame(of: demo, at: Pace()).lines.last?.text.contains("p call") == true)
    for _ in 1...5 {
      #expect(demo.demoCluster.notes.last?.kind == .scene)
      try demo.performUserAction { try $0.press(.propose) }
      try demo.play(for: .milliseconds(1))
    }
    #expect(demo.demoCluster.notes.last?.text == "no client is idle: all of them are waiting for a result")
  }

  @Test(
    "random key presses violate no rule, and the cluster recovers", arguments: lessons,
    1...TestSize.choose(quick: 1, full: 4))
  func randomKeys(lesson: Int, seed: Int) throws {
    var demo = try Demo([.interactive], of: lesson, servers: 5, seed: UInt64(seed))
    var random = Random(seed: UInt64(seed))
    try demo.performUserAction { try $0.start($0.servers.initialMembers) }
    for _ in 1...60 {
      try demo.play(for: .milliseconds(Int(random.number(in: 1...400))))
      let keys: [Key] = [.server(Int(random.number(in: 1...9))), .partition, .pauseLeader, .propose]
      try demo.press(keys[Int(random.below(4))])
    }
    try demo.performUserAction { try $0.heal() }
    try demo.play(for: .seconds(3))
    // All members are in the same term, and have the same leader.
    #expect(demo.demoCluster.cluster.agree(demo.demoCluster.members))
    #expect(Verdict(on: demo.demoCluster.cluster).passed)
  }

  @Test("the recorded run matches the demo's output")
  func recordedRun() throws {
    let output = CapturedOutput()
    _ = try DemoRunner(Options(), on: output.terminal).run(as: .plain)
    let file = Checkout.repository.url("Notes/stories/demo-run.txt")
    let isCurrent = try String(contentsOf: file, encoding: .utf8) == output.standardOutput
    #expect(isCurrent, "regenerate it: swift run lab demo --plain > Notes/stories/demo-run.txt")
  }
}
