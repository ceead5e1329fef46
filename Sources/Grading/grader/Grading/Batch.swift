import Console
import Course
import Foundation
import Synchronization

/// Grades a list of submissions in parallel, and writes each grade as soon as it is complete.
final class Batch: Sendable {
  private struct State {
    var next = 0
    var grades: [Int: SubmissionGrade] = [:]
    var newGradeCount = 0
    /// The names of submissions that could not be graded.
    var skipped: [String] = []
    var hasFailed = false
    var startTime = ContinuousClock.now
    var lastGradeTime = ContinuousClock.now
  }

  let entries: [SubmissionList.Entry]
  private let options: GradeOptions
  private let course: Checkout
  private let reports: GradeReports
  private let terminal: Terminal
  private let state = Mutex(State())

  init(entries: [SubmissionList.Entry], options: GradeOptions, reports: GradeReports, context: Context) {
    self.entries = entries
    self.options = options
    self.reports = reports
    course = context.checkout
    terminal = context.terminal
  }

  /// The abridged grades so far, in the order of the submissions.
  var grades: [SubmissionGrade] {
    state.withLock { state in entries.indices.compactMap { state.grades[$0] } }
  }

  /// Grades the submissions that have no grade yet. If the grader itself fails, each job finishes its current
  /// submission, and no new one starts.
  ///
  /// - Throws: the grader's error, or `Interrupted`.
  func grade(with submissionGrader: SubmissionGrader, jobs: Int) throws {
    state.withLock { $0.startTime = .now }
    defer { terminal.endProgress() }
    let earlier = Dictionary(reports.readAbridgedGrades().map { ($0.submission, $0) }) { _, last in last }
    // A file or pipe gets only the line for each finished submission.
    var progress = BuildProgress(on: terminal.showsProgress ? terminal : .silent) { self.remainingWork }
    try Parallel.forEach(Array(1...jobs)) { _ in
      do {
        while let (number, entry) = self.takeNext() {
          do {
            try Platform.withAutoreleasePool { try self.grade(entry, number, submissionGrader, earlier) }
          } catch let interrupt as Interrupted {
            throw interrupt
          } catch is Workspace.Modified {
            throw CommandError.failed(
              "the grader's own files changed while \(entry.name.printable) was graded; check the submissions that were"
                + " in progress, and rerun the command without the one that is responsible")
          } catch {
            // One submission must not block the class. The error is attributed to the grader only if several
            // submissions fail.
            guard self.state.withLock({ $0.skipped.count }) < Self.maxSkipped else { throw error }
            self.skip(entry.name, because: error)
          }
        }
      } catch {
        self.state.withLock { $0.hasFailed = true }
        throw error
      }
    } whileWaiting: {
      progress.update()
    }
  }

  /// The number of remaining submissions, with an estimate of their time once one has been graded.
  private var remainingWork: String {
    state.withLock { state in
      let remaining = entries.count - state.grades.count - state.skipped.count
      guard state.newGradeCount > 0 else { return "\(remaining) remaining" }
      let secondsPerGrade = (state.lastGradeTime - state.startTime) / .seconds(1) / Double(state.newGradeCount)
      return "\(remaining) remaining, about \((secondsPerGrade * Double(remaining)).durationText)"
    }
  }

  private static let maxSkipped = 3

  /// Discards the grades that have changed since they were written. Without Landlock, submitted code can alter them.
  func discardAlteredGrades() throws {
    for grade in grades where try reports.discardIfAltered(grade) {
      skip(grade.submission, because: CommandError.failed("its grade was altered during grading, and was discarded"))
    }
  }

  /// Throws an error that lists the submissions that could not be graded, if there are any.
  func requireAllGraded() throws {
    let skipped = state.withLock(\.skipped)
    guard skipped.isEmpty else {
      throw CommandError.failed("could not grade \(shortList(skipped)) (see above); rerun the command to retry")
    }
  }

  private func skip(_ name: String, because error: any Error) {
    state.withLock { $0.skipped.append(name) }
    terminal.endProgress()
    terminal.printStatus("\(name.printable): \((error as? CommandError)?.message ?? error.localizedDescription)")
  }

  private func grade(
    _ entry: SubmissionList.Entry, _ number: Int, _ submissionGrader: SubmissionGrader,
    _ earlier: [String: SubmissionGrade]
  ) throws {
    let submission = try Submission(at: entry.url, and: entry.otherFiles, of: course, limits: options.archiveLimits)
    let digest = try submissionGrader.plan.digest(of: submission)
    let remarks = entry.remarks + submission.remarks
    var entry = entry
    entry.name = options.gradebook.rule.name(for: entry.name, digest, entry.attempt, beside: earlier)
    // Downloading the same work again does not make it later than a correction that arrived in the meantime.
    if let previous = earlier[entry.name], previous.digest == digest {
      entry.attempt.received = previous.author.received
    }
    if var stored = earlier[entry.name], stored.digest == digest, stored.remarks == remarks, !stored.needsRetry {
      stored.attempt = entry.attempt
      stored.visibility = options.visibility
      stored.assignmentPoints = options.gradebook.points
      // The student may have tested the same files again, and so have seen another mark.
      stored.record(submission.origin, by: submissionGrader.plan)
      guard stored != earlier[entry.name] else { return record(stored, number, isNew: false) }
      var grade = try reports.unabridged(stored)
      grade.record(submission.origin, by: submissionGrader.plan)
      try reports.write(grade)
      return record(grade.abridged, number, isNew: false)
    }
    // With several submissions, progress is reported as one line per submission.
    var grade = try submissionGrader.grade(submission, at: entry, on: entries.count == 1 ? terminal : .silent)
    grade.visibility = options.visibility
    grade.assignmentPoints = options.gradebook.points
    try reports.write(grade)
    record(grade.abridged, number, isNew: true)
    if let previous = earlier[entry.name], previous.digest != digest {
      terminal.endProgress()
      terminal.printStatus("  This replaces an earlier submission with the same name (\(previous.total)).")
    }
  }

  private func takeNext() -> (Int, SubmissionList.Entry)? {
    state.withLock { state in
      guard state.next < entries.count, !state.hasFailed, !Interrupts.arePending else { return nil }
      defer { state.next += 1 }
      return (state.next, entries[state.next])
    }
  }

  /// Prints a submission's result.
  private func record(_ grade: SubmissionGrade, _ number: Int, isNew: Bool) {
    let done = state.withLock { state in
      state.grades[number] = grade
      state.newGradeCount += isNew ? 1 : 0
      state.lastGradeTime = .now
      return state.grades.count
    }
    terminal.endProgress()
    let line = GradeSummary(terminal: terminal).line(grade, number: done, of: entries.count)
    terminal.printStatus(isNew ? line : "\(line) (already graded)")
  }
}

extension Double {
  /// Formats a number of seconds, as in `40 s` or `3 min`.
  fileprivate var durationText: String { self < 90 ? "\(Int(rounded())) s" : "\(Int((self / 60).rounded())) min" }
}
