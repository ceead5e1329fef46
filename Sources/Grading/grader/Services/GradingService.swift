/// A service that grades submissions.
enum GradingService: String, CaseIterable {
  case gradescope, github, gitlab

  struct File {
    let path: String
    let text: String
    var isExecutable = false
  }

  /// The name of the course archive, for a service that has no checkout.
  static let course = "course.tar"

  func files(seedBase: UInt64) -> [File] {
    switch self {
    case .gradescope:
      [
        File(path: "setup.sh", text: Gradescope.setup, isExecutable: true),
        File(path: "run_autograder", text: Gradescope.autograder(seedBase: seedBase), isExecutable: true),
      ]
    case .github: [File(path: ".github/workflows/grade.yml", text: GradingWorkflow.github(seedBase: seedBase))]
    case .gitlab: [File(path: ".gitlab-ci.yml", text: GradingWorkflow.gitlab(seedBase: seedBase))]
    }
  }

  /// The remaining manual steps.
  var advice: String {
    switch self {
    case .gradescope:
      """
      Set `labs` at the top of run_autograder and, if the assignment also has manually graded questions, set `points`
      to the autograder's share. Then zip the files, and upload the archive as your assignment's autograder:
        zip -j autograder.zip setup.sh run_autograder \(Self.course)
      In the assignment's settings, give the container at least 3 GB of memory and 2 CPUs, and set the autograder
      timeout to 40 minutes. The tests alone may use 2 GB. Marks are scaled to the assignment's points.
      Students see no mark until the due date, unless you change `visibility` in run_autograder.
      \(Self.course) contains your last commit, with the current rubric and hidden tests, but no other edits.
      """
    case .github, .gitlab:
      """
      Set LABS and POINTS in this file. Then add it to a private repository that contains the course, with the
      submissions in submissions/. Commit your settings and any hidden tests too, and start the run from the service's
      website. Four parallel jobs grade the class, and a fifth merges their results, even if some fail.
      """
    }
  }
}
