import Console
import Course

/// Finds the assigned labs in which the same code can earn another mark after an update.
struct MarkingChanges {
  struct Lab: Encodable, Equatable {
    let lesson: Int
    let reasons: [String]
  }

  /// The code that runs and marks the tests of every lab.
  private static let harness =
    ["Simulator", "Properties", "Checkers", "Schedules", "AuditRules", "Linearizability", "StoreHistory"].map {
      Layout.folder(of: $0) + "/"
    }
    + ["Tests/LabSuite/", "Tests/SafetyScenarios/", Layout.folder(of: "Course") + "/Suite/Mark.swift"]

  /// The repository, before the changes are applied.
  let existing: ExistingHandout
  let changes: [String: FileTransaction.Change]

  func labs(from oldRubric: Rubric?, to newRubric: Rubric) -> [Lab] {
    let hasNewHarness = changesBehavior(in: Self.harness)
    return existing.selection.assigned.compactMap { lesson in
      let folders = ([lesson.testFolder] + lesson.modules.map(Layout.folder)).map { $0 + "/" }
      let reasons = [
        changesBehavior(in: folders) ? "its tests" : nil,
        oldRubric?.restricted(to: [lesson]) != newRubric.restricted(to: [lesson]) ? "its rubric" : nil,
        hasNewHarness ? "the shared test harness" : nil,
      ].compactMap(\.self)
      return reasons.isEmpty ? nil : Lab(lesson: lesson.number, reasons: reasons)
    }
  }

  private func changesBehavior(in prefixes: [String]) -> Bool {
    changes.contains { path, change in
      guard prefixes.contains(where: path.hasPrefix), [".swift", PointsTable.fileName].contains(where: path.hasSuffix)
      else {
        return false
      }
      guard case .write(let new) = change, let old = existing.text(of: path) else { return true }
      return SourceNormalizer.normalize(old, at: path) != SourceNormalizer.normalize(new, at: path)
    }
  }
}
