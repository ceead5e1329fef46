import Console

/// Wording that all reports share.
extension LabGrade {
  /// The lab's name in reports: `lab 2`, or `lab 2, own stack`.
  var name: String { LabColumn(of: self).name }

  /// The suffix for points that are not part of the total.
  var uncountedSuffix: String { counts ? "" : " (not in the total)" }

  /// The lab's grading status. Scripts read these values from `grades.csv` and `junit.xml`, so they must not change.
  var outcome: String {
    switch state {
    case .graded: "graded"
    case .missing: "no files of this lab"
    case .notCompiled: "does not compile"
    case .stopped(let reason): "not graded to its end: \(reason)"
    case .withheld(let reason): "not graded: \(reason)"
    }
  }

  /// What limits the mark, apart from the failed tests themselves.
  var markNotices: [String] {
    if let storedTotals { return storedTotals.markNotices }
    let holes = "\(counted(openHoles.count, "hole is", "holes are")) not filled: \(listed(openHoles))."
    return [
      openHoles.isEmpty ? nil : holes, mark?.capNotice,
      ownLabsPhrase.map { "It does not compile on the reference solutions, so it was \($0)." },
      publicMark.flatMap { $0 == points ? nil : "Without the hidden tests, the mark would be \($0)." },
    ].compactMap(\.self)
  }

  /// Names the student's earlier labs, if the lab had to be built on them.
  var ownLabsPhrase: String? {
    guard !ownLabs.isEmpty else { return nil }
    return "built on the submission's own \(ownLabs.count == 1 ? "lab" : "labs") \(listed(ownLabs))"
  }

  /// Whether any of its tests was run.
  var wasRun: Bool { tests.contains(where: \.wasRun) }

  /// The tests to list in reports. If none was run, a single entry replaces them.
  var listedTests: [TestGrade] {
    if wasRun { return activeTests }
    return [TestGrade(test: name, title: outcome, section: title, passed: false, of: of, seeds: 0, seconds: seconds)]
  }

  /// The compiler's output, if the files do not compile.
  var compilerOutput: String? {
    if case .notCompiled(let output) = state { output } else { nil }
  }
}

extension SubmissionGrade {
  /// The labs that were not fully graded, with the reasons, or `graded` if there are none.
  var outcome: String {
    let exceptions = labs.filter { $0.state != .graded }.map { "\($0.name): \($0.outcome)" }
    return exceptions.isEmpty ? "graded" : exceptions.joined(separator: "; ")
  }

  /// The remarks about the submission, and those about its labs.
  var allRemarks: [String] {
    remarks + labs.flatMap { lab in lab.remarks.map { "\(lab.name): \($0)" } }
  }

  /// The items that the instructor should review: the remarks, and the labs whose grading was stopped.
  var reviewItems: [String] {
    let stopped = labs.filter { if case .stopped = $0.state { true } else { false } }
    // Resubmitting is ordinary, and the summary states once if a whole folder comes from older tests.
    let remarks = allRemarks.filter {
      !$0.hasPrefix(SubmissionList.skippedAttempt) && !$0.hasSuffix(LabGrade.olderTests)
    }
    return reviewWarnings + remarks + stopped.map { "\($0.name): \($0.outcome)" }
  }

  var seconds: Double { labs.reduce(0) { $0 + $1.seconds } }
}

extension TestGrade {
  /// The suite that the test belongs to.
  var suite: String { String(test.prefix { $0 != "/" }) }

  /// The test's own name within its suite.
  var shortName: String { test == suite ? test : String(test.dropFirst(suite.count + 1)) }

  /// Whether the test was run. A test that was not run earns no points and has no report.
  var wasRun: Bool { passed || seeds > 0 || headline != nil || report != nil }

  /// The number of seeds, as text; nil if the test runs no simulation.
  var seedCount: String? { seeds > 0 ? counted(seeds, "seed") : nil }

  var verdict: String {
    if passed { return "ok" }
    return wasRun ? "FAIL" : "not run"
  }

  /// Lists the first few runs that failed.
  var failedRunsList: String? {
    let runs = failedRuns.filter(\.isSimulated)
    guard !runs.isEmpty else { return nil }
    let shown = runs.prefix(8).map { "\(counted($0.servers, "server")) with seed \($0.seed)" }
    let more = runs.count - shown.count
    return "Failed on: " + shown.joined(separator: ", ") + (more > 0 ? ", and \(more) more" : "") + "."
  }

  /// The command that replays the first failed run, unless the report already contains it.
  var additionalReplayCommand: String? {
    replay.flatMap { report?.contains($0) == true ? nil : $0 }
  }

  /// The complete failure report as plain text, without duplicate paragraphs.
  var fullReport: String {
    let opening = headline.flatMap { report?.contains($0) == true ? nil : $0 }
    let replay = additionalReplayCommand.map { "To replay this failure:\n  \($0)" }
    return [opening, report, failedRunsList, replay].compactMap(\.self).joined(separator: "\n\n")
  }
}
