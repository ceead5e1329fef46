import Foundation
import SuiteProtocol
import TestTraits
import Testing
import Vocabulary

@testable import Checkers
@testable import LabSuite

/// Checks that `Notes/reference/rules.md` and failure reports describe the rules correctly. Running the suite with the
/// environment variable `RAFTLABS_TELL=1` regenerates that page's tables.
@Suite("The rule reference", .deadline)
struct RuleReferenceTests {
  private static let page = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .appending(path: "../../../../Notes/reference/rules.md").standardizedFileURL

  private func section(_ heading: String, of kind: Property.Kind) -> String {
    let rows = Property.all.filter { $0.kind == kind }.map { rule in
      "| \(rule.name) | \(rule.meaning) | \(rule.section) | \(rule.remark ?? "") |\n"
    }
    let header = "| Rule | What must hold | Source | Remarks |\n"
    return "## \(heading)\n\n\(header)| --- | --- | --- | --- |\n" + rows.joined()
  }

  @Test("every rule is listed as either required for safety or a choice of this course")
  func listsRules() throws {
    #expect(Property.all.filter { $0.kind == nil }.map(\.name) == [])
    let text = try String(contentsOf: Self.page, encoding: .utf8).replacing("\r\n", with: "\n")
    let introduction = try #require(text.components(separatedBy: "## ").first)
    let tables = [section("Required for safety", of: .safety), section("Choices of this course", of: .courseChoice)]
    let expected = introduction + tables.joined(separator: "\n")
    if ProcessInfo.processInfo.environment["RAFTLABS_TELL"] == "1" {
      try expected.write(to: Self.page, atomically: true, encoding: .utf8)
    } else {
      #expect(text == expected, "rules.md is out of date. Regenerate it with RAFTLABS_TELL=1.")
    }
  }

  @Test(
    "a failure report states the category of the check, whatever its rule",
    arguments: [(Check.safety(.roles), "safety"), (.progress(.roles), "progress"), (.convention(.roles), "convention")])
  func reportsCategory(check: Check, text: String) throws {
    let report = FailureReport(
      lesson: 1, test: "A/a", run: Run(servers: 3, seed: 1), violation: Violation(check, "It failed."),
      evidence: Evidence(), check: "Tests/A.swift:1", failingSeeds: [1], seedCount: 1, holes: [])
    #expect(report.failure.report.contains("Category: \(text)."))
    let line = String(decoding: try SuiteEvent(.failed(report.failure), of: "A/a").line(), as: UTF8.self)
    #expect(line.contains(#""category":"\#(text)""#))
    #expect(SuiteEvent.Kind.failed.starts(line))
  }

  /// A run that reaches an open hole is inconclusive.
  @Test(
    "a broken rule's report says that no harm was found, unless a hole is open",
    arguments: [[], ["2.4"]])
  func reportsRule(holes: [String]) {
    var violation = Violation(.safety(.commitIndex), "It failed.")
    violation.category = .rule
    let failure = FailureReport(
      lesson: 2, test: "A/a", run: Run(servers: 3, seed: 1), violation: violation, evidence: Evidence(),
      check: "Tests/A.swift:1", failingSeeds: [1], seedCount: 1, holes: holes
    ).failure
    #expect(failure.report.contains("broken, but no harm was found") == holes.isEmpty)
    #expect(failure.category == (holes.isEmpty ? .rule : .progress))
    #expect(failure.inconclusive == (holes.isEmpty ? nil : .hole))
  }
}
