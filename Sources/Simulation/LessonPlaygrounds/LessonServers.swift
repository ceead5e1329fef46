// The LessonPlaygrounds module creates a `Playground` for each lesson.
//
// Lesson1.swift through Lesson9.swift each define a lesson's server type and the additional commands that it supports.
// `LessonServers` selects a lesson by number and returns its playground as an `AnyPlayground`, so callers need not know
// the server type. `Story` represents an annotated run from Notes/stories, and executes its commands on a playground.
// The `WebAssembly` folder, which SwiftPM does not build, exports a playground to the browser.
//
// Start with Lesson1.swift, then read this file.

import Console
import Playground
import Simulator
import Vocabulary

/// The servers of a lesson, selected by its number. The demo, the quiz and the stories create their playgrounds here.
///
/// The WebAssembly module is built without this file, because Embedded Swift has no existentials.
package struct LessonServers {
  /// Behavior that a narrator needs to know about and cannot infer from the playground's abilities.
  package enum Feature {
    /// A server asks whether it could win before it starts an election (thesis §9.6).
    case preVote
    /// Reads bypass the log (thesis §6.4).
    case readIndex
  }

  package let features: Set<Feature>
  /// The transcript details that are relevant to the lesson.
  package let details: Trace.Details
  /// Creates a client of these servers. Nil if they offer no service.
  package let makeClient: ((ServerSet, ServiceSettings) -> any ServiceClient)?
  private let make: (Int, UInt64, Trace) -> any AnyPlayground

  /// Looks up a lesson.
  ///
  /// - Throws: `CommandError` if the lesson does not exist, or if `RAFTLABS_PLAYED` left it out of this build.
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
    #if LESSON_9
      case 9: self.init(Playground<Lesson9Server>.ofLesson)
    #endif
    default: throw CommandError.environment("this program was built without the servers of lesson \(lesson)")
    }
  }

  private init<Server>(
    _ make: @escaping (Int, UInt64, Trace) -> Playground<Server>, features: Set<Feature> = [],
    details: Trace.Details = [], client: ((ServerSet, ServiceSettings) -> Server.Client)? = nil
  ) {
    self.make = make
    self.features = features
    self.details = details
    makeClient = client
  }

  /// A playground with the lesson's abilities. All servers are down. They may be a student's, so a run continues past
  /// conventions.
  package func playground(servers count: Int = 1, seed: UInt64 = 1, trace: Trace? = nil) -> any AnyPlayground {
    var playground = make(count, seed, trace ?? Trace(servers: count))
    playground.ignoreConventions()
    return playground
  }
}
