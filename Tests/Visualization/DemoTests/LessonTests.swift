import Checkers
import Course
import CourseTestSupport
import Foundation
import LessonPlaygrounds
import Simulator
import Testing
import Vocabulary

@testable import TerminalPlayer
@testable import demo

@Suite("The demo of a lesson")
struct LessonTests {
  private static let lessons = Lesson.all.map(\.number)

  private func tour(of lesson: Int, servers: Int = 5, seed: UInt64 = 1) throws -> Demo {
    try Demo(Scene.tour(of: lesson), of: lesson, servers: servers, seed: seed)
  }

  @Test("each lesson's servers are played to a good end, with whatever number of servers", arguments: lessons, 3...7)
  func tours(lesson: Int, servers: Int) throws {
    var show = try tour(of: lesson, servers: servers, seed: 5)
    while !show.isOver {
      #expect(show.caption.wrapped(to: 78).lines.count <= 3, "\(show.scene.title)")
      try show.skip()
    }
    let cluster = show.stage.cluster
    #expect(Verdict(on: cluster).isGood)
    #expect(cluster.coverage[.electedLeader] > 2)
    #expect(cluster.log(1).isEmpty == (lesson == 1))
    let long = show.stage.notes.filter { $0.text.count > Size.least.columns - 13 }
    #expect(long.map(\.text) == [])
  }

  @Test("a server that comes back deposes the leader, unless it asked before its elections", arguments: lessons)
  func comeback(lesson: Int) throws {
    var show = try tour(of: lesson)
    while show.scene.title != "It comes back" { try show.skip() }
    let leader = try #require(show.stage.cluster.leader)
    let term = try #require(show.stage.cluster.status(leader)).term
    try show.skip()
    let after = try #require(show.stage.cluster.leader.flatMap { show.stage.cluster.status($0) })
    #expect((after.term == term) == (try LessonServers(lesson: lesson).features.contains(.preVote)))
  }

  @Test("lesson 7's leadership goes to the server that was named")
  func transfer() throws {
    var show = try tour(of: 7)
    while show.scene.title != "The leadership is transferred" { try show.skip() }
    let target = show.stage.cluster.servers.intersection(show.stage.members).subtracting([show.stage.cluster.leader!])
    try show.skip()
    #expect(show.stage.cluster.leader == target.max())
  }

  @Test("clients that reach only the old leader read nothing until the network heals")
  func staleRead() throws {
    var show = try tour(of: 8)
    while !show.scene.title.contains("readers") { try show.skip() }
    let cut = show.stage.cluster.now
    try show.skip()
    let healed = show.stage.cluster.now
    while !show.isOver { try show.skip() }
    let late = show.stage.cluster.calls.filter { $0.client.number <= 2 && $0.start > cut && $0.start < healed }
    #expect(!late.isEmpty)
    #expect(late.allSatisfy { $0.end.map { $0 > healed } ?? true })
  }

  @Test("a key takes over from a story, which goes on when the next scene is asked for")
  func improvises() throws {
    var show = try Demo(.crash, servers: 5, seed: 3)
    try show.skip()
    let leader = try #require(show.stage.cluster.leader)
    try show.improvise { try $0.press(.server(leader.number)) }
    #expect(show.scene.title == "Your turn" && !show.stage.cluster.running.contains(leader))
    try show.play(for: .seconds(30))
    #expect(show.scene.title == "Your turn" && show.stage.cluster.leader != leader)
    try show.improvise { try $0.press(.cut) }
    #expect(show.stage.cluster.isPartitioned)
    try show.skip()
    #expect(show.scene.title == "Clients write and read" && !show.stage.cluster.isPartitioned)
    #expect(show.stage.cluster.running.contains(leader))
    while !show.isOver { try show.skip() }
    #expect(Verdict(on: show.stage.cluster).isGood)
  }

  @Test("a story goes on if the key of a server is pressed that is not there; without a leader none is halted")
  func keysWithoutEffect() throws {
    var player = Player(try Demo(.crash, servers: 5, seed: 3), at: Pace(), hasColours: false)
    try player.press(.server(9))
    #expect(player.show.scene.title == "The servers start")
    try player.press(.stall)
    #expect(player.show.stage.notes.last?.text == "there is no leader to halt")
  }

  @Test("the scene that follows a user's crash has what it is about")
  func scenesAfterCrashes() throws {
    var show = try Demo(.crash, servers: 5, seed: 3)
    while show.place < 2 { try show.skip() }
    for (title, words) in [("The leader crashes", "the leader, is down"), ("The server restarts", "none restarts")] {
      let leader = try #require(show.stage.cluster.leader)
      try show.improvise { try $0.press(.server(leader.number)) }
      try show.skip()
      #expect(show.scene.title == title)
      #expect(show.caption.contains(words), "\(show.caption)")
      while show.stage.cluster.leader == nil { try show.step() }
    }
  }

  @Test("a user has clients make calls, as long as one is idle")
  func calls() throws {
    var show = try Demo([.free], of: 6, servers: 5, seed: 1)
    #expect(Frame(of: show, at: Pace()).lines.last?.text.contains("p call") == true)
    for _ in 1...5 {
      #expect(show.stage.notes.last?.kind == .scene)
      try show.improvise { try $0.press(.propose) }
      try show.play(for: .milliseconds(1))
    }
    #expect(show.stage.notes.last?.text == "no client can make a call: all wait for a result")
  }

  @Test("whatever is done to a cluster, no rule is broken, and it recovers", arguments: lessons, 1...4)
  func anything(lesson: Int, seed: Int) throws {
    var show = try Demo([.free], of: lesson, servers: 5, seed: UInt64(seed))
    var random = Random(seed: UInt64(seed))
    try show.improvise { try $0.start($0.cast.founders) }
    for _ in 1...60 {
      try show.play(for: .milliseconds(Int(random.number(in: 1...400))))
      let keys: [Key] = [.server(Int(random.number(in: 1...9))), .cut, .stall, .propose]
      try show.press(keys[Int(random.below(4))])
    }
    try show.improvise { try $0.heal() }
    try show.play(for: .seconds(3))
    #expect(show.stage.cluster.agree(show.stage.members))
    #expect(Verdict(on: show.stage.cluster).isGood)
  }

  @Test("the run that is written down is the one that the demo plays")
  func recordedRun() throws {
    let printed = Printed()
    _ = try DemoRunner(Options(), on: printed.terminal).play(as: .lines)
    let file = Checkout.own.url("Sources/CourseTools/Generated/demo-run.txt")
    let isSame = try String(contentsOf: file, encoding: .utf8) == printed.results
    #expect(isSame, "write it down again: swift run lab demo --plain > Sources/CourseTools/Generated/demo-run.txt")
  }
}
