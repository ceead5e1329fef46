import Console
import Course

/// Checks that a lesson's `FirstRun` passes with its holes, needs each of them, and needs at most half of all holes.
struct FirstRunCheck {
  let test: String
  let holes: [String]
  let holeCount: Int
  /// Whether the test passes with each of `trials(of: holes)` filled.
  let passes: [Bool]

  /// Returns the sets of holes to try: all of them, and then all but each one.
  static func trials(of holes: [String]) -> [[String]] { [holes] + holes.map { hole in holes.filter { $0 != hole } } }

  var problems: [String] {
    let unneeded = zip(holes, passes.dropFirst()).filter(\.1).map { "it also passes without hole \($0.0)" }
    return (passes[0] ? [] : ["it does not pass with these holes"]) + unneeded
      + (2 * holes.count > holeCount ? ["it needs more than half of the holes"] : [])
  }

  var text: String { (["The first run, \(test), needs \(listed(holes))"] + problems).joined(separator: "\n      ") }
}
