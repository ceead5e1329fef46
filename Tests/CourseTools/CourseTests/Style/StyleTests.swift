import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course

/// Rules about the structure of the sources that neither the compiler nor the formatter checks.
@Suite("Style", .deadline)
struct StyleTests {
  private let checkout = Checkout.repository

  @Test("lessons import only their prerequisites and the shared types; the simulator and the tools import no lesson")
  func layers() throws {
    let modules = (Array(Layers.allowedImports.keys) + Layers.withoutLessons).map { ($0, Layout.folder(of: $0)) }
    for (layer, folder) in modules + Lesson.all.map({ ($0.name, $0.emptyServerFolder) }) {
      let files = try checkout.sources(in: folder)
      #expect(!files.isEmpty, "\(layer) has no sources")
      for (path, text) in files {
        let forbidden = text.lines.compactMap(Layers.module).filter { !Layers.allows(layer, toImport: $0) }
        #expect(forbidden == [], "\(path) must not import these; see Notes/development/architecture.md")
      }
    }
  }

  /// Only CI compiles these modules as Embedded Swift. This finds the usual mistakes sooner.
  @Test("the modules that run in a browser use no key paths, casts, existentials or dictionary merging")
  func embeddedSwift() throws {
    let unsupported = [#"\."#, " as? ", " as! ", ": any ", "> any ", "[any ", "(any ", ".merge(", ".merging("]
    let modules =
      ["Vocabulary", "Bytes", "Holes", "Simulator", "Properties", "Checkers", "Playground"]
      + Lesson.all.flatMap { [$0.name] + $0.modules }
    for (path, text) in try modules.flatMap({ try checkout.sources(in: Layout.folder(of: $0)) }) {
      let code = text.lines.filter { !$0.trimmed.hasPrefix("//") }.joined(separator: "\n")
      #expect(unsupported.filter { code.contains($0) } == [], "Embedded Swift cannot compile \(path)")
    }
  }

  @Test("no file has more than 400 lines")
  func fileLength() throws {
    #expect(try checkout.sources(in: "Sources").filter { $0.text.lines.count > 400 }.map(\.path) == [])
  }

  @Test("hole markers are well formed and numbered consecutively", arguments: Lesson.all)
  func holeMarkers(lesson: Lesson) throws {
    let errors = try LabFiles(lesson: lesson, checkout: checkout).markerErrors()
    #expect(errors.map { "\($0.file):\($0.line): \($0.message)" } == [])
  }
}

/// Which modules may import which.
private enum Layers {
  /// The modules that run without a clock or I/O, and everything that each may import.
  static let allowedImports: [String: Set<String>] = Lesson.all.reduce(into: [
    "Vocabulary": ["Synchronization"],
    "Bytes": [],
    "Classroom": ["Vocabulary"],
    "Holes": ["Synchronization"],
    "AuditRules": ["Checkers", "Simulator", "Vocabulary"],
    "Simulator": ["Vocabulary", "Bytes", "Synchronization"],
    "Properties": [],
    "Checkers": ["Linearizability", "Properties", "Simulator", "Vocabulary", "Synchronization"],
  ]) { imports, lesson in
    // A lesson's `stack` is the lesson and its prerequisites, and its `libraries` are the provided modules that it
    // introduces.
    let provided = Set(["Vocabulary", "Bytes"] + lesson.stack.flatMap(\.libraries))
    imports[lesson.name] = provided.union(lesson.prerequisites.map(\.name))
    for name in lesson.libraries { imports[name] = provided }
    for name in lesson.checkers { imports[name] = provided.union(["Checkers", "Simulator", "Linearizability"]) }
  }

  /// The modules that must still work when a student's lesson does not compile.
  static let withoutLessons: Set = ["Linearizability", "Console", "SuiteProtocol", "Course", "lab", "author", "grader"]

  static func allows(_ layer: String, toImport module: String) -> Bool {
    if let allowed = allowedImports[layer] { return allowed.contains(module) }
    return !withoutLessons.contains(layer) || !Lesson.all.contains { $0.name == module }
  }

  static func module(importedBy line: Substring) -> String? {
    // A substring search is much faster than the regular expression, and rules out most lines.
    guard line.contains("import ") else { return nil }
    return line.firstMatch(
      of: /^\s*(?:@\w+(?:\(\w+\))? )*(?:\w+ )?import (?:(?:struct|class|enum|func|protocol|typealias|var|let) )?(\w+)/
    ).map { String($0.1) }
  }
}
