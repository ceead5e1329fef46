import Console
import Course

/// Checks that a lesson's `FirstRun` starts to pass with the last of its holes, which are at most half of all holes.
struct FirstRunCheck {
  let test: String
  let holes: [String]
  /// Whether the test passes in the untouched lab, and after each of the lab's holes.
  let passes: [Bool]

  var problems: [String] {
    let isLate = 2 * holes.count > passes.count - 1
    return (passes[holes.count] ? [] : ["it does not pass with these holes"])
      + (passes[..<holes.count].contains(true) ? ["it passes before the last of them is filled"] : [])
      + (isLate ? ["it needs more than half of the holes"] : [])
  }

  var text: String { (["The first run, \(test), follows \(listed(holes))"] + problems).joined(separator: "\n      ") }
}
