extension SubmissionGrade {
  /// The grade as a student may see it. Of a hidden test, only its name, title and verdict remain: its report describes
  /// the scenario, and may contain anything that the submitted code has printed.
  var withoutHiddenDetails: SubmissionGrade {
    var grade = self
    for index in labs.indices {
      grade.labs[index].tests = labs[index].tests.map { $0.withoutHiddenDetails(openHoles: labs[index].openHoles) }
    }
    return grade
  }
}

extension TestGrade {
  fileprivate func withoutHiddenDetails(openHoles: [String]) -> TestGrade {
    guard traits.contains(.hidden), wasRun, !passed else { return self }
    var test = self
    test.headline = "This test is hidden, so only the course staff have its report."
    test.report = nil
    test.failedRuns = []
    test.rule = "Hidden tests"
    test.holes = openHoles.filter(holes.contains)
    return test
  }
}
