import Console
import Course

/// The code that the scenarios execute, and for each function the scenario that shows it best.
struct ScenarioCode {
  /// A scenario that executes a function.
  struct Appearance {
    let name: String
    /// The line on which the function starts.
    let line: Int
    let scenario: ScenarioFile
    /// Lower for a better example.
    fileprivate let rank: (Int, Int)
  }

  /// The listings, by the scenario's path.
  private(set) var listings: [String: CodeListing] = [:]
  /// The scenarios whose code file no longer matches their recording or the solutions.
  private(set) var outdated: [String] = []
  /// The best appearance of each function, by its file's path and its line.
  private var appearances: [String: [Int: Appearance]] = [:]

  init() {}

  /// Reads the code of the scenarios whose solutions are all in the checkout.
  init(in checkout: Checkout, references: References) throws {
    let sources = TokenizedFiles(in: checkout)
    for scenario in try ScenarioFile.allWithCode(of: checkout)
    where checkout.exists(ScenarioFile.codePath(of: scenario.path)) {
      guard var listing = scenario.code(in: checkout, sources) else {
        outdated.append(scenario.path)
        continue
      }
      for index in listing.functions.indices {
        let function = listing.functions[index]
        listing.functions[index].address = references.address(ofLine: function.line, in: function.path)
        add(function, pathCount: listing.pathCount(ofFunction: index), of: scenario)
      }
      let earlier = scenario.lesson > 1 ? " and earlier labs" : ""
      // The classroom server's code is what its scenarios are for.
      if !ScenarioFile.isClassroom(scenario.path) {
        listing.warning = "Spoilers: the code solves lab \(scenario.lesson)\(earlier)."
      }
      listings[scenario.path] = listing
    }
  }

  /// Prefers a scenario of the function's own lesson, which reveals no later solution, then one with many paths.
  private mutating func add(_ function: CodeListing.Function, pathCount: Int, of scenario: ScenarioFile) {
    let rank = (scenario.lesson, -pathCount)
    if let best = appearances[function.path]?[function.line], best.rank <= rank { return }
    appearances[function.path, default: [:]][function.line] = Appearance(
      name: function.name, line: function.line, scenario: scenario, rank: rank)
  }

  /// Returns a link to a step that executes a passage's function, if there is one.
  func link(to passage: AnnotatedFile.Passage, in file: AnnotatedFile, of lesson: Lesson?) -> Markup? {
    guard let appearance = passage.lines.lazy.compactMap({ appearances[file.path]?[$0] }).first else { return nil }
    let note = Note(path: appearance.scenario.path, text: appearance.scenario.text)
    // In a query, a plus stands for a space.
    let location = "\(file.name.replacing("+", with: "%2B")):\(appearance.line)"
    let address = "\(note.runPage)#scenario=\(note.name)&code=\(location)"
    let later =
      lesson == nil || appearance.scenario.lesson == lesson?.number
      ? "" : " (reveals lab \(appearance.scenario.lesson))"
    return "<a href=\"\(address)\" title=\"\(note.title)\">Watch <code>\(appearance.name)</code> run\(later)</a>"
  }
}
