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

  /// The rubric for a folder that has grades. Whatever the file omits stays as it is in the plan.
  func rubric(for plan: GradingPlan) throws -> Rubric? {
    let requested = try rubric(for: plan.lessons, over: CourseSettings(rubric: plan.rubric))
    if isRequested, !plan.agrees(with: requested) { return requested }
    // An error in the course's settings must not block a folder that no longer depends on them.
    if !plan.agrees(with: (try? rubric(for: plan.lessons)) ?? requested) {
      let remedy =
        plan.rubric == nil ? "grade into a new folder" : "use `lab grade merge` with --settings and a new --output"
      context.terminal.printStatus(
        "The grades keep the rules in their \(GradingPlan.file), although the settings now have another rubric. To apply"
          + " it, \(remedy).")
    }
    return plan.rubric
  }

  /// The rubric for a new folder. A class that was handed no rubric gets one only if the file asks for it.
  ///
  /// - Parameter origins: those of all submissions, even in a shard. They are read only if necessary.
  func rubric(for lessons: [Lesson], origins: () -> [SubmissionOrigin?]) throws -> Rubric? {
    guard let recommended = try rubric(for: lessons) else { return nil }
    guard try rubric(for: lessons, over: CourseSettings()) == nil else { return recommended }
    let all = origins()
    let count = all.count { $0?.lacksRubric == true }
    guard count > 0 else { return recommended }
    let isMajority = 2 * count > all.count
    let decision =
      isMajority
      ? "The class is graded without one; to change that, use `--settings \(CourseSettings.file)` and a new --output."
      : "The class is graded with the course's; to change that, set \"rubric\": null and use a new --output."
    context.terminal.printStatus(
      "Submissions from a repository without a rubric: \(count) of \(all.count).\n\(decision)")
    return isMajority ? nil : recommended
  }

  private func rubric(for lessons: [Lesson], over stored: CourseSettings? = nil) throws -> Rubric? {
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
