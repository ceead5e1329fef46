import Console
import Course
import Foundation

/// Decides which rubric a command uses. A grade folder keeps its rules, even if its settings file is edited later.
struct RubricChoice {
  private let file: URL?
  /// Whether the command line names the file, as opposed to the folder's stored options.
  private let isRequested: Bool
  private let context: Context

  init(given: GradebookOptions, inherited: GradebookOptions, in context: Context) {
    file = inherited.settings.map { URL(filePath: $0) }
    isRequested = given.settings != nil
    self.context = context
  }

  /// The rubric for a folder that has grades. Whatever the file omits stays as it is in the plan. A folder that an
  /// earlier version graded without a rubric keeps its points.
  func rubric(for plan: GradingPlan) throws -> Rubric? {
    guard let stored = plan.rubric else {
      guard isRequested, let file, let value = try? SettingsValue(parsing: CourseSettings.text(of: file))["rubric"],
        !value.isNull
      else { return nil }
      throw CommandError.usage("these grades were made without a rubric; to apply one, grade into a new folder")
    }
    let requested = try rubric(for: plan.lessons, over: CourseSettings(rubric: stored))
    if isRequested, !plan.agrees(with: requested) { return requested }
    // An error in the course's settings must not block a folder that no longer depends on them.
    if !plan.agrees(with: (try? rubric(for: plan.lessons)) ?? requested) {
      context.terminal.printStatus(
        "The grades keep the rules in their \(GradingPlan.file), although the settings now have another rubric. To apply"
          + " it, use `lab grade merge` with --settings and a new --output.")
    }
    return stored
  }

  /// The rubric for a new folder, or the result of the file's changes to `stored`.
  func rubric(for lessons: [Lesson], over stored: CourseSettings? = nil) throws -> Rubric {
    try context.checkout.settings(for: lessons, applying: file, over: stored).rubric
  }
}

extension GradingPlan {
  /// The plan for computing marks from the stored results with another rubric. Throws if that needs a new test run.
  func applying(_ new: Rubric?, isNewFolder: Bool) throws -> GradingPlan {
    guard new != rubric else { return self }
    guard rubric?.onlyUnforgeable == new?.onlyUnforgeable else {
      throw CommandError.usage("this rubric counts other tests than the stored grades; grade into a new folder")
    }
    guard isNewFolder else {
      throw CommandError.usage("the output folder was marked with a different rubric; merge into a new folder")
    }
    var plan = self
    plan.rubric = new
    return plan
  }
}
