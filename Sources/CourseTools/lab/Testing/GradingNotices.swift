import Console
import Course

extension Checkout {
  /// The reasons why the grader may build these labs differently than `lab test` has.
  func gradingNotices(for lessons: [Lesson]) throws -> [String] {
    try (lessons.map { try HelperUse(by: $0, in: self).notice } + [compilerNotice()]).compactMap(\.self)
  }

  /// The notice about another Swift version, unless it was already given for this toolchain.
  private func compilerNotice() throws -> String? {
    let file = ".build/lab/checked-toolchain.txt"
    let toolchain = try Toolchain.find()
    let key = "\(toolchain.swift.path) \(toolchain.identity) \(Toolchain.pinnedVersion)"
    guard (try? text(of: file)) != key else { return nil }
    try write(key, to: file)
    return Toolchain.compilerVersion?.mismatchNotice
  }
}
