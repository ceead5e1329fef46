import Console
import Course

extension RunPage {
  /// Replaces the recording's coverage counters with the lines of the student's code that each event executed.
  ///
  /// The run is worth seeing without its code, so a failure of the coverage tools is only a warning.
  mutating func addCode(from runner: SuiteRunner, in checkout: Checkout) throws {
    let recording = CounterRecording(lines)
    guard recording.hasCounters else { return }
    lines = recording.text
    do {
      guard let program = try runner.instrumentedProgram() else { return }
      let starterCode = StarterCode(of: runner.build.lesson, own: runner.build.own, in: checkout)
      // A function with an unfilled hole is unchanged, but it is the student's to write.
      let evaluation = CoverageEvaluation(of: program, in: checkout) {
        $0.text.containsBytes("hole(\"") ? .lesson : starterCode.origin(of: $0)
      }
      let code = try evaluation.executedCode(in: recording)
      guard let listing = CodeListing(code, of: lines, in: TokenizedFiles(in: checkout)) else {
        throw CommandError.failed("your files do not match the build; save them, and replay again")
      }
      lines = try listing.annotatedRecording()
    } catch let error where !(error is Interrupted) {
      let reason = (error as? CommandError)?.message ?? "the coverage data is unreadable (\(error))"
      runner.terminal.printStatus("Warning: the page does not show your code: \(reason)")
    }
  }

  /// Makes the page name the command that adds the code, which would slow down every `lab test`.
  mutating func offerCode(with command: String) throws {
    lines += "\n" + (try ["is": "replay", "command": command].jsonLine().escapedForScript)
  }
}
