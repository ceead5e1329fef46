import Console
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import Course
@testable import grader

/// Runs Gradescope's `run_autograder` with a script in place of the grader.
@Suite("Gradescope's autograder", .deadline, .requires("timeout"))
struct AutograderTests {
  /// Returns `results.json`, and the arguments that the script `grader` received.
  private func runAutograder(
    grader: String, totalPoints: String = "\"20.0\""
  ) throws -> (results: [String: Any], arguments: [String]) {
    try withCheckout(of: ["submission/raft-main/Labs/1-LeaderElection/A.swift", "submission/notes.pdf"]) { folder in
      try folder.write(
        "#!/usr/bin/env bash\nprintf '%s\\n' \"$@\" >\(folder.url("arguments").path)\n\(grader)", to: "grader")
      // The shell installs it: an executable that this process writes may still be open in another test's child.
      let setup = "cd \(folder.root.path); export TMPDIR=$PWD; install -D grader course/.build/debug/grader"
      let metadata = #"{"users": [{"name": "\"total_points\": 999"}], "assignment": {"total_points": \#(totalPoints)}}"#
      try folder.write(metadata, to: "submission_metadata.json")
      let script = Gradescope.autograder(seedBase: 7).replacing("/autograder/", with: folder.root.path + "/")
      try folder.write("\(setup)\n\(script)", to: "run")
      let output = ChildProcess.Output.file(folder.url("output"))
      _ = try ChildProcess(program: URL(filePath: "/bin/bash"), arguments: [folder.url("run").path], output: output)
        .run()

      let arguments = ((try? folder.text(of: "arguments")) ?? "").lines.map(String.init)
      if let operand = arguments.first {
        let entries = try SubmissionList([operand], output: "", scratch: folder.root).entries
        #expect(entries.map(\.name) == ["student_1_assignsubmission_file"], "all uploaded files are one submission")
      }
      let results = try JSONSerialization.jsonObject(with: Data(folder.bytes(of: "results/results.json")))
      return (try #require(results as? [String: Any]), arguments)
    }
  }

  @Test("the script passes the assignment's points to the grader and delivers its results")
  func deliversResults() throws {
    let (results, arguments) = try runAutograder(
      grader: #"mkdir -p "${@: -1}/submissions/a"; echo '{"score": 7}' >"$_/results.json""#)
    #expect(results["score"] as? Int == 7)
    #expect(try GradeOptions(parsing: arguments).gradebook.points == 20)
    #expect(try GradeOptions(parsing: arguments).visibility == .afterDueDate)
  }

  @Test(
    "a failure is explained in results.json, with the score that Gradescope requires",
    arguments: [
      ("exit 70", "exit status 70"), ("exit 124", "took longer"), ("kill -9 $$", "too little memory"),
      ("exit 0", "stopped before it finished"),
    ])
  func explainsFailure(grader: String, explanation: String) throws {
    let results = try runAutograder(grader: grader).results
    #expect((results["output"] as? String)?.contains(explanation) == true, "\(results)")
    #expect(results["score"] as? Int == 0)
  }

  @Test("nothing is graded if the assignment's points are missing")
  func needsPoints() throws {
    let (results, arguments) = try runAutograder(grader: "", totalPoints: "null")
    #expect((results["output"] as? String)?.contains("points are unknown") == true && arguments.isEmpty)
  }
}
