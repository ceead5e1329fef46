import Console
import Course
import Foundation

/// Decides which rubric a command uses. A grade folder keeps its rules, even if its settings file is edited later.
struct RubricChoice {
  /// The path of the settings file, if there is one.
  private let file: String?
  /// Whether the command line names that file, as opposed to the folder's stored options.
  private let isRequested: Bool
  private let context: Context

  init(given: BookOptions, inherited: BookOptions, in context: Context) {
    (file, isRequested, self.context) = (inherited.settings, given.settings != nil, context)
  }

  /// The rubric for a folder with this plan, or for a new folder. Whatever the file omits stays as it is in the plan.
  func rubric(for plan: GradingPlan?) throws -> Rubric? {
    guard let file else { return plan?.rubric }
    var stored = CourseSettings()
    stored.rubric = plan?.rubric
    let rubric = try stored.applying(URL(filePath: file), in: context.checkout).rubric
    guard let plan, !isRequested, rubric != plan.rubric else { return rubric }
    context.terminal.note(
      "The rubric in the settings has changed. The grades keep the rules in their \(GradingPlan.file); to apply the new"
        + " ones, use `lab grade merge` with --settings and a new --output.")
    return plan.rubric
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
