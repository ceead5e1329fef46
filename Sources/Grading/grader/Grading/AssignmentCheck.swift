import Console
import Course

/// Refuses a class whose submissions do not fit the graded labs, because every mark would be wrong.
struct AssignmentCheck {
  /// The labs in one submission.
  struct Contents {
    let labs: [Int]
    /// Whether `lab submit` packed them. A repository contains all of a student's work, whatever is due.
    let isArchive: Bool
  }

  let labs: [Lesson]
  /// The labs that the settings give the weight 0. They are known to be in the archives.
  var ignoredLabs: [Int] = []
  /// The grades that the folder already has.
  var earlier: [SubmissionGrade] = []

  /// - Parameter contents: reads a submission. It is called only until the class is known to fit.
  func check(_ entries: [SubmissionList.Entry], contents: (SubmissionList.Entry) throws -> Contents) throws {
    // A few late submissions are no evidence about the assignment.
    let classSize = max(entries.count, Set(earlier.map(\.author.student)).count)
    guard Set(entries.map(\.attempt.student)).count > 1, 2 * entries.count > classSize else { return }
    var read: [Contents] = []
    var missing = Set(labs.map(\.number))
    var aheadCount = 0
    for entry in entries {
      let submission = try contents(entry)
      read.append(submission)
      missing.subtract(submission.labs)
      if !laterLabs(in: submission).isEmpty { aheadCount += 1 }
      // Stop if the submissions with later labs cannot become a majority, even with all that are still unread.
      let unreadCount = entries.count - read.count
      if missing.isEmpty, 2 * (aheadCount + unreadCount) <= classSize { return }
    }
    if missing.count < labs.count {
      missing.subtract(earlier.flatMap(\.labs).filter { $0.state != .missing }.map(\.lesson))
    }
    if !missing.isEmpty {
      throw refusal("nobody submitted \(Self.phrase(missing.sorted()))", of: read, remedy: "")
    }
    guard 2 * aheadCount > classSize else { return }
    let later = Set(read.flatMap(laterLabs)).sorted()
    let weights = labs.map { "\"\($0.number)\": 1" } + later.map { "\"\($0)\": 0" }
    throw refusal(
      "most archives were packed for \(Self.phrase(later))", of: read,
      remedy: " If both are right, give the later work the weight 0 in the settings, as in"
        + " \"weights\": { \(weights.joined(separator: ", ")) }.")
  }

  /// The labs in an archive that come after the last graded one.
  private func laterLabs(in submission: Contents) -> [Int] {
    guard submission.isArchive, let last = labs.last else { return [] }
    let later = Lesson.all.drop { $0 != last }.dropFirst().map(\.number)
    return later.filter { submission.labs.contains($0) && !ignoredLabs.contains($0) }
  }

  private func refusal(_ problem: String, of submissions: [Contents], remedy: String) -> CommandError {
    let groups = Dictionary(grouping: submissions, by: \.labs).map { (labs: $0.key, count: $0.value.count) }
      .sorted { ($1.count, "\($0.labs)") < ($0.count, "\($1.labs)") }
    let lines = groups.map { "  \(counted($0.count, "submission")): \(Self.phrase($0.labs))" }
    let heading = "\(problem), but the command grades \(Self.phrase(labs.map(\.number))). The submissions contain:"
    let advice = "Check --labs, and that this is the right download.\(remedy) No marks were written."
    return .usage(([heading] + lines + [advice]).joined(separator: "\n"))
  }

  private static func phrase(_ labs: [Int]) -> String {
    guard !labs.isEmpty else { return "no work on any lab" }
    return "\(labs.count == 1 ? "lab" : "labs") \(listed(labs))"
  }
}

extension AssignmentCheck.Contents {
  /// A repository also has the starter code of labs that are not due, which does not count as submitted.
  init(of submission: Submission, in course: CourseCopy, checkout: Checkout) {
    let packed = submission.origin?.lessons ?? []
    labs = Lesson.all.filter { lesson in
      let files = submission.files(of: lesson)
      guard !packed.contains(lesson.number) else { return !files.isEmpty }
      // The copy has only the labs that grading needs.
      let edited = files.filter { path, text in course.files[path] != nil || text != (try? checkout.text(of: path)) }
      return course.hasWork(in: edited, of: lesson)
    }.map(\.number)
    isArchive = !packed.isEmpty
  }
}
