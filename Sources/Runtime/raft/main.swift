// The raft program, also available as `lab cluster`, runs Raft servers as separate processes with real disks and
// sockets.
//
// `ServeCommand` runs one server in this process, on a `Node` from the Cluster module. `LocalCluster`, the default
// command, starts one such process per server. `AdminSubcommand` sends admin commands to a running cluster, and
// `BackupCommands` verifies and restores backups. `Trial` checks linearizability under injected faults and operator
// actions, `Bench` measures throughput and latency, and `Endurance` checks for resource leaks.
//
// Start with ServeCommand.swift.

import Cluster
import Console

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
CommandName.raft.program(help: help).run { commandLine, terminal in
  do {
    return ExitCode(isSuccess: try run(commandLine, on: terminal))
  } catch let failure as ClusterFailure {
    throw CommandError.environment(failure.description)
  }
}

/// Runs the subcommand and returns whether it succeeded.
private func run(_ commandLine: [String], on terminal: Terminal) throws -> Bool {
  let rest = Array(commandLine.dropFirst())
  if commandLine.first == "serve" {
    try ServeCommand(rest).run()
  } else if commandLine.first == "verify" {
    try BackupCommands.verify(rest, on: terminal)
  } else if commandLine.first == "restore" {
    try BackupCommands.restore(rest, on: terminal)
  } else if commandLine.first == Trial.name {
    return try Trial(rest).run(on: terminal)
  } else if commandLine.first == Endurance.name {
    return try Endurance(rest).run(on: terminal)
  } else if commandLine.first == Bench.name {
    try Bench(rest).run(on: terminal)
  } else if let subcommand = commandLine.first, AdminSubcommand.names.contains(subcommand) {
    try AdminSubcommand(commandLine).run(on: terminal)
  } else {
    try LocalCluster(commandLine).run(on: terminal)
  }
  return true
}
