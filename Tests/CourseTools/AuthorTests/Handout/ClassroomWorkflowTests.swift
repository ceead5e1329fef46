import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import author

/// A student repository has a GitHub Actions workflow for GitHub Classroom. This suite runs its script with a shell
/// function in place of `swift`.
@Suite("The students' workflow", .deadline, .requires("git"))
struct ClassroomWorkflowTests {
  @Test(
    "it tests the labs whose code was pushed, or all started labs if there is no earlier commit",
    arguments: [("HEAD~1", []), ("HEAD~2", ["2"]), ("", ["1", "2"]), (String(repeating: "0", count: 40), ["1", "2"])])
  func testsChangedLabs(previousCommit: String, testedLabs: [String]) throws {
    let scriptLines = ClassroomWorkflow.text.components(separatedBy: "run: |\n")[1].lines
    try withCheckout(of: ["calls"]) { folder in
      for lesson in Lesson.all.prefix(3) {
        try folder.write("| \(lesson.number).1 |\n", to: lesson.handout)
        try folder.write(lesson.number == 3 ? #"hole("3.1")"# : "solved", to: "\(lesson.labFolder)/A.swift")
      }
      // Labs 1 and 2 are started. The second commit changes lab 2's code, and the third only lab 1's answers.
      let script = """
        cd '\(folder.root.path)'
        export HOME=$PWD GIT_CONFIG_GLOBAL=$PWD/config
        export BEFORE='\(previousCommit)' GITHUB_WORKSPACE=$PWD GITHUB_STEP_SUMMARY=summary
        commit() { git add Labs && git -c user.name=a -c user.email=a@localhost commit -qm a; }
        git init -q && commit
        echo more >>\(Lesson.all[1].labFolder)/A.swift && commit
        echo because >\(Lesson.all[0].answers) && commit
        swift() { echo "$*" >>calls; }
        \(scriptLines.prefix { $0.hasPrefix(scriptLines[0].indentation) }.joined(separator: "\n"))
        """
      let shell = ChildProcess(
        program: URL(filePath: "/bin/sh"), arguments: ["-ec", script], output: .file(folder.url("log")))
      #expect(try shell.run() == .exited(0))
      let calls = try folder.text(of: "calls")
      #expect(calls.matches(of: /lab test (\d+)/).map { String($0.1) } == testedLabs)
      #expect(calls.isEmpty == testedLabs.isEmpty)
    }
  }
}
