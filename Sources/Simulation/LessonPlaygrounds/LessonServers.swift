// The LessonPlaygrounds module creates a `Playground` for each lesson.
//
// Each file such as Lesson1.swift defines a lesson's server type, its additional commands and how they are presented.
// `LessonServers` selects a lesson by number and returns its playground as an `AnyPlayground`, so callers need not know
// the server type. `NarratedScenario` represents an annotated run from Notes/stories, and executes its commands on a playground.
// The `WebAssembly` folder, which SwiftPM does not build, exports a playground to the browser.
//
// Start with Lesson1.swift, then read LessonPlayground.swift.

import Console
import Playground
import Simulator
import Vocabulary

/// The servers of a lesson, selected by its number. The demo, the quiz and the stories create their playgrounds here.
///
/// The WebAssembly module is built without this file, because Embedded Swift has no existentials.
package struct LessonServers {
  package let features: [NarratedFeature]
  /// The transcript details that are relevant to the lesson.
  package let details: Trace.Details
  /// Creates a client of these servers. Nil if they offer no service.
  package let makeClient: ((ServerSet, ServiceSettings) -> any ServiceClient)?
  private let make: (Int, UInt64, Trace) -> any AnyPlayground

  /// Looks up a lesson.
  ///
  /// - Throws: `CommandError` if the lesson does not exist, or if `RAFTLABS_PLAYED` left it out of this build.
  package init(lesson: Int) throws {
    guard let servers = Eraser().visit(lesson: lesson) else {
      throw CommandError.environment("this program was built without the servers of lesson \(lesson)")
    }
    self = servers
  }

  private struct Eraser: LessonVisitor {
    func visit<Server>(_ lesson: LessonPlayground<Server>) -> LessonServers { LessonServers(lesson) }
  }

  private init<Server>(_ lesson: LessonPlayground<Server>) {
    make = lesson.make
    features = lesson.features
    details = lesson.details
    makeClient = lesson.makeClient
  }

  /// A playground with the lesson's abilities. All servers are down. They may be a student's, so a run continues past
  /// conventions.
  package func playground(servers count: Int = 1, seed: UInt64 = 1, trace: Trace? = nil) -> any AnyPlayground {
    var playground = make(count, seed, trace ?? Trace(servers: count))
    playground.ignoreConventions()
    return playground
  }
}
