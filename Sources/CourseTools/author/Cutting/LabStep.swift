import Console
import Course

/// The effect on the tests of filling one hole, after all earlier holes are filled.
struct LabStep {
  private let hole: String
  /// The tests that pass now, and did not before.
  private let gained: [String]
  /// The tests that still fail although the handout lists them for this hole.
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
    let faults = unkept.map { "\n      \($0) still fails, but the handout lists it for this hole" }
    return hole.padded(to: 6) + (gain ?? "does not make any test pass") + faults.joined()
  }

  /// The tests in the last column of the hole's table row. A test without a suite name belongs to the previous test's
  /// suite.
  static func tests(for hole: String, in handout: String) -> [String] {
    let cell = handout.lines.first { $0.hasPrefix("| \(hole) |") }?.split(separator: "|").last ?? ""
    var suite: Substring = ""
    return cell.matches(of: /`(?:(\w+)\/)?(\w+)`/).map { name in
      suite = name.1 ?? suite
      return "\(suite)/\(name.2)"
    }
  }
}
