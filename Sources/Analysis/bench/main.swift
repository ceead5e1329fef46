// The bench program implements `lab bench`, which measures the throughput of the simulator, the servers and the
// linearizability checker.
//
// Each `Benchmark` counts operations per second of CPU time. `Measurement` takes the median of several runs, and
// `Table` formats the results. `InMemoryCluster` connects three servers directly, to measure them without the
// simulator's overhead.
//
// Start with Benchmark.swift. Its extensions define the workloads.

import Console
import Vocabulary

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
Program(name: "lab", help: help).run { commandLine, terminal in
  let arguments = try Arguments(commandLine, of: "bench", values: ["--format", "--runs"])
  try arguments.rejectOperands(after: 1)
  let format = try arguments.format()
  let runs = try arguments.number("--runs", atLeast: 1) ?? 5
  let name = arguments.operands.first
  let benchmarks = try Benchmark.all(named: name)
  let bytesPerEntry = name == nil ? memoryPerEntry() : 0
  let measurements = Measurement.all(of: benchmarks, runs: runs)
  switch format {
  case .text:
    try terminal.printLine(Table(measurements).text)
    guard name == nil else { break }
    try terminal.printLine("")
    for mode in ReadSettings.Mode.allCases { try terminal.printLine(costOfReads(by: mode)) }
    try terminal.printLine("Memory per log entry with a 16-byte command: \(bytesPerEntry) bytes.")
    let sizes = Benchmark.memoryOfLongRun(millions: 4).map { "\($0 >> 20)" }.joined(separator: ", ")
    try terminal.printLine("Memory of three servers with log compaction, after 1 to 5 million entries: \(sizes) MiB.")
  case .json: try terminal.printLine(measurements.json())
  }
  return ExitCode(isSuccess: true)
}
