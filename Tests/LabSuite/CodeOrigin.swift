import Foundation
import SuiteProtocol
import Synchronization

/// Says whose code `swift test` tests: a student must not take the solution's results for their own.
enum CodeOrigin {
  private static let announced = Mutex<Set<Int>>([])
  private static let root = URL(filePath: #filePath).appending(path: "../../..").standardized

  /// Prints a line before the first test of a lesson. `lab`, which asks for a ledger, has said it already.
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

  /// The lessons that the package is asked to build from `Labs/`. They are read here, because a flag for the compiler
  /// would have this module built anew whenever they change.
  private static var mine: [Int] {
    if let mine = SuiteOptions.current.mine { return mine }
    let package = try? String(contentsOf: root.appending(path: "Package.swift"), encoding: .utf8)
    let list = package?.firstMatch(of: /let mine: Set<Int> = \[(.*)\]/)?.1 ?? ""
    return list.split { !$0.isNumber }.compactMap { Int($0) }
  }
}
