import Console
import Foundation

/// The private part of the settings file: lab weights, late penalties, and how to read the roster.
///
///     { "weights": { "1": 40, "2": 60 }, "late": { "percentPerDay": 10, "atMost": 50 }, "column": "Raft (98765)" }
struct GradeSettings: Equatable {
  struct LateRule: Equatable {
    /// The share of the result that each day costs, in percent.
    let percentPerDay: Double
    /// The largest total penalty, in percent.
    var maxPercent = 100.0
    /// The time that is subtracted from the lateness before it is rounded up to days.
    var graceMinutes = 0.0
    /// Whether a command without lateness data is refused. The course's rule is required only for a roster's marks.
    var isRequired = true
  }

  /// The weight of each lab by its number. Without weights, every point counts the same.
  var weights: [Int: Double] = [:]
  var late: LateRule?
  /// The heading of the column for the marks.
  var column: String?
  /// The headings of the identity columns. If there are any, no other column identifies students.
  var idColumns: [String] = []
  var nameColumns: [String] = []
  /// The heading of a column. The inner nil means that the roster has none, and the outer nil that it is detected.
  var groupColumn: String??
  var lateColumn: String??
  /// The student or group that a submission belongs to, by the submission's name; nil leaves it out.
  var submissions: [String: String?] = [:]
  /// The assignment whose rows get the marks, if the roster has a row per student and assignment.
  var assignment: String?
  var sheet: String?
  /// The encoding of the roster and `manual.csv`, if they are not Unicode.
  var encoding: String.Encoding?

  var identityHeadings: [String] { idColumns + nameColumns }

  /// The result of a submission, in percent, before the adjustment. The written answers are as late as the code.
  func result(of grade: SubmissionGrade, with manual: ManualPoints = ManualPoints(), daysLate: Int) -> Double {
    let labs = grade.labs.filter(\.counts)
    let weight = labs.reduce(0) { $0 + (weights[$1.lesson] ?? 0) }
    let parts = labs.map { (weights[$0.lesson] ?? 0) * $0.exactPoints / Double(max(1, $0.of)) }
    let earned = weight > 0 ? parts.reduce(0, +) / weight : grade.exactPoints / Double(max(1, grade.of))
    let penalty = late.map { min($0.maxPercent, $0.percentPerDay * Double(daysLate)) } ?? 0
    guard let maxAnswers = manual.maxAnswers else { return earned * (100 - penalty) }
    return (earned * Double(grade.of) + (manual.answers ?? 0)) * (100 - penalty) / (Double(grade.of) + maxAnswers)
  }

  /// The labs that have the weight 0.
  var ignoredLabs: [Int] { weights.filter { $0.value == 0 }.keys.sorted() }

  /// Refuses a positive weight for a lab that is not graded.
  func checkWeights(for labs: [Int]) throws {
    guard let lab = weights.keys.sorted().first(where: { !labs.contains($0) && weights[$0] != 0 }) else { return }
    throw CommandError.usage(
      "the settings give lab \(lab) a weight, but it is not graded here (graded: \(listed(labs)))")
  }

  /// The settings that have an effect without a roster.
  var withoutRoster: GradeSettings { GradeSettings(weights: weights, late: late, encoding: encoding) }

  /// Refuses the other settings.
  func checkWithoutRoster() throws {
    guard self == withoutRoster else {
      throw CommandError.usage("some settings, such as \"column\", describe the roster, but no --roster was given")
    }
  }
}
