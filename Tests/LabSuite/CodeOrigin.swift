import Foundation
import SuiteProtocol
import Synchronization

/// Reports whose code `swift test` is testing, so that students do not mistake the reference solution's results for
/// their own.
enum CodeOrigin {
  private static let announced = Mutex<Set<Int>>([])
  private static let root = URL(filePath: #filePath).appending(path: "../../..").standardized

  /// Prints a line before a lesson's first test. Prints nothing when the suite is run by `lab`, which reports this
  /// itself.
  static func announce(_ lesson: Int) {
    guard SuiteOptions.current.ledger == nil, announced.withLock({ $0.insert(lesson).inserted }),
      let labs = try? FileManager.default.contentsOfDirectory(atPath: root.appending(path: "Labs").path),
      let lab = labs.first(where: { $0.hasPrefix("\(lesson)-") })
    else { return }
    let solution = "Sources/\(lab)"
    if mine.contains(lesson) || !FileManager.default.fileExists(atPath: root.appending(path: solution).path) {
      print("Lesson \(lesson): testing your files in Labs/\(lab).")
    } else {
      print("Lesson \(lesson): testing the solution in \(solution). `swift run lab test \(lesson)` tests your files.")
    }
  }

  /// The lessons that are built from `Labs/`. The list is read at run time, because a compiler flag would force this
  /// module to be rebuilt whenever the list changes.
  private static var mine: [Int] {
    if let mine = SuiteOptions.current.mine { return mine }
    let package = try? String(contentsOf: root.appending(path: "Package.swift"), encoding: .utf8)
    let list = package?.firstMatch(of: /let mine: Set<Int> = \[(.*)\]/)?.1 ?? ""
    return list.split { !$0.isNumber }.compactMap { Int($0) }
  }
}
