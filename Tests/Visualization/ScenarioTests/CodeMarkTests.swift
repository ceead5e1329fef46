import Console
import Course
import CourseTestSupport
import Foundation
import TestTraits
import Testing

/// Compiles small functions that report their own paths, and compares those with the marks of the code pane.
@Suite("The marks on executed code", .deadline)
struct CodeMarkTests {
  private static let fixtures = "Tests/Visualization/ScenarioTests/Fixtures"

  /// A student's lessons are not optimized, and the reference solutions are.
  @Test("no mark is false, and only what the counters cannot tell is unknown", arguments: ["-Onone", "-O"])
  func constructs(optimization: String) throws {
    var (falseMarks, needlesslyUnknown, marked) = (Set<String>(), Set<String>(), Set<String>())
    let code = try run(optimization)
    for event in code.events {
      let executedCalls = Set(event.command.split(separator: " "))
      for path in event.paths {
        let function = code.functions[path.function]
        for (position, offset) in calls(in: function) where function.path == "constructs.swift" {
          if path.unknown.contains(where: { $0.contains(offset) }) {
            if function.name.hasPrefix("exact") { needlesslyUnknown.insert(position) }
            continue
          }
          marked.insert(position)
          let isSkipped = path.skipped.contains { $0.contains(offset) }
          if isSkipped == executedCalls.contains(position[...]) { falseMarks.insert(position) }
        }
      }
    }
    #expect(falseMarks.sorted() == [], "lines and columns in constructs.swift.txt")
    #expect(needlesslyUnknown.sorted() == [])
    #expect(code.events.count == 60 && marked.count > 100)
  }

  /// Returns the line and column of each reporting call, and its offset in the function.
  private func calls(in function: PageCode.Function) -> [(position: String, offset: Int)] {
    function.text.matches(of: /\b(p|b|o|xs|t)\(\)/.wordBoundaryKind(.simple)).map { match in
      let before = function.text[..<match.1.endIndex]
      let lines = before.split(separator: "\n", omittingEmptySubsequences: false)
      return ("\(function.line + lines.count - 1):\(lines[lines.count - 1].count + 1)", before.count)
    }
  }

  private func run(_ optimization: String) throws -> PageCode {
    try withCheckout(of: []) { folder in
      let toolchain = try Toolchain.find()
      let files = try ["constructs.swift", "probes.swift"].map { name in
        try folder.write(Checkout.repository.text(of: "\(Self.fixtures)/\(name).txt"), to: name)
        return folder.url(name).path
      }
      let (program, profile) = (folder.url("program"), folder.url("map.profraw"))
      let hook = Checkout.repository.url("Tests/CoverageHook/CoverageHook.swift").path
      let flags = [optimization, "-assert-config", "Debug", "-profile-generate", "-profile-coverage-mapping"]
      _ = try #require(
        try ChildProcess.output(of: toolchain.program("swiftc"), flags + files + [hook, "-o", program.path]))
      let output = try #require(try ChildProcess.output(of: program, [profile.path]))
      let recording = CounterRecording("{\"is\":\"run\"}\n" + output)
      let instrumented = try InstrumentedProgram(program, profile: profile, toolchain: toolchain)
      let code = try CoverageEvaluation(of: instrumented, in: folder) { _ in .lesson }.executedCode(in: recording)
      return try PageCode(#require(CodeListing(code, of: recording.text, in: TokenizedFiles(in: folder))))
    }
  }
}
