// The fuzz program feeds random inputs to the parsers of untrusted data, and reports the first input that a parser
// mishandles. The inputs are derived from a seed, so the same command reproduces a crash.
//
// The loop below alternates between `JournalFuzzer`, which tests journal recovery, and `FrameFuzzer`, which tests the
// parsers for peer frames and Redis commands. Start with `tryNext()` in either type.

import Console

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
Program(name: "fuzz", help: help).run { commandLine, terminal in
  let arguments = try Arguments(
    commandLine, of: "fuzz", values: ["--inputs", "--seed"], help: "RAFTLABS_TOOLS=1 swift run fuzz --help")
  try arguments.rejectOperands(after: 0)
  let inputs: UInt64 = try arguments.number("--inputs", atLeast: 1) ?? 1_000_000
  let seed: UInt64 = try arguments.number("--seed", atLeast: 0) ?? 1
  var journals = JournalFuzzer(seed: seed)
  var frames = FrameFuzzer(seed: seed)
  let start = ContinuousClock.now
  for number in 0..<inputs {
    if number % 1_000_000 == 0, number > 0 { try terminal.printLine("\(number) inputs …") }
    if let failure = number % 2 == 0 ? journals.tryNext() : frames.tryNext() {
      throw CommandError.failed("input \(number) with seed \(seed): \(failure)")
    }
  }
  try terminal.printLine("\(journals.summary); \(frames.summary); elapsed: \(ContinuousClock.now - start)")
  return ExitCode(isSuccess: true)
}
