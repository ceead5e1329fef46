import Checkers
import Console
import Playground
import Simulator
import Vocabulary

/// The servers of a lesson, selected by its number. The demo, the quiz and the book create their playgrounds here.
///
/// A WebAssembly module contains a single lesson, and is built without this file.
package struct LessonServers: Sendable {
  /// Behaviour that a narrator needs to know about, and that the playground's abilities do not reveal.
  package enum Feature: Sendable {
    /// A server asks whether it could win before it starts an election (thesis §9.6).
    case preVote
    /// Reads bypass the log (thesis §6.4).
    case readIndex
  }

  /// A cluster other than the lesson's default one.
  package struct Setup {
    let servers: Int
    let voters: ServerSet
    let clients: Int
    let settings: Settings
    let link: Link

    /// `voters` is the initial configuration. `clients` is ignored if the servers offer no service.
    package init(servers: Int, voters: ServerSet, clients: Int, settings: Settings, link: Link) {
      (self.servers, self.voters, self.clients, self.settings, self.link) = (servers, voters, clients, settings, link)
    }
  }

  /// The verbs of the lesson's abilities.
  package let verbs: [String]
  package let features: Set<Feature>
  /// What a transcript should include because the lesson is about it.
  package let details: Trace.Details
  private let makeDefault: @Sendable (Int, UInt64, Trace) -> any AnyPlayground
  private let makeCustom: @Sendable (Setup, UInt64, Trace?) -> any AnyPlayground

  /// Looks up a lesson.
  ///
  /// - Throws: `Problem` if the lesson does not exist, or if `RAFTLABS_PLAYED` left it out of this build.
  package init(lesson: Int) throws {
    switch lesson {
    #if LESSON_1
      case 1: self.init(Playground<Lesson1Server>.ofLesson)
    #endif
    #if LESSON_2
      case 2: self.init(Playground<Lesson2Server>.ofLesson)
    #endif
    #if LESSON_3
      case 3: self.init(Playground<Lesson3Server>.ofLesson, details: .disks)
    #endif
    #if LESSON_4
      case 4: self.init(Playground<Lesson4Server>.ofLesson)
    #endif
    #if LESSON_5
      case 5: self.init(Playground<Lesson5Server>.ofLesson)
    #endif
    #if LESSON_6
      case 6: self.init(Playground<Lesson6Server>.ofLesson) { .init(of: $0, $1) }
    #endif
    #if LESSON_7
      case 7: self.init(Playground<Lesson7Server>.ofLesson, features: [.preVote])
    #endif
    #if LESSON_8
      case 8: self.init(Playground<Lesson8Server>.ofLesson, features: [.preVote, .readIndex]) { .init(of: $0, $1) }
    #endif
    default: throw Problem.environment("this program was built without the servers of lesson \(lesson)")
    }
  }

  private init<Server>(
    _ make: @escaping @Sendable (Int, UInt64, Trace) -> Playground<Server>, features: Set<Feature> = [],
    details: Trace.Details = [], client: (@Sendable (ServerSet, ServiceSettings) -> Server.Client)? = nil
  ) {
    // The default playground is the only place that lists the lesson's abilities.
    let sample = make(1, 0, Trace(servers: 1))
    verbs = sample.verbs
    self.features = features
    self.details = details
    makeDefault = make
    makeCustom = { setup, seed, trace in
      var cluster = CheckedCluster<Server>(
        of: setup.servers, voters: setup.voters, settings: setup.settings, link: setup.link, seed: seed, trace: trace)
      if let client = client?(setup.voters, setup.settings.service) {
        cluster.simulation.add(Array(repeating: client, count: setup.clients))
      }
      return Playground(from: cluster, abilities: sample.abilities)
    }
  }

  /// The playground that the lesson's web page runs. All servers are down.
  package func playground(servers count: Int, seed: UInt64, trace: Trace) -> any AnyPlayground {
    makeDefault(count, seed, trace)
  }

  /// A playground with the same abilities on a different cluster. All servers are down.
  package func playground(_ setup: Setup, seed: UInt64, trace: Trace?) -> any AnyPlayground {
    makeCustom(setup, seed, trace)
  }
}
