import Console
import TestTraits
import Testing

@testable import Course
@testable import lab

@Suite("The report for a lesson that does not compile", .deadline)
struct BrokenBuildTests {
  @Test("errors in the student's files come first, without duplicates")
  func sortsCompilerOutput() {
    let output = """
      [3/6] Compiling LeaderElection Quorum.swift
      /p/Sources/B.swift:1:1: error: other
      1 | other
      /p/Labs/1-LeaderElection/A.swift:2:5: warning: unused
       2 | unused
      /p/Labs/1-LeaderElection/A.swift:3:5: error: mine
       3 | mine
         | `- error: mine

      [4/6] Emitting module LeaderElection
      /p/Labs/1-LeaderElection/A.swift:3:5: error: mine
       3 | mine
         | `- error: mine
      """
    #expect(
      CompilerOutput(output, of: "/p").summary == """
        Labs/1-LeaderElection/A.swift:3:5: error: mine
         3 | mine
           | `- error: mine

        Sources/B.swift:1:1: error: other
        1 | other
        """)
    #expect(
      CompilerOutput(output, of: "/p").files == ["Labs/1-LeaderElection/A.swift", "Sources/B.swift"])
    #expect(CompilerOutput("error: no such module\n", of: "/p").summary == "error: no such module")
  }

  /// Compiler output with one error at each of these locations.
  private func errors(in locations: [String]) -> CompilerOutput {
    CompilerOutput(locations.map { "/p/\($0): error: wrong\n 1 | wrong\n\n" }.joined(), of: "/p")
  }

  @Test("one screenful of errors is shown, and the rest are counted")
  func limitsCompilerOutput() {
    let manyErrors = errors(in: (1...30).map { "Labs/1-LeaderElection/A.swift:\($0):1" })
    #expect(manyErrors.screenful.lines.count <= 45)
    #expect(manyErrors.screenful.hasSuffix("A.swift:13:1: error: wrong\n 1 | wrong\n\n… and 17 more errors"))
    #expect(errors(in: ["Labs/A.swift:1:1"]).screenful == "Labs/A.swift:1:1: error: wrong\n 1 | wrong")
  }

  @Test("only the beginning of a huge compiler output is parsed")
  func hugeCompilerOutput() {
    let hugeOutput = errors(in: (1...40_000).map { "Labs/1-LeaderElection/A.swift:\($0):1" })
    #expect(hugeOutput.summary.hasPrefix("Labs/1-LeaderElection/A.swift:1:1: error: wrong"))
    #expect(hugeOutput.summary.utf8.count < 1 << 20)
  }

  @Test("a missing file is reported, with the command that restores it")
  func reportsMissingFile() {
    let brokenBuild = BrokenBuild(
      output: errors(in: ["Labs/1-LeaderElection/B.swift:1:1"]), lesson: Lesson.all[0], source: .labs,
      missing: ["Labs/1-LeaderElection/Election.swift"])
    #expect(
      brokenBuild.text.lines.last?.hasPrefix(
        "Labs/1-LeaderElection/Election.swift is missing. Run `swift run lab start 1` to restore the original") == true)
  }

  @Test("a clash with one of Foundation's types is explained", arguments: ["Timer", "Progress", "Entry"])
  func explainsClashes(type: String) {
    let error = "/p/Labs/4-Snapshots/A.swift:1:1: error: '\(type)' is ambiguous for type lookup in this context\n"
    let brokenBuild = BrokenBuild(output: CompilerOutput(error, of: "/p"), lesson: Lesson.all[3], source: .labs)
    #expect(brokenBuild.text.contains("Foundation has a `\(type)` too") == (type != "Entry"))
  }

  @Test("the last line names the lesson whose files do not compile")
  func namesBrokenLesson() {
    func lastLine(forErrorsAt locations: [String], _ source: CodeSource = .allLabs) -> String {
      let brokenBuild = BrokenBuild(output: errors(in: locations), lesson: Lesson.all[1], source: source)
      return String(brokenBuild.text.lines.last ?? "")
    }
    let first = "Labs/1-LeaderElection/A.swift:1:1"
    let second = "Labs/2-LogReplication/A.swift:1:1"
    #expect(lastLine(forErrorsAt: [second]) == "Your code for lesson 2 does not compile yet.")
    #expect(
      lastLine(forErrorsAt: [second, first])
        == "Lesson 2 depends on your code for lesson 1, which does not compile. Run `swift run lab test 1` and fix"
        + " that lesson first.")
    #expect(
      lastLine(forErrorsAt: ["Tests/2-LogReplication/A.swift:1:1"]).hasPrefix("The errors are in code that calls yours")
    )
    #expect(lastLine(forErrorsAt: [], .labs) == "The code does not compile yet.")
    #expect(lastLine(forErrorsAt: [first], .reference) == "The reference solution for lesson 2 does not compile.")
  }
}
