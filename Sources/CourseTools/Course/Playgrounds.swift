import Console
import Foundation

/// The content of a page with live servers and stories, which are narrated scenarios.
/// `Viewer/scenarios/playground.js` reads it.
package struct Playgrounds: Encodable {
  /// How the page presents its content.
  package enum Presentation: String, Encodable {
    /// A menu of all stories and lessons.
    case playground
    /// A single story.
    case story
    /// All stories in sequence, without the details that a beginner does not need.
    case tour
    /// Like the tour, but it advances by itself and repeats.
    case loop
  }

  /// A challenge, as `Viewer/challenges/page.js` presents it.
  package struct Challenge: Encodable, Sendable {
    package let name: String
    package let title: String
    package let lesson: Int
    package var count = 0
    package var seed = ""
    /// The kinds of moves that the player has, besides delivering a message.
    package var controls: [String] = []
    /// The commands that lead to the starting state, and those that win from there.
    package var setup: [String] = []
    package var solution: [String] = []
    /// The HTML of each section, by its heading.
    package var sections: [String: String] = [:]

    package init(name: String, title: String, lesson: Int) {
      self.name = name
      self.title = title
      self.lesson = lesson
    }
  }

  /// A link to another page of the website.
  package struct Link: Encodable {
    let title: String
    let address: String

    package init(title: String, address: String) {
      self.title = title
      self.address = address
    }
  }

  private struct Title: Encodable {
    let number: Int
    let title: String
  }

  private let presentation: Presentation
  private let stories: [ScenarioFile]
  private let lessons: [Title]
  /// The WebAssembly module and the lessons that it contains. Stories of other lessons play from their recordings.
  private var module: Data?
  private var liveLessons: [Int] = []
  /// The cluster size and the seed of free play. The seed is text, because JavaScript numbers have only 53 bits.
  package var count = 5
  package var seed = "1"
  /// The challenges whose flaws are in the module.
  package var challenges: [Challenge] = []
  /// The page that discusses a single story.
  package var article: Link?

  package init(_ presentation: Presentation, stories: [ScenarioFile], lessons: [Lesson] = []) {
    self.presentation = presentation
    self.stories = stories
    self.lessons = lessons.map { Title(number: $0.number, title: $0.title) }
  }

  /// Adds live servers for these lessons.
  package mutating func add(_ module: Data, for lessons: [Lesson]) {
    self.module = module
    liveLessons = lessons.map(\.number)
  }

  package var content: ViewerPage.Content {
    get throws { .servers(try jsonLine().escapedForScript) }
  }
}
