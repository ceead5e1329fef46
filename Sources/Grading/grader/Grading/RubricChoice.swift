import Console
import Course
import Foundation

/// Decides which rubric a command uses. A grade folder keeps its rules, even if its settings file is edited later.
struct RubricChoice {
  /// The rubric in the settings file, if there is one.
  private let inSettings: Rubric?
  /// Whether the command line names that file, as opposed to the folder's stored options.
  private let isRequested: Bool
  private let terminal: Terminal

  init(given: BookOptions, inherited: BookOptions, in context: Context) throws {
    inSettings = try inherited.settings.flatMap {
      try CourseSettings(reading: URL(filePath: $0), in: context.checkout).rubric
    }
    (isRequested, terminal) = (given.settings != nil, context.terminal)
  }

  /// The rubric for a folder with this plan, or for a new folder.
  func rubric(for plan: GradingPlan?) -> Rubric? {
    guard let plan else { return inSettings }
    guard inSettings != nil, inSettings != plan.rubric else { return plan.rubric }
    if isRequested { return inSettings }
    terminal.note("The rubric in the settings has changed. The grades keep the rules in their \(GradingPlan.file).")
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
