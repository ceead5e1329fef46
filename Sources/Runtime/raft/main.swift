// The raft program, also available as `lab cluster`, runs Raft servers as separate processes with real disks and
// sockets.
//
// `ServeCommand` runs one server in the current process, on a `Node` from the Cluster module. `LocalCluster`, the default
// command, starts one such process per server. `AdminSubcommand` sends admin commands to a running cluster, and
// `BackupCommands` verifies and restores backups. `Trial` checks linearizability under injected faults and operator
// actions, `Bench` measures throughput and latency, and `Endurance` checks for resource leaks.
//
// Start with ServeCommand.swift.

import Cluster
import Console

let help = String(decoding: PackageResources.help_txt, as: UTF8.self).trimmed
CommandName.raft.program(help: help).run { words, terminal in
  do {
    return ExitCode(isGood: try run(words, on: terminal))
  } catch let failure as ClusterFailure {
    throw CommandError.environment(failure.description)
  }
}

/// Runs the subcommand and returns whether it succeeded.
private func run(_ words: [String], on terminal: Terminal) throws -> Bool {
  let rest = Array(words.dropFirst())
  if words.first == "serve" {
    try ServeCommand(rest).run()
  } else if words.first == "verify" {
    try BackupCommands.verify(rest, on: terminal)
  } else if words.first == "restore" {
    try BackupCommands.restore(rest, on: terminal)
  } else if words.first == Trial.name {
    return try Trial(rest).run(on: terminal)
  } else if words.first == Endurance.name {
    return try Endurance(rest).run(on: terminal)
  } else if words.first == Bench.name {
    try Bench(rest).run(on: terminal)
  } else if let word = words.first, AdminSubcommand.orders.contains(word) {
    try AdminSubcommand(words).run(on: terminal)
  } else {
    try LocalCluster(words).run(on: terminal)
  }
  return true
}
