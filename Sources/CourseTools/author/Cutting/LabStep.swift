import Console
import Course

/// The effect on the tests of filling one hole, after all earlier holes are filled.
struct LabStep {
  private let hole: String
  /// The tests that pass now, and did not before.
  private let newlyPassing: [String]
  /// The tests that still fail although the handout lists them for this hole.
  private let stillFailing: [String]

  init(filling hole: String, from before: [TestResult], to after: [TestResult], in handout: String) {
    self.hole = hole
    let passed = before.filter(\.passed).map(\.test)
    let expected = Self.tests(for: hole, in: handout)
    newlyPassing = after.filter { $0.passed && !passed.contains($0.test) }.map(\.test)
    stillFailing = after.filter { !$0.passed && expected.contains($0.test) }.map(\.test)
  }

  var isSuccess: Bool { !newlyPassing.isEmpty && stillFailing.isEmpty }

  var text: String {
    let summary = newlyPassing.first.map { $0 + (newlyPassing.count > 1 ? " and \(newlyPassing.count - 1) more" : "") }
    let problems = stillFailing.map { "\n      \($0) still fails, but the handout lists it for this hole" }
    return hole.padded(to: 6) + (summary ?? "does not make any test pass") + problems.joined()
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
