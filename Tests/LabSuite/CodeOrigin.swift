import Foundation
import SuiteProtocol
import Synchronization

/// Whose code the suites are testing. It is reported, so that students do not mistake the reference solution's results
/// for their own.
enum CodeOrigin {
  private static let announcedLessons = Mutex<Set<Int>>([])
  private static let root = URL(filePath: #filePath).appending(path: "../../..").standardized

  /// Whether the code under test is the reference solution, which must pass some checks that earn no points.
  static let isReference =
    SuiteOptions.current.isReference
    ?? (!EventStream.isEnabled && studentLessons.isEmpty && labs.allSatisfy { exists("Sources/\($0)") })

  /// The names of the folders in `Labs/`, such as `1-LeaderElection`.
  private static var labs: [String] {
    let names = try? FileManager.default.contentsOfDirectory(atPath: root.appending(path: "Labs").path)
    return names?.filter { $0.first?.isNumber == true } ?? []
  }

  private static func exists(_ path: String) -> Bool {
    FileManager.default.fileExists(atPath: root.appending(path: path).path)
  }

  /// Formats a source location, with a path that is relative to the package.
  static func fileAndLine(_ file: String, _ line: Int) -> String { "\(file.trimmingPrefix(root.path + "/")):\(line)" }

  /// Prints a line before a lesson's first test. Prints nothing when the suite is run by `lab`, which reports this
  /// itself.
  static func announce(_ lesson: Int) {
    guard !EventStream.isEnabled, announcedLessons.withLock({ $0.insert(lesson).inserted }),
      let lab = labs.first(where: { $0.hasPrefix("\(lesson)-") })
    else { return }
    let solution = "Sources/\(lab)"
    if studentLessons.contains(lesson) || !exists(solution) {
      print("Lesson \(lesson): testing your files in Labs/\(lab).")
    } else {
      print("Lesson \(lesson): testing the solution in \(solution). `swift run lab test \(lesson)` tests your files.")
    }
  }

  /// The option that makes `lab` build the same code as this process; nil if there is none.
  static func sourceOption(of lesson: Int) -> String? {
    // Only a plain `swift test` leaves it to this process to find out whose code it tests.
    guard SuiteOptions.current.isReference == nil else { return SuiteOptions.current.sourceOption }
    // `--mine` also uses the student's code for earlier lessons.
    if studentLessons.contains(lesson) { return studentLessons.contains { $0 < lesson } ? " --mine" : "" }
    return labs.contains { $0.hasPrefix("\(lesson)-") && exists("Sources/\($0)") } ? " --reference" : ""
  }

  /// The lessons that are built from the student's files in `Labs/`. The list is read at run time, because a compiler
  /// flag would force this module to be rebuilt whenever the list changes.
  private static let studentLessons: [Int] = {
    if let studentLessons = SuiteOptions.current.mine { return studentLessons }
    // Otherwise read them from the manifest: `mine` lists the lessons that the student has chosen to build from
    // `Labs/`, and `editing` is the one that `lab edit` has selected.
    let package = try? String(contentsOf: root.appending(path: "Package.swift"), encoding: .utf8)
    let listedLessons = package?.firstMatch(of: /let mine: Set<Int> = \[(.*)\]/)?.1 ?? ""
    let isEditing = ProcessInfo.processInfo.environment["RAFTLABS_SUITES"] == nil
    let editedLesson = isEditing ? package?.firstMatch(of: /let editing: .* = \(lesson: (\d+)/)?.1 : nil
    return "\(listedLessons) \(editedLesson ?? "")".split { !$0.isNumber }.compactMap { Int($0) }
  }()
}
