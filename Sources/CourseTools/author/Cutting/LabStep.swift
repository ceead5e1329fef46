import Console
import Course

/// What a student gains by filling a hole, after all earlier ones.
struct LabStep {
  private let hole: String
  /// The tests that pass now, and did not before.
  private let gained: [String]
  /// The tests that fail, although the handout names them for this hole.
  private let unkept: [String]

  init(filling hole: String, from before: [TestResult], to after: [TestResult], in handout: String) {
    self.hole = hole
    let (passed, promised) = (before.filter(\.passed).map(\.test), Self.tests(for: hole, in: handout))
    gained = after.filter { $0.passed && !passed.contains($0.test) }.map(\.test)
    unkept = after.filter { !$0.passed && promised.contains($0.test) }.map(\.test)
  }

  var isGood: Bool { !gained.isEmpty && unkept.isEmpty }

  var text: String {
    let gain = gained.first.map { $0 + (gained.count > 1 ? " and \(gained.count - 1) more" : "") }
    let faults = unkept.map { "\n      \($0) fails, although the handout names it here" }
    return hole.padded(to: 6) + (gain ?? "makes no test pass") + faults.joined()
  }

  /// The tests in the last column of the hole's row. One without a suite belongs to that of the test before it.
  static func tests(for hole: String, in handout: String) -> [String] {
    let cell = handout.lines.first { $0.hasPrefix("| \(hole) |") }?.split(separator: "|").last ?? ""
    var suite: Substring = ""
    return cell.matches(of: /`(?:(\w+)\/)?(\w+)`/).map { name in
      suite = name.1 ?? suite
      return "\(suite)/\(name.2)"
    }
  }
}
