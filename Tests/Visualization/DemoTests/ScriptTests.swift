import Console
import Course
import CourseTestSupport
import Foundation
import TestTraits
import Testing

@testable import demo

@Suite("lab demo --script", .deadline)
struct ScriptTests {
  private let header = "Lesson 1, 3 servers, seed 1.\n\n"

  private func run(_ path: String, lesson: Int) throws -> (succeeded: Bool, output: String) {
    let output = CapturedOutput()
    return (try ScriptRunner(path: path, lesson: lesson).run(on: output.terminal), output.standardOutput)
  }

  private func run(text: String, lesson: Int = 1) throws -> (succeeded: Bool, output: String) {
    let file = FileManager.default.temporaryDirectory.appending(path: "script-\(UUID()).md")
    try text.write(to: file, atomically: true, encoding: .utf8)
    defer { try? FileManager.default.removeItem(at: file) }
    return try run(file.path, lesson: lesson)
  }

  @Test("the lesson on the command line selects the servers", arguments: [(5, "follower"), (7, "leader")])
  func selectsServers(lesson: Int, role: String) throws {
    let result = try run(Checkout.repository.url("Notes/stories/5-disruptive-server.md").path, lesson: lesson)
    #expect(result.succeeded)
    let finalState = try #require(result.output.lines.last { $0.hasPrefix("  S1 ") })
    #expect(finalState.hasPrefix("  S1 \(role)"))
  }

  @Test("Windows line endings, a byte order mark and a fence with a language are accepted")
  func windowsFile() throws {
    let plain = try run(text: header + "```\n> start all\n> fire S1 election\n```\n")
    let text = "\u{FEFF}" + header + "```text\n> start all\n> fire S1 election\n```\n"
    #expect(try run(text: text.replacing("\n", with: "\r\n")).output == plain.output)
    #expect(plain.output.contains("  S1 candidate"))
  }

  @Test("a command that cannot run fails the script", arguments: ["fier S1 election", "propose S1 x", "crash S7"])
  func badCommand(command: String) throws {
    let result = try run(text: header + "```\n> start all\n> \(command)\n```\n")
    #expect(!result.succeeded)
    #expect(result.output.contains("> \(command)\nerror: "))
  }

  @Test(
    "a file that is not a script is rejected with the reason",
    arguments: [
      ("> start all", "needs a line such as"), ("Lesson 1, 3 servers, seed 1.\n> start all", "has no commands"),
      ("Lesson 1, 0 servers, seed 1.", "asks for 0 servers"), ("Lesson 1, 99 servers, seed 1.", "asks for 99 servers"),
    ])
  func badFile(text: String, cause: String) throws {
    let error = try #require(throws: CommandError.self) { try run(text: text) }
    #expect(error.message.contains(cause))
  }

  @Test(
    "--script requires a lesson, and rejects options that would have no effect",
    arguments: ["", "1 --seed 2", "1 --story all"])
  func options(line: String) {
    let arguments = (line + " --script a.md").split(separator: " ").map(String.init)
    #expect(throws: CommandError.self) { try Options(parsing: arguments) }
  }
}
