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
    let error = try #require(throws: CommandError.self) { try terminal.printLine("a result") }
    #expect(error.kind == .environment)
    #expect(error.message == "cannot write the output: No space left on device")
    let code = Program(name: "lab").exitCode(of: [], on: terminal) { _, terminal in
      try terminal.printLine("a result")
      return ExitCode(isSuccess: true)
    }
    #expect(code.rawValue == 70)  // An environment error
  }

  @Test("a closed pipe is an error, and does not kill the process")
  func closedPipe() throws {
    Output.ignoreSIGPIPE()
    var descriptors: [Int32] = [0, 0]
    #expect(pipe(&descriptors) == 0)
    let readEnd = descriptors[0]
    let writeEnd = descriptors[1]
    close(readEnd)
    defer { close(writeEnd) }
    let error = try #require(throws: CommandError.self) { try Output.write("a result", to: writeEnd) }
    #expect(error.message == "cannot write the output: Broken pipe")
  }

  @Test("a failure to write to standard error does not affect the exit code")
  func unwritableStandardError() {
    let closedTerminal = Terminal { _, _ in throw CommandError.environment("closed") }
    let code = Program(name: "lab").exitCode(of: [], on: closedTerminal) { _, terminal in
      terminal.printStatus("a note")
      return ExitCode(isSuccess: true)
    }
    #expect(code.rawValue == 0)
  }
}
