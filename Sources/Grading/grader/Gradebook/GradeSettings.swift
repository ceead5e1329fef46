import Console
import Course
import Foundation

/// The private part of the settings file: lab weights, late penalties, and how to read the roster.
///
///     { "weights": { "1": 40, "2": 60 }, "late": { "percentPerDay": 10, "atMost": 50 }, "column": "Raft (98765)" }
struct GradeSettings: Equatable {
  struct LateRule: Equatable {
    /// The share of the result that each day costs, in percent.
    let percentPerDay: Double
    /// The largest total penalty, in percent.
    var atMost = 100.0
    /// The time that is subtracted from the lateness before it is rounded up to days.
    var graceMinutes = 0.0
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
  var encoding: String?

  var identityHeadings: [String] { idColumns + nameColumns }

  /// The result of a submission, in percent.
  func result(of grade: SubmissionGrade, daysLate: Int) -> Double {
    let labs = grade.labs.filter(\.counts)
    let weight = labs.reduce(0) { $0 + (weights[$1.lesson] ?? 0) }
    let parts = labs.map { (weights[$0.lesson] ?? 0) * $0.exactPoints / Double(max(1, $0.of)) }
    let earned = weight > 0 ? parts.reduce(0, +) / weight : grade.exactPoints / Double(max(1, grade.of))
    return earned * (100 - (late.map { min($0.atMost, $0.percentPerDay * Double(daysLate)) } ?? 0))
  }

  /// Refuses a weight for a lab that is not graded.
  func checkWeights(for labs: [Int]) throws {
    guard let lab = weights.keys.sorted().first(where: { !labs.contains($0) }) else { return }
    throw CommandError.usage(
      "the settings give lab \(lab) a weight, but it is not graded here (graded: \(listed(labs)))")
  }

  /// Refuses settings that have no effect without a roster.
  func checkWithoutRoster() throws {
    var rules = GradeSettings()
    (rules.weights, rules.late) = (weights, late)
    guard self == rules else {
      throw CommandError.usage(
        "some settings, such as \"column\", describe the roster, but no --roster was given")
    }
  }
}

extension GradeSettings {
  init(reading file: URL) throws {
    guard let data = try? Data(contentsOf: file) else {
      throw CommandError.usage("cannot read the settings file \(file.path)")
    }
    try self.init(Array(data), named: file.lastPathComponent)
  }

  /// Reads the settings. Unknown keys are refused, because a misspelled one would change marks silently.
  init(_ bytes: [UInt8], named name: String) throws {
    do throws(Unreadable) {
      let settings = try SettingsValue(parsing: try DecodedText(bytes).text)
      try settings.accept(CourseSettings.keys)
      try read(settings.withoutNulls)
    } catch {
      throw CommandError.usage("\(name): \(error.reason)")
    }
  }

  /// Refuses to replace a grade folder's settings file with one that omits some of its settings, such as the late rule.
  static func checkReplacement(of stored: String, by new: String) throws {
    // The new file's own errors are reported when it is read.
    guard let before = document(at: stored), let after = document(at: new) else { return }
    let lost = try before.withoutNulls.fields().filter { !CourseSettings.publicKeys.contains($0.key) }
      .flatMap { $0.value.paths(missingFrom: after[$0.key]) }
    guard !lost.isEmpty else { return }
    throw CommandError.usage(
      "the grades use \(lost.joined(separator: ", ")) from \(stored), which \(new) omits. Edit the first file instead,"
        + " or copy these settings to the second. To turn off a top-level setting, set it to null")
  }

  private static func document(at path: String) -> SettingsValue? {
    try? SettingsValue(parsing: DecodedText(Array(Data(contentsOf: URL(filePath: path)))).text)
  }

  private mutating func read(_ settings: SettingsValue) throws(Unreadable) {
    for (lab, weight) in try settings["weights"]?.fields() ?? [] {
      guard let number = Int(lab) else {
        throw Unreadable("the keys of \"weights\" must be lab numbers, as in { \"1\": 40 }")
      }
      guard weights[number] == nil else { throw Unreadable("lab \(number) has two weights") }
      weights[number] = try weight.number()
    }
    guard weights.isEmpty || weights.values.contains(where: { $0 > 0 }) else { throw Unreadable("all weights are 0") }
    if let rule = settings["late"] { try readLateRule(rule) }
    column = try settings["column"]?.text()
    if let columns = settings["columns"] { try readColumns(columns) }
    for (name, owner) in try settings["submissions"]?.fields() ?? [] {
      submissions[name] = try .some(owner.textOrNull())
    }
    assignment = try settings["assignment"]?.text()
    sheet = try settings["sheet"]?.text()
    encoding = try settings["encoding"]?.text().lowercased()
    let encodings = DecodedText.legacyEncodings.map(\.key)
    guard encoding.map(encodings.contains) != false else {
      throw Unreadable(
        "Unicode is detected automatically; \"encoding\" must be one of \(encodings.joined(separator: ", "))")
    }
  }

  private mutating func readLateRule(_ rule: SettingsValue) throws(Unreadable) {
    try rule.accept(["percentPerDay", "atMost", "graceMinutes"])
    guard let rate = try rule["percentPerDay"]?.number() else { throw Unreadable("\"late\" needs \"percentPerDay\"") }
    let limit = min(100, try rule["atMost"]?.number() ?? 100)
    let grace = try rule["graceMinutes"]?.number() ?? 0
    if rate > 0, limit > 0 { late = LateRule(percentPerDay: rate, atMost: limit, graceMinutes: grace) }
  }

  private mutating func readColumns(_ columns: SettingsValue) throws(Unreadable) {
    try columns.accept(["id", "name", "group", "late"])
    idColumns = try columns["id"]?.texts() ?? []
    nameColumns = try columns["name"]?.texts() ?? []
    if let group = columns["group"] { groupColumn = .some(try group.textOrNull()) }
    if let late = columns["late"] { lateColumn = .some(try late.textOrNull()) }
  }
}
