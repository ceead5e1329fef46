import Console
import Foundation
import Testing

@testable import Course

/// Rules about the structure of the sources that neither the compiler nor the formatter checks.
@Suite("Style")
struct StyleTests {
  private let tree = SourceTree.own

  private func expectNone(_ faults: [SourceTree.Fault]) {
    guard !faults.isEmpty else { return }
    Issue.record("\(faults.map(\.description).joined(separator: "\n"))")
  }

  private func sources() throws -> [SourceTree.File] {
    let files = try tree.files(below: "Sources")
    try #require(!files.isEmpty, "there are no sources in \(tree.root.path)")
    return files
  }

  /// One fault for each line of the files that does not please.
  private func faults(
    in files: [SourceTree.File], _ complaint: (Substring, SourceTree.File) -> String?
  ) -> [SourceTree.Fault] {
    files.flatMap { file in
      file.lines.enumerated().compactMap { number, line in
        complaint(line, file).map { SourceTree.Fault(file: file.path, line: number + 1, message: $0) }
      }
    }
  }

  @Test("lessons import only earlier lessons and the vocabulary; the simulator and the tools import no lesson")
  func layers() throws {
    let files = try sources()
    #expect(Set(files.map(\.layer)).isSuperset(of: Layers.closed.keys + Array(Layers.withoutLessons)))
    expectNone(
      faults(in: files) { line, file in
        guard let module = Layers.module(importedBy: line), !Layers.allows(file.layer, toImport: module) else {
          return nil
        }
        return "\(file.layer) must not import \(module); see Notes/architecture.md"
      })
  }

  @Test("no file has more than 400 lines")
  func fileLength() throws {
    let long = try sources().filter { $0.lines.count > 400 }
    expectNone(
      long.map { SourceTree.Fault(file: $0.path, line: 401, message: "\($0.lines.count) lines; 400 are accepted") })
  }

  @Test("every suite of a lesson is one of its chapters", arguments: Lesson.all)
  func chapters(lesson: Lesson) throws {
    let files = try tree.files(below: lesson.testFolder)
    let suites = files.flatMap { $0.text.matches(of: /@Suite\(.*\)\s+struct (\w+)/).map { String($0.1) } }
    #expect(Set(suites) == Set(lesson.chapters))
  }

  @Test("marks are well formed, and numbered without gaps", arguments: Lesson.all)
  func marks(lesson: Lesson) throws {
    let files = try sources().filter { $0.path.hasPrefix(lesson.sourceFolder + "/") }
    let faults = Cutter(lesson: lesson.number).faults(in: files.map { ($0.path, $0.text) })
    expectNone(faults.map { SourceTree.Fault(file: $0.file, line: $0.line, message: $0.message) })
  }
}

/// Which modules may import which.
private enum Layers {
  /// The modules that run without a clock or I/O, and everything that each may import.
  static let closed: [String: Set<String>] = Lesson.all.reduce(into: [
    "Vocabulary": ["Synchronization"],
    "Bytes": [],
    "Holes": ["Synchronization"],
    "EmptyServers": ["KeyValue", "Vocabulary", "Bytes"],
    "Simulator": ["Vocabulary", "Synchronization"],
    "Checkers": ["Linearizability", "Simulator", "Vocabulary", "Synchronization"],
  ]) { imports, lesson in
    imports[lesson.name] = Set(Lesson.all.prefix(lesson.number - 1).map(\.name) + ["Vocabulary", "Bytes"])
  }

  /// The modules that must still work when a student's lesson does not compile.
  static let withoutLessons: Set = ["Linearizability", "Console", "Course", "lab", "author", "grader"]

  static func allows(_ layer: String, toImport module: String) -> Bool {
    if let allowed = closed[layer] { return allowed.contains(module) }
    return !withoutLessons.contains(layer) || !Lesson.all.contains { $0.name == module }
  }

  static func module(importedBy line: Substring) -> String? {
    // Few lines hold the word, and to look for it takes less time.
    guard line.contains("import ") else { return nil }
    return line.firstMatch(
      of: /^\s*(?:@\w+(?:\(\w+\))? )*(?:\w+ )?import (?:(?:struct|class|enum|func|protocol|typealias|var|let) )?(\w+)/
    ).map { String($0.1) }
  }
}
