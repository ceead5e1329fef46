// The Challenges module has the faulty servers of the website's challenges, and the rules that decide a win.
//
// Each flaw is a `ServerWrapper` around a lesson's unchanged server, in a file such as Lesson1.swift. It has the name
// of its scenario in Notes/challenges. A student repository receives both only with the lesson's solution.
//
// Start with Lesson1.swift, then read HarmRules.swift in Checkers.

import Checkers
import Playground
import Simulator
import Vocabulary

/// A faulty server, and the lesson whose server it alters.
package struct Flaw {
  /// What the challenges of a lesson have in common.
  struct Lesson {
    let correct: AnyServer.Boot
    var wording = Wording(showing: [], prompt: "")
    var commands: [Ability<AnyServer>] = [.propose]
    var clients: (ServerSet) -> [AnyServer.Client] = { _ in [] }
    /// The rules for the clients' results.
    var rules: (ServerSet) -> [RuleGroup<AnyServer>] = { _ in [] }
  }

  package let name: String
  let faulty: AnyServer.Boot
  let lesson: Lesson

  init(_ name: String, _ server: (some ServerWrapper).Type, in lesson: Lesson) {
    self.name = name
    faulty = server.erased
    self.lesson = lesson
  }

  /// The flaws of the lessons in this build.
  package static var all: [Flaw] {
    var flaws: [Flaw] = []
    #if LESSON_1
      flaws += lesson1
    #endif
    #if LESSON_2
      flaws += lesson2
    #endif
    #if LESSON_3
      flaws += lesson3
    #endif
    #if LESSON_6
      flaws += lesson6
    #endif
    #if LESSON_8
      flaws += lesson8
    #endif
    return flaws
  }

  package static func named(_ name: String) -> Flaw? { all.first { $0.name == name } }

  /// Creates a playground in which all servers have the flaw, or none has. A violation means that the player has won.
  package func playground(isFaulty: Bool, servers count: Int, seed: UInt64, trace: Trace?) -> Playground<AnyServer> {
    let servers = ServerSet(first: count)
    var cluster = CheckedCluster<AnyServer>(
      of: count, rules: [RuleGroup(HarmRules(servers: count), for: servers)] + lesson.rules(servers),
      wording: lesson.wording, settings: .forPlay, seed: seed, trace: trace)
    for id in servers { cluster.simulation.world.setDisk(AnyServer.disk(selecting: self, isFaulty: isFaulty), of: id) }
    cluster.simulation.marks = { server, _, _ in server.marks }
    return Playground(on: cluster, clients: lesson.clients(servers), abilities: lesson.commands)
  }
}
