import Foundation
import TestTraits
import Testing

@testable import Console

@Suite("Output that cannot be written", .deadline)
struct OutputTests {
  @Test(
    "a full disk is reported as an environment error",
    .enabled(if: FileManager.default.fileExists(atPath: "/dev/full"), "this system has no /dev/full"))
  func fullDisk() throws {
    let full = open("/dev/full", O_WRONLY)
    try #require(full >= 0)
    defer { close(full) }
    let terminal = Terminal { text, stream in if stream == .standardOutput { try Output.write(text, to: full) } }
    let problem = try #require(throws: CommandError.self) { try terminal.printLine("a result") }
    #expect(problem.kind == .environment)
    #expect(problem.message == "cannot write the output: No space left on device")
    let code = Program(name: "lab").exitCode(of: [], on: terminal) { _, terminal in
      try terminal.printLine("a result")
      return ExitCode(isSuccess: true)
    }
    #expect(code.rawValue == 70)
  }

  @Test("a closed pipe is an error, and does not kill the process")
  func closedPipe() throws {
    Output.ignoreSIGPIPE()
    var ends: [Int32] = [0, 0]
    #expect(pipe(&ends) == 0)
    close(ends[0])
    defer { close(ends[1]) }
    let problem = try #require(throws: CommandError.self) { try Output.write("a result", to: ends[1]) }
    #expect(problem.message == "cannot write the output: Broken pipe")
  }

  @Test("a failure to write to standard error does not affect the exit code")
  func losesNotes() {
    let code = Program(name: "lab").exitCode(of: [], on: Terminal { _, _ in throw CommandError.environment("closed") })
    {
      $1.printStatus("a note")
      return ExitCode(isSuccess: true)
    }
    #expect(code.rawValue == 0)
  }
}
