import Course

/// Saves the outcome of a test command in the student's progress file.
struct ProgressRecorder {
  let command: TestCommand
  let context: Context
  /// Whether the course's tests run on the lab's own files. No other outcome is saved.
  let isEnabled: Bool

  private var lesson: Lesson { command.lesson }

  /// Records that the lesson's files, which have this checksum, do not compile.
  func recordBrokenBuild(checksum: UInt32) throws {
    try update { $0.recordBroken(lesson, files: checksum) }
  }

  /// Records the test results for the lesson's files, which have this checksum.
  func record(_ grade: Grade, checksum: UInt32) throws {
    guard !command.isSingleSeed, isAboutThisLesson(grade) else { return }
    let suiteChecksum = try context.checkout.suiteChecksum(of: lesson)
    // Optional exercises are worth no points, and must not be suggested as the next step.
    let graded = grade.results.filter { $0.points > 0 || PointsTable.isSafetyTest($0.test) }
    try update {
      $0.record(
        graded, of: lesson, from: command.source, isFullSuite: command.only == nil, files: checksum,
        suite: suiteChecksum)
    }
  }

  /// Whether the result reflects the work on this lesson. Almost every test fails if an earlier lesson has open holes.
  private func isAboutThisLesson(_ grade: Grade) -> Bool {
    command.source != .allLabs || grade.openHoles.allSatisfy { $0.number.hasPrefix("\(lesson.number).") }
  }

  private func update(_ change: (inout Progress) -> Void) throws {
    if isEnabled { try context.updateProgress(change) }
  }
}
