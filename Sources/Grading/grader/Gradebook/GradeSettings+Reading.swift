import Console
import Course
import Foundation

extension GradeSettings {
  /// Reads the course's settings, with the changes in the assignment's file. The course's serve all assignments, so
  /// those that do not apply to this one are dropped. In the assignment's own file, they are errors.
  init(_ options: GradebookOptions, labs: [Int]) throws {
    let file = URL(filePath: options.settings ?? CourseSettings.file)
    let text = options.settings == nil ? "{}" : try CourseSettings.text(of: file)
    try self.init(text, named: file.lastPathComponent, over: options.courseSettings)
    let overrides = try SettingsValue(parsing: text)
    let overriddenLabs = try overrides.withoutNulls["weights"]?.fields().compactMap { Int($0.key) } ?? []
    weights = weights.filter { (labs + overriddenLabs).contains($0.key) }
    if options.roster == nil, Self.rosterKeys.allSatisfy({ overrides[$0] == nil }) { self = withoutRoster }
    late?.isRequired = options.roster != nil || overrides["late"] != nil
    try checkWeights(for: labs)
  }

  private static let rosterKeys = ["column", "columns", "submissions", "assignment", "sheet"]

  /// The text of the course's settings file; nil if it has no gradebook settings.
  static func text(in course: Checkout) throws -> String? {
    guard course.exists(CourseSettings.file) else { return nil }
    let text = try CourseSettings.text(of: course.url(CourseSettings.file))
    return try GradeSettings(text, named: CourseSettings.file) == GradeSettings() ? nil : text
  }

  /// Reads the settings. Unknown keys are refused, because a misspelled one would change marks silently.
  init(_ text: String, named name: String, over base: String? = nil) throws {
    do throws(Unreadable) {
      let settings = try SettingsValue(parsing: base ?? "{}").applying(SettingsValue(parsing: text))
      try settings.requireKnownKeys(CourseSettings.keys)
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
    try? SettingsValue(parsing: String(reading: URL(filePath: path)))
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
    guard let name = try settings["encoding"]?.text().lowercased() else { return }
    encoding = Self.encodings[name]
    guard encoding != nil else {
      let names = Self.encodings.keys.sorted().joined(separator: ", ")
      throw Unreadable("Unicode needs no setting; \"encoding\" must be one of \(names)")
    }
  }

  /// The legacy encodings by name. Foundation has no constants for some of them.
  private static let encodings: [String: String.Encoding] = [
    "windows-1250": .windowsCP1250, "windows-1251": .windowsCP1251, "windows-1252": .windowsCP1252,
    "windows-1253": .windowsCP1253, "windows-1254": .windowsCP1254, "iso-8859-2": .isoLatin2, "macintosh": .macOSRoman,
    "shift_jis": .shiftJIS, "ibm850": .init(rawValue: 0x8000_0410), "euc-kr": .init(rawValue: 0x8000_0422),
    "gb18030": .init(rawValue: 0x8000_0632), "big5": .init(rawValue: 0x8000_0A03),
  ]

  private mutating func readLateRule(_ rule: SettingsValue) throws(Unreadable) {
    try rule.requireKnownKeys(["percentPerDay", "atMost", "graceMinutes"])
    guard let rate = try rule["percentPerDay"]?.number() else { throw Unreadable("\"late\" needs \"percentPerDay\"") }
    let limit = min(100, try rule["atMost"]?.number() ?? 100)
    let grace = try rule["graceMinutes"]?.number() ?? 0
    if rate > 0, limit > 0 { late = LateRule(percentPerDay: rate, maxPercent: limit, graceMinutes: grace) }
  }

  private mutating func readColumns(_ columns: SettingsValue) throws(Unreadable) {
    try columns.requireKnownKeys(["id", "name", "group", "late"])
    idColumns = try columns["id"]?.texts() ?? []
    nameColumns = try columns["name"]?.texts() ?? []
    if let group = columns["group"] { groupColumn = .some(try group.textOrNull()) }
    if let late = columns["late"] { lateColumn = .some(try late.textOrNull()) }
  }
}
